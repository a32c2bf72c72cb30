package io.barnabas.net.feature.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.util.ByteBufferBackedInputStream;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.NodeSettings;
import io.barnabas.net.feature.backup.rules.BackupChoice;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import io.barnabas.net.feature.backup.rules.PurgeRule;
import io.barnabas.net.feature.backup.rules.PurgeRule.Directory;
import io.barnabas.net.feature.backup.rules.Thinning;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sweeper of one cluster's objects: it purges the directories that were given up ({@link PurgeRule}), a retention after it first
 * found them so, and thins out the metadata backups. For one thread; blocks.
 */
final class BackupSweeper {

    private static final Logger LOG = LoggerFactory.getLogger(BackupSweeper.class);
    private static final String DELETED = StorageLayout.DELETED;
    private static final Pattern TOPIC_DIRECTORY =
            Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\\.\\d{1,18}/");
    private static final long RELIST_MS = Duration.ofDays(1).toMillis();

    /** A time at which no retention begins, also for the sweeper of an earlier release. */
    private static final long KEPT = Long.MAX_VALUE;

    private final ObjectStore objects;
    private final Barrier barrier;
    private final LongSupplier clockMs;
    /** Directories that were found to be the only one of their topic's name, which saves a listing for each. */
    private final Set<String> sole = new HashSet<>();

    private long listedAllMs;
    private volatile List<String> kept = List.of();

    /** The source of images that are not stale. */
    interface Barrier {
        /**
         * Returns an image with all that was committed before the call.
         *
         * @throws IOException when the quorum does not answer, another node leads it, or the cluster has another store
         */
        MetadataImage pass() throws IOException;
    }

    /**
     * The content of the object that marks an unused directory.
     *
     * @param noticedMs when the directory was found to be given up, or {@link #KEPT}
     * @param lastBackup the name of the last metadata backup with the topic; empty when there is none
     */
    record Marker(long noticedMs, String lastBackup) {}

    BackupSweeper(ObjectStore objects, Barrier barrier, LongSupplier clockMs) {
        this.objects = objects;
        this.barrier = barrier;
        this.clockMs = clockMs;
    }

    void sweep() throws IOException {
        ObjectStore.requireMarker(objects);
        BackupDirectory backups = new BackupDirectory(objects);
        Set<String> unused = directories(barrier.pass());
        // A topic whose directory was listed was created before this barrier.
        MetadataImage image = barrier.pass();
        unused.removeAll(used(image));
        Set<BackupName> pinned = new HashSet<>();
        Set<String> pending = new HashSet<>();
        Map<String, Marker> markers = markers(unused, backups, image);
        kept = markers.entrySet().stream()
                .filter(marked -> marked.getValue().noticedMs() == KEPT)
                .map(Map.Entry::getKey)
                .toList();
        for (Map.Entry<String, Marker> marked : markers.entrySet()) {
            if (!purge(marked.getKey(), marked.getValue(), image)) {
                pending.add(markerOf(marked.getKey()));
                BackupName.parse(marked.getValue().lastBackup()).ifPresent(pinned::add);
            }
        }
        List<String> obsolete = new ArrayList<>();
        objects.list(DELETED).stream()
                .map(listed -> DELETED + listed.name())
                .filter(key -> !key.endsWith("/") && !pending.contains(key))
                .forEach(obsolete::add);
        List<BackupName> thinned = Thinning.obsolete(backups.names(), pinned, retentionMs(image), clockMs.getAsLong());
        // The older backups may be the only intact ones.
        if (!thinned.isEmpty()
                && !DeletionHold.coversCluster(image)
                && backups.firstIntact(List.of(backups.names().getLast()), LOG::warn)
                        .isPresent()) {
            thinned.forEach(name -> obsolete.add(BackupDirectory.keyOf(name)));
        }
        if (!obsolete.isEmpty() && objects.allowsDeletion()) {
            objects.delete(obsolete);
        }
    }

    /** Returns the unused directories that the last sweep found, and whose records have not been given up since. */
    List<String> kept(MetadataImage image) {
        return kept.stream()
                .filter(path -> !isUsed(path, image) && !PurgeRule.isGivenUp(image, Directory.parse(path)))
                .toList();
    }

    static long retentionMs(MetadataImage image) {
        return DynamicKeys.STORAGE_BACKUP_RETENTION_MS.in(NodeSettings.ofCluster(image));
    }

    private static Set<String> used(MetadataImage image) {
        return image.topics().values().stream()
                .flatMap(topic -> StorageLayout.directoryOf(image, topic).stream())
                .collect(Collectors.toSet());
    }

    /** Lists the topics' directories, but for those that are known to be in use. */
    private Set<String> directories(MetadataImage image) throws IOException {
        if (clockMs.getAsLong() - listedAllMs > RELIST_MS) {
            listedAllMs = clockMs.getAsLong();
            sole.clear();
        }
        sole.retainAll(used(image));
        Set<String> directories = new TreeSet<>();
        for (String name : subdirectories(StorageLayout.TOPICS)) {
            Optional<String> live = image.topic(name.substring(0, name.length() - 1))
                    .flatMap(topic -> StorageLayout.directoryOf(image, topic));
            if (live.filter(sole::contains).isEmpty()) {
                List<String> found = subdirectories(StorageLayout.TOPICS + name).stream()
                        .filter(TOPIC_DIRECTORY.asMatchPredicate())
                        .map(directory -> StorageLayout.TOPICS + name + directory)
                        .toList();
                live.filter(directory -> found.equals(List.of(directory))).ifPresent(sole::add);
                directories.addAll(found);
            }
        }
        return directories;
    }

    private List<String> subdirectories(String directory) throws IOException {
        return objects.list(directory).stream()
                .map(ObjectStore.Listed::name)
                .filter(name -> name.endsWith("/"))
                .toList();
    }

    private static String markerOf(String directory) {
        return DELETED + directory.split("/", -1)[2];
    }

    /** Returns the marker of each unused directory, and writes those that are missing, damaged or outdated. */
    private Map<String, Marker> markers(Set<String> unused, BackupDirectory backups, MetadataImage image)
            throws IOException {
        Map<String, Marker> markers = new TreeMap<>();
        Map<String, Optional<String>> unmarked = new TreeMap<>();
        for (String directory : unused) {
            Optional<ObjectStore.Versioned> stored = objects.get(markerOf(directory));
            stored.flatMap(BackupSweeper::decode)
                    .filter(marker ->
                            marker.noticedMs() != KEPT || !PurgeRule.isGivenUp(image, Directory.parse(directory)))
                    .ifPresentOrElse(
                            marker -> markers.put(directory, marker),
                            () -> unmarked.put(directory, stored.map(ObjectStore.Versioned::version)));
        }
        Map<String, String> lastBackups = lastBackups(unmarked.keySet(), backups);

        for (Map.Entry<String, Optional<String>> found : unmarked.entrySet()) {
            Directory directory = Directory.parse(found.getKey());
            boolean isKept = !PurgeRule.isGivenUp(image, directory);
            if (isKept) {
                LOG.warn(
                        "keeping {} in remote storage: no topic uses it, but it may have the last copy of records;"
                                + " 'barnabas restore URL --topic {}/{} --as NEW' restores them",
                        found.getKey(),
                        directory.topic(),
                        directory.topicId());
            }
            Marker marker =
                    new Marker(isKept ? KEPT : clockMs.getAsLong(), lastBackups.getOrDefault(found.getKey(), ""));
            objects.replace(markerOf(found.getKey()), found.getValue(), new ObjectMapper().writeValueAsBytes(marker));
            markers.put(found.getKey(), marker);
        }
        return markers;
    }

    private static Optional<Marker> decode(ObjectStore.Versioned stored) {
        try {
            JsonNode json = new ObjectMapper().readTree(new ByteBufferBackedInputStream(stored.bytes()));
            return json.path("noticedMs").isIntegralNumber()
                    ? Optional.of(new Marker(
                            json.path("noticedMs").asLong(),
                            json.path("lastBackup").asText()))
                    : Optional.empty();
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    private static Map<String, String> lastBackups(Set<String> directories, BackupDirectory backups)
            throws IOException {
        Map<String, String> last = new HashMap<>();
        for (List<BackupName> run : BackupChoice.runs(backups.names(), Long.MAX_VALUE)) {
            if (last.size() == directories.size()) {
                break;
            }
            backups.firstIntact(run, LOG::warn)
                    .ifPresent(backup -> backup.all(BackupEntry.Topic.class).stream()
                            .map(BackupEntry.Topic::directory)
                            .filter(directories::contains)
                            .forEach(directory ->
                                    last.putIfAbsent(directory, backup.name().toString())));
        }
        return last;
    }

    /** Deletes a directory if its time has come; returns whether it is gone. */
    private boolean purge(String directory, Marker marker, MetadataImage image) throws IOException {
        if (!isDue(directory, marker, image)) {
            return false;
        }
        long purged = 0;
        for (String partition : subdirectories(directory)) {
            List<String> keys = objects.list(directory + partition).stream()
                    .filter(listed -> !listed.name().endsWith("/"))
                    .map(listed -> directory + partition + listed.name())
                    .toList();
            // An operator who needs the topic may raise the retention at any moment.
            if (!isDue(directory, marker, barrier.pass())) {
                return false;
            }
            objects.delete(keys);
            purged += keys.size();
        }
        // Some servers go on listing empty directories.
        if (purged > 0) {
            LOG.info("purged {} from remote storage: no topic has used it for storage.backup.retention.ms", directory);
        }
        return true;
    }

    private boolean isDue(String directory, Marker marker, MetadataImage image) throws IOException {
        return !DeletionHold.coversCluster(image)
                && objects.allowsDeletion()
                && clockMs.getAsLong() - marker.noticedMs() >= retentionMs(image)
                && !isUsed(directory, image);
    }

    private static boolean isUsed(String directory, MetadataImage image) {
        return image.topic(directory.split("/", -1)[1])
                .flatMap(topic -> StorageLayout.directoryOf(image, topic))
                .filter(directory::equals)
                .isPresent();
    }
}
