package io.barnabas.cli.follow;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.compare.ComparisonReport;
import io.barnabas.cli.compare.ReadProgress;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Counts;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Progress;
import io.barnabas.net.compare.ClusterReader;
import io.barnabas.net.compare.rules.Comparison;
import io.barnabas.net.compare.rules.Description;
import io.barnabas.net.compare.rules.Difference;
import io.barnabas.net.compare.rules.Item;
import io.barnabas.net.compare.rules.MovingStarts;
import io.barnabas.net.compare.rules.RecordTally;
import io.barnabas.net.compare.rules.RecordTally.Range;
import io.barnabas.net.config.DynamicKeys;
import io.barnabas.net.mirror.CopiedTopics;
import io.barnabas.net.mirror.CopiedTopics.Copy;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;

/** The end of a move, {@code follow --finish}: copies the rest, compares both clusters, and only then lets clients write here. */
final class Cutover {

    private final ClusterReader source;
    private final ClusterReader here;
    private final Following following;
    private final CopiedTopics topics;
    private final CopiedGroups groups;
    private final Progress progress;
    private final PrintWriter out;
    private final Description original = new Description();
    private final Description result = new Description();

    Cutover(
            ClusterReader source,
            ClusterReader here,
            Following following,
            CopiedTopics topics,
            CopiedGroups groups,
            Progress progress) {
        this.source = source;
        this.here = here;
        this.following = following;
        this.topics = topics;
        this.groups = groups;
        this.progress = progress;
        this.out = progress.out();
    }

    /**
     * Finishes the move, or fails with the copies still closed to clients.
     *
     * @param last the number of offsets at the end of each partition whose records are compared; empty for all
     * @param acceptDifferences whether clients may write even if the clusters differ
     * @param report receives the fields of the result once the clusters are compared, also when they differ
     */
    void run(Optional<Long> last, boolean acceptDifferences, Consumer<Map<String, Object>> report) {
        Collection<FollowedPartition> partitions = following.awaitEnd();
        following.close();
        Map<String, Copy> copies = topics.copies();
        Set<String> names = new HashSet<>(copies.keySet());
        names.addAll(topics.abandoned().keySet());
        Set<TopicPartition> copied = Set.copyOf(here.topics(result, names));
        Map<TopicPartition, Range> ranges = new HashMap<>();
        for (FollowedPartition partition : partitions) {
            TopicPartition id = partition.id();
            original.offsets(id, partition.place().start(), partition.place().end());
            if (partition.mismatch().isPresent()) {
                original.unknown(
                        Item.partition(id),
                        Description.RECORDS,
                        partition.mismatch().get());
                result.put(Item.partition(id), Description.RECORDS, "the earlier ones");
            } else if (copied.contains(id)) {
                ranges.put(id, range(partition, requireNonNull(copies.get(id.topic())), last));
            }
        }
        out.println("comparing "
                + last.map(count -> "the last " + Counts.of(count, "offset")).orElse("all records") + " of "
                + Counts.of(ranges.size(), "partition") + " in both clusters");
        out.flush();
        long records = compareRecords(ranges);
        progress.close();
        int groupCount = copyGroups(ranges.keySet());
        // Reading takes time, in which a forgotten client may have written records or changed topics.
        describeTopics(topics.follow(true));
        ends(ranges.keySet()).forEach((id, end) -> original.put(Item.partition(id), Description.END, end));

        Comparison comparison = explained(Comparison.of(original, result), copies, partitions);
        ComparisonReport.print(comparison, out);
        boolean opens = acceptDifferences || comparison.isEqual();
        if (opens) {
            here.cluster().get(Copies.open(here.admin(), names));
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("topics", names.size());
        fields.put("partitions", partitions.size());
        fields.put("groups", groupCount);
        fields.put("comparedRecords", records);
        fields.put("writable", opens);
        fields.put("differences", ComparisonReport.json(comparison));
        report.accept(fields);
        if (!opens) {
            ComparisonReport.requireEqual(
                    comparison,
                    "clients cannot write here yet. Remove the causes and run this command again, or add"
                            + " --accept-differences. A copy that is deleted with 'barnabas topic delete' is copied"
                            + " anew, without the records that the other cluster no longer has");
        }
        ComparisonReport.requireEqual(comparison, "clients can write here all the same, as --accept-differences asks");
        requireNoLateRecords(ranges);
        out.println(Counts.of(names.size(), "topic") + " with " + Counts.of(partitions.size(), "partition")
                + " are here, and the positions of " + Counts.of(groupCount, "group") + "; "
                + Counts.of(records, "record") + " compared and equal; clients can write to them");
    }

    /** Describes the records in a range of each partition on both sides, and returns their number. */
    private long compareRecords(Map<TopicPartition, Range> ranges) {
        Map<TopicPartition, Long> counts = new HashMap<>();
        Set<String> sampled = new HashSet<>();
        long offsets = ranges.entrySet().stream()
                .mapToLong(range ->
                        range.getValue().to() - Math.max(range.getValue().from(), start(original, range.getKey())))
                .sum();
        ReadProgress read = new ReadProgress(progress, "Comparing both clusters", 2 * offsets);
        MovingStarts.read(ranges.keySet().stream().sorted(PartitionRef.ORDER).toList(), this::starts, starts -> {
            Map<TopicPartition, RecordTally> originals = new HashMap<>();
            starts.forEach((id, start) -> {
                Range range = requireNonNull(ranges.get(id));
                Range left = new Range(Math.max(range.from(), start), range.to(), range.compacted());
                originals.put(id, new RecordTally(left, RecordTally.MAX_KEYS));
            });
            Set<TopicPartition> failed = new HashSet<>(source.records(original, originals, read));
            Map<TopicPartition, RecordTally> copies = new HashMap<>();
            originals.forEach((id, tally) -> {
                copies.put(id, new RecordTally(tally.range()));
                counts.put(id, tally.count());
                if (tally.range().sampleBits() > 0) {
                    sampled.add(PartitionRef.name(id));
                }
            });
            failed.addAll(here.records(result, copies, read));
            return failed;
        });
        if (!sampled.isEmpty()) {
            out.println("note: a sample of the keys was compared in these large compacted partitions: "
                    + Following.named(sampled));
        }
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the first offsets that both clusters have now. Records that both have deleted meanwhile are no difference. */
    private Map<TopicPartition, Long> starts(Collection<TopicPartition> ids) {
        Map<TopicPartition, Long> starts =
                new HashMap<>(here.cluster().offsets(here.admin(), ids, OffsetSpec.earliest()));
        source.cluster().offsets(source.admin(), ids, OffsetSpec.earliest()).forEach((id, originalStart) -> {
            long copyStart = requireNonNull(starts.get(id));
            result.put(Item.partition(id), Description.START, copyStart);
            original.put(
                    Item.partition(id),
                    Description.START,
                    Math.max(start(original, id), Math.min(originalStart, copyStart)));
            starts.put(id, Math.max(originalStart, copyStart));
        });
        return starts;
    }

    private void describeTopics(Map<String, Copy> copies) {
        copies.forEach((name, copy) -> {
            original.topic(name, copy.original().partitions().size());
            topics.origin(copy.original()).topicId().ifPresent(id -> original.topicId(name, id));
            copy.origin().topicId().ifPresent(id -> result.topicId(name, id));
            copy.settings().wanted().forEach((key, value) -> original.setting(name, key, value.text()));
            copy.settings().ignored().forEach((key, ignored) -> original.setting(name, key, ignored.value()));
        });
        topics.abandoned().forEach((name, reason) -> {
            original.unknown(Item.topic(name), Description.RECORDS, reason);
            result.put(Item.topic(name), Description.RECORDS, "the earlier ones");
        });
    }

    /** Returns the offsets whose records are compared, as far as both clusters have them. */
    private static Range range(FollowedPartition partition, Copy copy, Optional<Long> last) {
        long end = partition.place().end();
        return new Range(
                last.map(count -> end - count).orElse(0L), end, copy.hasPolicy(TopicConfig.CLEANUP_POLICY_COMPACT));
    }

    private long copyStart(FollowedPartition partition) {
        return start(result, partition.id());
    }

    private static long start(Description side, TopicPartition id) {
        return side.find(Item.partition(id), Description.START)
                .map(Long::parseLong)
                .orElse(0L);
    }

    /** Copies the last positions, describes them on both sides, and returns the number of groups. */
    private int copyGroups(Set<TopicPartition> partitions) {
        Map<Item, Map<TopicPartition, OffsetAndMetadata>> all = groups.read((id, _) -> partitions.contains(id));
        groups.copy(all);
        all.forEach((group, positions) ->
                positions.forEach((id, position) -> original.position(group, id, position.offset())));
        here.positions(result, all.keySet());
        return all.size();
    }

    private Comparison explained(Comparison all, Map<String, Copy> copies, Collection<FollowedPartition> partitions) {
        Comparison comparison = all.expecting(
                        one -> one.item().isGroup()
                                && groups.isInUse(one.item())
                                && one.result().isPresent(),
                        "the group has members here, which commit their own positions")
                .expecting(
                        one -> one.item().isGroup() && one.isGreaterInResult(),
                        "a group that is further here keeps its position. If it has not run here yet, it was moved back in the other cluster: do the same here with 'barnabas group reset-offsets'")
                .expecting(
                        one -> one.property().equals(TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG) && !mayHaveStore(),
                        "this cluster has no storage.url, so all records stay on its disks");
        for (Difference one : all.differences()) {
            Optional<String> reason = Optional.ofNullable(copies.get(one.item().name()))
                    .filter(_ -> one.item().kind() == Item.Kind.TOPIC)
                    .map(copy -> copy.settings().ignored().get(one.property()))
                    .map(ignored -> "not copied, since " + ignored.reason());
            if (reason.isPresent()) {
                comparison = comparison.expecting(one::equals, reason.get());
            }
        }
        Set<Item> untrimmed = new HashSet<>();
        Set<Item> expired = new HashSet<>();
        for (FollowedPartition partition : partitions) {
            Copy copy = requireNonNull(copies.get(partition.id().topic()));
            boolean deletes = copy.hasPolicy(TopicConfig.CLEANUP_POLICY_DELETE);
            if (copyStart(partition) < partition.place().start() && !deletes) {
                untrimmed.add(Item.partition(partition.id()));
            } else if (copyStart(partition) > partition.place().start() && deletes && hasExpired(partition, copy)) {
                expired.add(Item.partition(partition.id()));
            }
        }
        return comparison
                .expecting(
                        one -> one.property().equals(Description.START) && untrimmed.contains(one.item()),
                        "its cleanup.policy allows no trimming")
                .expecting(
                        one -> one.property().equals(Description.START) && expired.contains(one.item()),
                        "the records between are beyond the topic's retention, which this cluster has applied first");
    }

    /** Whether this cluster has a {@code storage.url}, or does not show it to this user. */
    private boolean mayHaveStore() {
        try {
            ConfigEntry url = here.cluster()
                    .config(here.admin(), new ConfigResource(ConfigResource.Type.BROKER, ""))
                    .get(DynamicKeys.STORAGE_URL.name());
            return url != null && url.value() != null;
        } catch (CommandFailedException e) {
            if (e.isCausedBy(AuthorizationException.class)) {
                return true;
            }
            throw e;
        }
    }

    /**
     * Whether the original's own retention allows the deletion of the records that the copy lacks at its start. Retention deletes
     * whole segments, and those of the two clusters end at different offsets.
     */
    private boolean hasExpired(FollowedPartition partition, Copy copy) {
        long retentionMs = limit(copy, TopicConfig.RETENTION_MS_CONFIG);
        if (retentionMs >= 0) {
            OffsetSpec oldestKept = OffsetSpec.forTimestamp(Math.max(0, System.currentTimeMillis() - retentionMs));
            long first = requireNonNull(source.cluster()
                    .offsets(source.admin(), List.of(partition.id()), oldestKept)
                    .get(partition.id()));
            if (first < 0 || first >= copyStart(partition)) {
                return true;
            }
        }
        long retentionBytes = limit(copy, TopicConfig.RETENTION_BYTES_CONFIG);
        return retentionBytes >= 0 && size(partition) >= retentionBytes;
    }

    private long size(FollowedPartition partition) {
        return Optional.ofNullable(partition.place().copyLeader()).stream()
                .flatMap(leader -> here.cluster().logDirs(here.admin(), leader.id()).values().stream())
                .flatMap(directory ->
                        Optional.ofNullable(directory.replicaInfos().get(partition.id())).stream())
                .mapToLong(replica -> replica.size())
                .max()
                .orElse(0);
    }

    private static long limit(Copy copy, String key) {
        return Optional.ofNullable(copy.settings().wanted().get(key))
                .map(value -> Long.parseLong(value.text().strip()))
                .orElse(-1L);
    }

    private Map<TopicPartition, Long> ends(Set<TopicPartition> partitions) {
        return source.cluster().offsets(source.admin(), partitions, OffsetSpec.latest());
    }

    private void requireNoLateRecords(Map<TopicPartition, Range> compared) {
        Set<String> late = ends(compared.keySet()).entrySet().stream()
                .filter(end -> end.getValue()
                        > requireNonNull(compared.get(end.getKey())).to())
                .map(end -> PartitionRef.name(end.getKey()))
                .collect(Collectors.toSet());
        if (!late.isEmpty()) {
            throw new CommandFailedException("clients can write here now, but a client wrote to the other cluster in"
                    + " the last moment, and these partitions lack its records: " + Following.named(late));
        }
    }
}
