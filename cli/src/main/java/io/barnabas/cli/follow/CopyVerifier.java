package io.barnabas.cli.follow;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.follow.rules.Overlap;
import io.barnabas.net.compare.ClusterReader;
import io.barnabas.net.compare.RecordReader;
import io.barnabas.net.compare.rules.RecordTally.Range;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides whether copying may go on, at the start of the command and after every failed fetch: the original must still have the
 * records with which the copy ends. Topic ids do not show a truncated log, and old clusters have none.
 */
record CopyVerifier(ClusterReader source, ClusterReader here) {

    /** Marks each partition as verified, as mismatching, or with the reason why it has to be tried again. */
    void verify(Collection<FollowedPartition> partitions, Predicate<String> isCompacted) {
        if (partitions.isEmpty()) {
            return;
        }
        List<TopicPartition> ids =
                partitions.stream().map(FollowedPartition::id).toList();
        Map<TopicPartition, Long> copyStarts = here.cluster().offsets(here.admin(), ids, OffsetSpec.earliest());
        Map<TopicPartition, Long> copyEnds = here.cluster().offsets(here.admin(), ids, OffsetSpec.latest());
        Map<TopicPartition, Range> ranges = new HashMap<>();
        for (FollowedPartition partition : partitions) {
            TopicPartition id = partition.id();
            long end = requireNonNull(copyEnds.get(id));
            partition.beginAt(end);
            if (end > partition.place().end()) {
                partition.mismatches("it ends at offset " + partition.place().end() + " there and at " + end
                        + " here: the other cluster has lost records, or has created the topic again");
            } else {
                long start = Math.max(partition.place().start(), requireNonNull(copyStarts.get(id)));
                ranges.put(id, new Range(Math.max(start, end - Overlap.OFFSETS), end, isCompacted.test(id.topic())));
            }
        }
        Map<TopicPartition, String> failures = new HashMap<>();
        Map<TopicPartition, Map<Long, Long>> originals = hashes(source, ranges, failures);
        Map<TopicPartition, Map<Long, Long>> copies = hashes(here, ranges, failures);
        for (FollowedPartition partition : partitions) {
            TopicPartition id = partition.id();
            Range range = ranges.get(id);
            String failure = failures.get(id);
            if (failure != null) {
                partition.failed("its last records cannot be compared: " + failure);
            } else if (range != null) {
                Overlap.firstMismatch(
                                originals.getOrDefault(id, Map.of()),
                                copies.getOrDefault(id, Map.of()),
                                range.compacted())
                        .ifPresentOrElse(
                                offset -> partition.mismatches("the record at offset " + offset + " is not the one"
                                        + " that was copied: the other cluster has truncated the partition, or has"
                                        + " created the topic again"),
                                partition::verified);
            }
        }
    }

    private static Map<TopicPartition, Map<Long, Long>> hashes(
            ClusterReader of, Map<TopicPartition, Range> ranges, Map<TopicPartition, String> failures) {
        Map<TopicPartition, Map<Long, Long>> hashes = new HashMap<>();
        try (RecordReader reader = new RecordReader(of.cluster())) {
            failures.putAll(reader.read(
                    ranges,
                    (id, record) ->
                            hashes.computeIfAbsent(id, _ -> new HashMap<>()).put(record.offset(), record.hash())));
        }
        return hashes;
    }
}
