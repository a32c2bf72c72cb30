package io.barnabas.net.feature.backup;

import com.google.protobuf.ByteString;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.feature.backup.rules.BackupFormat;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The metadata backups among a cluster's objects, as of one listing. Every call blocks. */
public final class BackupDirectory {

    private static final String DIRECTORY = StorageLayout.BACKUPS;
    private static final int BEGINNING_BYTES = 4_096;

    private final ObjectStore objects;
    private final SortedMap<BackupName, Long> sizes = new TreeMap<>();

    /** Lists the backups. */
    public BackupDirectory(ObjectStore objects) throws IOException {
        this.objects = objects;
        for (ObjectStore.Listed listed : objects.list(DIRECTORY)) {
            BackupName.parse(listed.name()).ifPresent(name -> sizes.put(name, listed.size()));
        }
    }

    static String keyOf(BackupName name) {
        return DIRECTORY + name;
    }

    /** The backups, oldest first. */
    public List<BackupName> names() {
        return List.copyOf(sizes.keySet());
    }

    /**
     * Reads the first of some backups that is intact.
     *
     * @param skipped is told of each that is damaged or gone
     * @throws IOException when the store fails, or a later release wrote the backup
     */
    public Optional<MetadataBackup> firstIntact(List<BackupName> names, Consumer<String> skipped) throws IOException {
        for (BackupName name : names) {
            long size = Objects.requireNonNull(sizes.get(name));
            PartStream bytes = PartStream.of(objects, keyOf(name), size);
            try {
                return Optional.of(new MetadataBackup(
                        name, bytes, () -> bytes.again().orElseGet(() -> PartStream.of(objects, keyOf(name), size))));
            } catch (BackupFormat.NewerFormatException e) {
                throw e;
            } catch (IOException e) {
                IOException ofStore = bytes.failure().orElse(null);
                if (ofStore != null && !(ofStore instanceof NoSuchFileException)) {
                    throw ofStore;
                }
                // The parser's message may quote a credential.
                skipped.accept(keyOf(name) + (ofStore == null ? " is damaged" : " no longer exists"));
            }
        }
        return Optional.empty();
    }

    /** Reads a backup's Raft index with one small request; empty if the backup has none, is unreadable or is gone. */
    public Optional<Long> indexOf(BackupName name) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        try {
            objects.read(keyOf(name), 0, Math.min(Objects.requireNonNull(sizes.get(name)), BEGINNING_BYTES), bytes);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
        return BackupFormat.indexIn(bytes.toByteString().newInput());
    }
}
