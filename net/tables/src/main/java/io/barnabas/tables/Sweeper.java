package io.barnabas.tables;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.net.feature.table.shared.TableStore;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.iceberg.ManifestFile;
import org.apache.iceberg.Snapshot;

/**
 * Deletes the files that no snapshot reaches. It lists them, publishes a version, and only then deletes. A writer whose file was
 * listed began from an earlier version, so it can no longer publish, however long it was frozen.
 */
record Sweeper(ConversionContext context, TableVersion table) {
    /** Each batch needs the node's permission. */
    private static final int DELETED_AT_ONCE = 1_000;

    void run() throws IOException {
        sweep(table.expireSnapshots());
    }

    /** Leaves only the files of the present snapshot. Queries that read an earlier one may fail. */
    void runAtOnce() throws IOException {
        context.node().requirePermission(true, Map.of());
        for (String name : List.of(TableStore.DATA, TableStore.METADATA)) {
            context.tables().objects().discardUnfinished(table.build().directory() + name);
        }
        sweep(table.forgetRemovedFiles());
    }

    private void sweep(boolean hasExpired) throws IOException {
        Set<String> garbage = context.order().ownership().allowsDeletion() ? unreached() : new HashSet<>();
        // A reader may be between the hint and the version that it names.
        String present = table.build().metadataKey();
        garbage.remove(present);
        if (!hasExpired && garbage.stream().allMatch(this::isPreviousVersion)) {
            return;
        }
        table.publish(table.state());
        List<String> keys = List.copyOf(garbage);
        for (int from = 0; from < keys.size(); from += DELETED_AT_ONCE) {
            context.node().requirePermission(true, Map.of());
            context.tables().objects().delete(keys.subList(from, Math.min(keys.size(), from + DELETED_AT_ONCE)));
        }
    }

    /** Each sweep leaves one, which is no reason for another. */
    private boolean isPreviousVersion(String key) {
        String name = key.substring(key.lastIndexOf('/') + 1);
        return name.matches("\\d{1,18}-.*\\.metadata\\.json") && TableVersion.numberOf(name) == table.number() - 1;
    }

    private Set<String> unreached() throws IOException {
        String directory = table.build().directory();
        Set<String> keys = new HashSet<>();
        for (String name : List.of(TableStore.DATA, TableStore.METADATA)) {
            for (ObjectStore.Listed listed : context.tables().objects().list(directory + name)) {
                if (!listed.name().endsWith("/")) {
                    keys.add(directory + name + listed.name());
                }
            }
        }
        keys.remove(directory + TableStore.HINT);
        StoreFileIO io = table.io();
        Set<String> read = new HashSet<>();
        for (Snapshot snapshot : table.current().snapshots()) {
            keys.remove(io.keyOf(snapshot.manifestListLocation()));
            table.requireWhole(snapshot);
            for (ManifestFile manifest : snapshot.allManifests(io)) {
                if (read.add(manifest.path())) {
                    keys.remove(io.keyOf(manifest.path()));
                    table.forEachFile(List.of(manifest), file -> keys.remove(io.keyOf(file.location())));
                }
            }
        }
        return keys;
    }
}
