package io.barnabas.cli.restore;

import io.barnabas.cli.apply.rules.InheritedSettings;
import io.barnabas.cli.follow.Copies;
import io.barnabas.net.broker.objectstore.StorageUrl;
import io.barnabas.net.common.config.DynamicKeys;
import io.barnabas.net.common.config.Follows;
import io.barnabas.net.common.config.RestoreMark;
import io.barnabas.net.common.config.ScheduleNames;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.feature.backup.MetadataBackup;
import io.barnabas.net.feature.backup.read.OpenReaders;
import io.barnabas.net.feature.backup.read.PartitionBackup;
import io.barnabas.net.feature.backup.read.StoredCluster;
import io.barnabas.net.feature.backup.read.StoredTopic;
import io.barnabas.net.feature.backup.rules.BackupEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The maker of a {@link RestorePlan}, which reads the store and the target's defaults, and changes nothing. */
final class RestorePlanner {

    /** The time by which a metadata backup may be late, beyond twice its interval. */
    private static final long LATE_BACKUP_MS = 60_000;

    /** Settings of topics that speak of the old cluster. */
    private static final Set<String> LEFT_OUT = Set.of(
            Copies.FOLLOWS,
            TopicConfigs.LEADER_THROTTLED_REPLICAS.name(),
            TopicConfigs.FOLLOWER_THROTTLED_REPLICAS.name());

    private final StoredCluster source;
    private final RestoreRequest request;
    private final Notes notes;
    private final long untilMs;

    RestorePlanner(StoredCluster source, RestoreRequest request, Notes notes) {
        this.source = source;
        this.request = request;
        this.notes = notes;
        this.untilMs = request.untilMs().orElse(Long.MAX_VALUE);
    }

    RestorePlan plan(Optional<StorageUrl> root, Optional<TargetCluster> target) throws IOException {
        long begunMs = System.currentTimeMillis();
        if (!source.hasMarker()) {
            notes.add("warning: " + source.id() + " has no cluster.json; if the store is a copy, it may be incomplete");
        }
        TopicSearch search = new TopicSearch(source, untilMs, notes);
        Optional<MetadataBackup> cluster =
                request.isWholeCluster() ? Optional.of(search.clusterBackup()) : Optional.empty();
        List<StoredTopic> stored = new ArrayList<>(cluster.isPresent() ? search.all(cluster.get()) : List.of());
        for (String wanted : request.topics()) {
            StoredTopic topic = search.find(wanted);
            stored.add(topic);
            search.scheduleOf(topic)
                    .filter(schedule ->
                            !request.names().contains(schedule.entry().name()))
                    .ifPresent(stored::add);
        }
        Optional<Map<String, String>> defaults = target.map(TargetCluster::nodeDefaults)
                .map(inForce -> cluster.isEmpty() || stored.isEmpty()
                        ? inForce
                        : InheritedSettings.afterRestore(
                                inForce,
                                target.get().nodeSettings(),
                                stored.getFirst().nodeSettings()));
        List<RestorePlan.Topic> topics = examine(stored, defaults);
        noteInherited(topics);
        noteOldMetadata(topics, begunMs);
        notePurged(topics);
        noteSchedules(topics);
        List<String> empty = topics.stream()
                .filter(topic -> !topic.stored().isUploaded())
                .map(RestorePlan.Topic::name)
                .toList();
        if (!empty.isEmpty()) {
            notes.add("these topics were not tiered, so they are restored without records: " + Notes.named(empty));
        }
        if (request.untilMs().isPresent()) {
            notes.add("each partition is restored up to its first record later than " + Notes.time(untilMs)
                    + "; a transaction or a change that spans partitions may be only partly restored");
        }
        return new RestorePlan(
                root,
                source,
                cluster,
                topics,
                RestoredPositions.choose(source, topics, untilMs, notes),
                defaults.orElse(Map.of()));
    }

    private void noteSchedules(List<RestorePlan.Topic> topics) {
        List<String> schedules = topics.stream()
                .filter(topic ->
                        topic.stored().isUploaded() && ScheduleNames.isSchedule(topic.name(), topic.settings()))
                .map(RestorePlan.Topic::name)
                .toList();
        if (!schedules.isEmpty()) {
            notes.add("the delayed records in " + Notes.named(schedules)
                    + " are delivered after the restore, immediately if their delivery time has passed");
        }
    }

    private void noteInherited(List<RestorePlan.Topic> topics) {
        Map<String, List<String>> bySetting = new TreeMap<>();
        topics.forEach(topic -> topic.inherited().forEach((key, value) -> {
            if (topic.settings().containsKey(key)) {
                bySetting
                        .computeIfAbsent(key + "=" + value, _ -> new ArrayList<>())
                        .add(topic.name());
            }
        }));
        bySetting.forEach((setting, names) ->
                notes.add(setting + " was a default in the old cluster but is not in this cluster, so it is set"
                        + " explicitly for " + Notes.named(names)));
    }

    /** Deleted records are purged after a time, and the backup then no longer shows where the log began before. */
    private void notePurged(List<RestorePlan.Topic> topics) {
        List<String> purged = topics.stream()
                .filter(topic -> {
                    long keptMs = DynamicKeys.STORAGE_BACKUP_RETENTION_MS.in(
                            topic.stored().nodeSettings());
                    return topic.backups().stream()
                            .anyMatch(partition ->
                                    partition.startOffset() > 0 && partition.uploadedMs() - keptMs > untilMs);
                })
                .map(RestorePlan.Topic::name)
                .toList();
        if (!purged.isEmpty()) {
            notes.add("warning: --until is older than storage.backup.retention.ms, so records deleted since"
                    + " then may have been purged and may be missing from the start of " + Notes.named(purged));
        }
    }

    /** A cluster that uploads also backs its metadata up, so a long time between the two means that backups are missing. */
    private void noteOldMetadata(List<RestorePlan.Topic> topics, long listedMs) {
        for (RestorePlan.Topic topic : topics) {
            Optional<Long> metadataMs =
                    topic.stored().backup().map(backup -> backup.name().timeMs());
            long uploadedMs = topic.backups().stream()
                    .mapToLong(PartitionBackup::uploadedMs)
                    .max()
                    .orElse(0);
            long intervalMs =
                    DynamicKeys.STORAGE_BACKUP_INTERVAL_MS.in(topic.stored().nodeSettings());
            if (request.untilMs().isEmpty()
                    && !topic.stored().hasEnded()
                    && metadataMs.isPresent()
                    && (Math.min(uploadedMs, listedMs) - metadataMs.get() - LATE_BACKUP_MS) / 2 > intervalMs) {
                notes.add("warning: the newest metadata backup is from " + Notes.time(metadataMs.get()) + ", but "
                        + topic.name() + " was uploaded until " + Notes.time(uploadedMs)
                        + ". Later backups are missing, so later changes to topics, settings, users and"
                        + " group offsets are not restored");
                return;
            }
        }
    }

    private List<RestorePlan.Topic> examine(List<StoredTopic> stored, Optional<Map<String, String>> defaults) {
        List<Integer> counts = Workers.run(
                OpenReaders.MOST,
                stored.stream()
                        .<Callable<Integer>>map(topic -> () -> partitionsOf(topic))
                        .toList(),
                () -> notes.progress("listing the topics"));
        AtomicInteger begun = new AtomicInteger();
        List<Callable<PartitionBackup>> tasks = new ArrayList<>();
        for (int i = 0; i < stored.size(); i++) {
            StoredTopic topic = stored.get(i);
            IntStream.range(0, topic.isUploaded() ? counts.get(i) : 0)
                    .forEach(partition -> tasks.add(() -> {
                        begun.incrementAndGet();
                        return source.partition(topic, partition, request.untilMs());
                    }));
        }
        Iterator<PartitionBackup> examined = Workers.run(
                        OpenReaders.MOST,
                        tasks,
                        () -> notes.progress("examining partition " + begun + " of " + tasks.size()))
                .iterator();
        List<RestorePlan.Topic> topics = new ArrayList<>();
        for (int i = 0; i < stored.size(); i++) {
            List<PartitionBackup> records = Stream.generate(examined::next)
                    .limit(stored.get(i).isUploaded() ? counts.get(i) : 0)
                    .toList();
            topics.add(topic(stored.get(i), counts.get(i), records, defaults));
        }
        return topics;
    }

    /** Partitions may have been added since the last metadata backup. */
    private int partitionsOf(StoredTopic topic) throws IOException {
        return topic.isUploaded() && request.untilMs().isEmpty()
                ? Math.max(
                        topic.entry().partitions(),
                        source.partitionsIn(topic.entry().directory()))
                : topic.entry().partitions();
    }

    private RestorePlan.Topic topic(
            StoredTopic stored, int partitions, List<PartitionBackup> records, Optional<Map<String, String>> defaults) {
        BackupEntry.Topic entry = stored.entry();
        boolean isNamed = request.names().contains(entry.name());
        // The only topic that a request with a new name has not named is the schedule topic.
        String name = request.newName()
                .map(target -> isNamed ? target : ScheduleNames.nameFor(target))
                .orElse(entry.name());
        Map<String, String> settings = new TreeMap<>(entry.settings());
        Follows follows = Follows.of(settings);
        if (follows.isSet() && !(follows instanceof RestoreMark)) {
            notes.add("topics that mirrored another cluster are restored as ordinary, writable topics,"
                    + " because a backup does not include links");
        }
        settings.keySet().removeAll(LEFT_OUT);
        if (!(request.isWholeCluster() && name.equals(RestorePlan.SCHEMAS))
                && !ScheduleNames.isSchedule(name, settings)) {
            settings.putAll(request.configs());
        }
        Map<String, String> inherited = InheritedSettings.of(settings, stored.nodeSettings());
        defaults.ifPresent(nodes -> settings.putAll(InheritedSettings.differingFrom(inherited, nodes)));
        if (records.stream().anyMatch(partition -> partition.isRebuilt() && partition.endOffset() > 0)) {
            notes.failed("a manifest of " + entry.name()
                    + " is lost or damaged, so its segments are read without it: deleted records may"
                    + " reappear, and the newest records may be missing");
        }
        if (records.stream().anyMatch(PartitionBackup::usesUnlistedObjects)) {
            notes.add("some records of " + entry.name()
                    + " are read from objects that its manifest does not list; if the topic is compacted,"
                    + " replaced values may reappear");
        }
        RestoreMark mark =
                new RestoreMark(source.id(), stored.isUploaded() ? entry.directory() : entry.id(), request.untilMs());
        return new RestorePlan.Topic(name, stored, mark, partitions, settings, inherited, records);
    }
}
