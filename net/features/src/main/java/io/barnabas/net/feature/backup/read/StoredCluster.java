package io.barnabas.net.feature.backup.read;

import io.barnabas.log.store.ArchivedObjectException;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.StoreCalls;
import io.barnabas.log.tier.StoredPartition;
import io.barnabas.metadata.rules.claim.OwnerRecord;
import io.barnabas.metadata.rules.claim.StoredJson;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.broker.objectstore.OwnerObjection;
import io.barnabas.net.broker.objectstore.StorageLayout;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.feature.backup.BackupDirectory;
import io.barnabas.net.feature.backup.MetadataBackup;
import io.barnabas.net.feature.backup.rules.BackupChoice;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.TopicConfig;

/** One cluster's directory in a store: its metadata backups and its topics. */
public final class StoredCluster {

    private static final Pattern PARTITION = Pattern.compile("\\d{1,6}/");

    private final String id;
    private final String clusterId;
    private final Instant created;
    private final boolean hasMarker;
    private final ObjectStore objects;
    private final BackupDirectory backups;
    private final ReadLimits limits = ReadLimits.ofHeap();

    /** The names in the directory itself, as of the time when it was opened. */
    private final Set<String> contents;
    /** The backups that topics were taken from, so that several topics share one. */
    private final Map<BackupName, MetadataBackup> taken = new HashMap<>();

    StoredCluster(String id, String clusterId, Instant created, boolean hasMarker, ObjectStore objects)
            throws IOException {
        this.id = id;
        this.clusterId = clusterId;
        this.created = created;
        this.hasMarker = hasMarker;
        this.objects = objects;
        StoreCalls<String, List<ObjectStore.Listed>> listing = new StoreCalls<>(1, objects::list);
        listing.startAhead(List.of(""));
        this.backups = new BackupDirectory(objects);
        this.contents = listing.take().stream().map(ObjectStore.Listed::name).collect(Collectors.toSet());
    }

    /** The storage id, which is the name of the directory. */
    public String id() {
        return id;
    }

    public String clusterId() {
        return clusterId;
    }

    public Instant created() {
        return created;
    }

    /** Whether the directory has its {@code cluster.json}; without it the cluster id and the time of creation are not known. */
    public boolean hasMarker() {
        return hasMarker;
    }

    /** Returns the addresses of the last owner's nodes, which tell a fork from its original. Empty below feature level 10. */
    public Optional<String> ownerNodes() throws IOException {
        return objects.get(OwnerRecord.KEY)
                .flatMap(stored -> StoredJson.read(stored.bytes(), OwnerRecord.class))
                .map(OwnerRecord::nodes);
    }

    boolean hasObjects() throws IOException {
        if (!backups().isEmpty()) {
            return true;
        }
        for (String topic : topicNames()) {
            if (!directoriesOf(topic).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** The metadata backups, oldest first. */
    public List<BackupName> backups() {
        return backups.names();
    }

    /** See {@link BackupDirectory#indexOf}. An old backup in an archive storage class must not prevent a restore. For any thread. */
    public Optional<Long> indexOf(BackupName backup) throws IOException {
        try {
            return backups.indexOf(backup);
        } catch (UncheckedIOException e) {
            if (e.getCause() instanceof ArchivedObjectException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Whether only one cluster at a time may write here, as from feature level 10 on. */
    public boolean hasOwner() {
        return contents.contains(OwnerRecord.KEY);
    }

    /** Returns the objections of the clusters that have lost this directory to another. */
    public List<OwnerObjection> objections(Consumer<String> damaged) throws IOException {
        List<OwnerObjection> objections = new ArrayList<>();
        // An empty listing takes four requests to confirm.
        if (!contents.contains(OwnerObjection.DIRECTORY)) {
            return objections;
        }
        for (ObjectStore.Listed listed : objects.list(OwnerObjection.DIRECTORY)) {
            String key = OwnerObjection.DIRECTORY + listed.name();
            objects.get(key)
                    .ifPresent(
                            object -> StoredJson.read(object.bytes(), OwnerObjection.class)
                                    .ifPresentOrElse(
                                            objections::add,
                                            () -> damaged.accept(
                                                    id + "/" + key
                                                            + " is damaged, so it is unknown whether a clone has written to the backup")));
        }
        return objections;
    }

    /** Returns the newest intact backup at or before a time. */
    public Optional<MetadataBackup> backupAt(long timeMs, Consumer<String> skipped) throws IOException {
        return backups.firstIntact(BackupChoice.upTo(backups.names(), timeMs), skipped);
    }

    /** Returns an uploaded topic as the newest intact backup at or before a time describes it, whether it has objects or not. */
    public Optional<BackupEntry.Topic> describedAt(String topic, long timeMs) throws IOException {
        List<BackupName> order = BackupChoice.upTo(backups.names(), timeMs);
        Optional<MetadataBackup> backup = !order.isEmpty() && taken.containsKey(order.getFirst())
                ? Optional.of(taken.get(order.getFirst()))
                : backups.firstIntact(order, _ -> {});
        backup.ifPresent(intact -> taken.put(intact.name(), intact));
        return backup.stream()
                .flatMap(intact -> intact.all(BackupEntry.Topic.class).stream())
                .filter(entry ->
                        entry.name().equals(topic) && !entry.directory().isEmpty())
                .findFirst();
    }

    /** Returns the names of the topics that have objects, deleted ones too. */
    public List<String> topicNames() throws IOException {
        return subdirectories(StorageLayout.TOPICS).stream()
                .map(name -> name.substring(0, name.length() - 1))
                .toList();
    }

    /** Returns the directories of all topics that have had a name. */
    public List<String> directoriesOf(String topic) throws IOException {
        return directoriesOf(topic, Set.of());
    }

    /** Returns the directories of all topics that have had a name, except some. For any thread. */
    public List<String> directoriesOf(String topic, Set<String> except) throws IOException {
        String parent = StorageLayout.TOPICS + topic + "/";
        List<String> directories = new ArrayList<>();
        for (String name : TopicNames.validationError(topic).isPresent() ? List.<String>of() : subdirectories(parent)) {
            if (!except.contains(parent + name) && hasObjects(parent + name)) {
                directories.add(parent + name);
            }
        }
        return directories;
    }

    /** Some servers go on listing directories whose objects were purged. */
    private boolean hasObjects(String directory) throws IOException {
        for (String partition : subdirectories(directory)) {
            if (!objects.list(directory + partition).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    private List<String> subdirectories(String directory) throws IOException {
        return objects.list(directory).stream()
                .map(ObjectStore.Listed::name)
                .filter(name -> name.endsWith("/"))
                .sorted()
                .toList();
    }

    /**
     * Returns the topic, of those with some directories, that existed at a time or last before it.
     *
     * @param directories at least one, of {@link #directoriesOf}
     * @param isLastResort whether a topic is taken only when there is no other
     */
    public StoredTopic topic(
            List<String> directories, long timeMs, Predicate<BackupEntry.Topic> isLastResort, Consumer<String> skipped)
            throws IOException {
        Set<String> left = new TreeSet<>(directories);
        Optional<StoredTopic> lastResort = Optional.empty();
        boolean hasEnded = false;
        for (List<BackupName> run : BackupChoice.runs(backups.names(), timeMs)) {
            if (left.isEmpty()) {
                break;
            }
            Optional<MetadataBackup> backup = taken.containsKey(run.getFirst())
                    ? Optional.of(taken.get(run.getFirst()))
                    : backups.firstIntact(run, skipped).map(intact -> taken.getOrDefault(intact.name(), intact));
            boolean isLackedLater = hasEnded && run.getFirst().timeMs() <= timeMs;
            hasEnded |= backup.isPresent();
            Optional<StoredTopic> found = backup.stream()
                    .flatMap(one -> one.all(BackupEntry.Topic.class).stream())
                    .filter(topic -> left.contains(topic.directory()))
                    .findFirst()
                    .map(topic -> new StoredTopic(topic, backup, isLackedLater));
            if (found.isPresent() && !isLastResort.test(found.get().entry())) {
                taken.put(backup.get().name(), backup.get());
                return found.get();
            }
            found.ifPresent(topic -> left.remove(topic.entry().directory()));
            lastResort = lastResort.isPresent() ? lastResort : found;
        }
        return left.isEmpty() ? lastResort.orElseThrow() : undescribed(left);
    }

    /** Returns the topic that was written last, of some that no backup describes. */
    private StoredTopic undescribed(Set<String> directories) throws IOException {
        TreeMap<Long, String> byTime = new TreeMap<>();
        for (String directory : directories) {
            byTime.put(writtenMs(directory), directory);
        }
        String directory = byTime.lastEntry().getValue();
        String[] path = directory.split("/", -1);
        // Its own retention is not known.
        Map<String, String> settings = path[1].equals(TopicNames.SCHEMAS)
                ? Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT)
                : Map.of(TopicConfigs.REMOTE_STORAGE_ENABLE.name(), "true", TopicConfig.RETENTION_MS_CONFIG, "-1");
        return new StoredTopic(
                new BackupEntry.Topic(
                        path[2], path[1], Math.max(1, partitionsIn(directory)), -1, settings, directory, Map.of()),
                Optional.empty());
    }

    /** Returns when a topic was last uploaded to; 0 when that is not known. */
    public long writtenMs(String directory) {
        try {
            List<Long> times = ReadLimits.forAll(
                    IntStream.range(0, partitionsIn(directory)).boxed().toList(),
                    partition -> StoredPartition.of(objects, directory, partition)
                            .manifestWithoutSegments()
                            .map(manifest -> manifest.stamp().writtenMs())
                            .orElse(0L));
            return times.stream().reduce(0L, Math::max);
        } catch (IOException damaged) {
            return 0;
        }
    }

    /** Whether the last upload to a topic's directory says that the topic was deleted. */
    public boolean isDeleted(String directory) {
        try {
            return StoredPartition.of(objects, directory, 0)
                    .manifestWithoutSegments()
                    .filter(manifest -> manifest.stamp().isFinal())
                    .isPresent();
        } catch (IOException damaged) {
            return false;
        }
    }

    /** Returns the number of partitions that a topic's directory shows. */
    public int partitionsIn(String directory) throws IOException {
        return subdirectories(directory).stream()
                .filter(PARTITION.asMatchPredicate())
                .mapToInt(name -> Integer.parseInt(name.substring(0, name.length() - 1)) + 1)
                .max()
                .orElse(0);
    }

    /**
     * Examines a partition of an uploaded topic. For any thread.
     *
     * @param untilMs the time at which it is cut
     */
    public PartitionBackup partition(StoredTopic topic, int partition, OptionalLong untilMs) throws IOException {
        boolean isEarlier = topic.backup()
                .filter(backup -> backup.name().timeMs() <= untilMs.orElse(Long.MAX_VALUE))
                .isPresent();
        return new PartitionBackup(
                StoredPartition.of(objects, topic.entry().directory(), partition),
                limits,
                untilMs,
                isEarlier ? topic.entry().highWatermarks().getOrDefault(partition, 0L) : 0,
                topic.hasEnded());
    }
}
