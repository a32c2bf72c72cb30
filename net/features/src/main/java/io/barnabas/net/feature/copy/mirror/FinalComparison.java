package io.barnabas.net.feature.copy.mirror;

import static java.util.Objects.requireNonNull;

import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.ComparedCopy;
import io.barnabas.net.common.compare.RangeReader;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.Description;
import io.barnabas.net.common.compare.rules.Difference;
import io.barnabas.net.common.compare.rules.GroupPosition;
import io.barnabas.net.common.compare.rules.MovingStarts;
import io.barnabas.net.common.compare.rules.RecordTally;
import io.barnabas.net.common.compare.rules.RecordTally.Range;
import io.barnabas.net.common.config.Origin;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.copy.mirror.rules.CopySettings;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;

/**
 * Compares a source with its complete copy before clients may write to the copy, for {@code follow --finish} and {@code link
 * failover --drain}. The caller adds records, groups and topics in that order, and then takes the {@link #result}: reading records
 * takes time, in which a forgotten client may change the rest.
 */
public final class FinalComparison {

    private static final String EARLIER_RECORDS = "the earlier records";

    private final ClusterReader source;
    private final ComparedCopy copy;
    private final Map<String, Topic> topics;
    private final Collection<Partition> partitions;
    private final Optional<Long> last;
    private final Description original = new Description();
    private final Description result = new Description();
    private final Map<TopicPartition, Range> ranges = new HashMap<>();

    /**
     * A topic of the source that has a copy.
     *
     * @param partitions their number at the source
     * @param id the topic as the source has it now
     * @param remembered the topic as the copy remembers it
     */
    public record Topic(int partitions, Origin id, Origin remembered, CopySettings settings) {

        boolean hasPolicy(String policy) {
            return setting(TopicConfig.CLEANUP_POLICY_CONFIG)
                    .filter(value -> value.contains(policy))
                    .isPresent();
        }

        long limit(String key) {
            return setting(key).map(value -> Long.parseLong(value.strip())).orElse(-1L);
        }

        private Optional<String> setting(String key) {
            return Optional.ofNullable(settings.wanted().get(key)).map(CopySettings.Value::text);
        }
    }

    /**
     * A partition with its offsets at the source.
     *
     * @param mismatch the reason why the source's log is known not to be the one that was copied
     */
    public record Partition(TopicPartition id, long start, long end, Optional<String> mismatch) {}

    /**
     * The records that were compared.
     *
     * @param sampled the names of large compacted partitions, of which only a sample of the keys was compared
     */
    public record Records(long count, List<String> sampled) {}

    /**
     * Describes the topics of the copy, and chooses the offsets to compare.
     *
     * @param names the topics of the copy, with those whose original is gone
     * @param last the number of offsets at the end of each partition whose records are compared; empty for all
     */
    public FinalComparison(
            ClusterReader source,
            ComparedCopy copy,
            Set<String> names,
            Map<String, Topic> topics,
            Collection<Partition> partitions,
            Optional<Long> last) {
        this.source = source;
        this.copy = copy;
        this.topics = topics;
        this.partitions = partitions;
        this.last = last;
        Set<TopicPartition> copied = Set.copyOf(copy.topics(result, names));
        for (Partition partition : partitions) {
            TopicPartition id = partition.id();
            original.offsets(id, partition.start(), partition.end());
            if (partition.mismatch().isPresent()) {
                addMismatch(CopiedItem.partition(id), partition.mismatch().get());
            } else if (copied.contains(id)) {
                long from = last.map(count -> partition.end() - count).orElse(0L);
                ranges.put(
                        id, new Range(from, partition.end(), topic(id).hasPolicy(TopicConfig.CLEANUP_POLICY_COMPACT)));
            }
        }
    }

    /** Returns a line that says what will be read. */
    public String announcement() {
        return "comparing "
                + last.map(count -> "the last " + Words.count(count, "offset")).orElse("all records") + " of "
                + Words.count(ranges.size(), "partition") + " in both clusters";
    }

    /** Returns the partitions whose records are compared. */
    public Set<TopicPartition> compared() {
        return Set.copyOf(ranges.keySet());
    }

    /** Reads the source's records, with the contract of {@link ClusterReader#records}. */
    @FunctionalInterface
    public interface Originals {
        Set<TopicPartition> records(
                Description into, Map<TopicPartition, RecordTally> tallies, RangeReader.Listener progress);
    }

    /** Reads the records in both clusters, those of the source with Kafka's consumer. */
    public Records addRecords(LongFunction<RangeReader.Listener> progress) {
        return addRecords(source::records, progress);
    }

    /**
     * Reads the records in both clusters.
     *
     * @param progress gets the number of offsets that will be read in all
     */
    public Records addRecords(Originals reader, LongFunction<RangeReader.Listener> progress) {
        Map<TopicPartition, Long> counts = new HashMap<>();
        Set<String> sampled = new TreeSet<>();
        long offsets = ranges.entrySet().stream()
                .mapToLong(range ->
                        range.getValue().to() - Math.max(range.getValue().from(), start(original, range.getKey())))
                .sum();
        RangeReader.Listener read = progress.apply(2 * offsets);
        List<TopicPartition> ordered = ranges.keySet().stream()
                .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                .toList();
        ToLongFunction<TopicPartition> sizes = id -> {
            Range range = requireNonNull(ranges.get(id));
            return range.to() - range.from();
        };
        MovingStarts.read(ordered, sizes, this::starts, starts -> {
            Map<TopicPartition, RecordTally> originals = new HashMap<>();
            starts.forEach((id, start) -> {
                Range range = requireNonNull(ranges.get(id));
                Range left = new Range(Math.max(range.from(), start), range.to(), range.compacted());
                originals.put(id, new RecordTally(left, RecordTally.MAX_KEYS));
            });
            Set<TopicPartition> failed = new HashSet<>(reader.records(original, originals, read));
            Map<TopicPartition, RecordTally> copies = new HashMap<>();
            originals.forEach((id, tally) -> {
                copies.put(id, new RecordTally(tally.range()));
                counts.put(id, tally.count());
                if (tally.range().sampleBits() > 0) {
                    sampled.add(CopiedItem.partition(id).name());
                }
            });
            failed.addAll(copy.records(result, copies, read));
            return failed;
        });
        return new Records(counts.values().stream().mapToLong(Long::longValue).sum(), List.copyOf(sampled));
    }

    /** Returns the first offsets that both clusters have now. Records that both have deleted meanwhile are no difference. */
    private Map<TopicPartition, Long> starts(Collection<TopicPartition> ids) {
        Map<TopicPartition, Long> starts = new HashMap<>(copy.starts(ids));
        source.cluster().offsets(source.admin(), ids, OffsetSpec.earliest()).forEach((id, originalStart) -> {
            long copyStart = requireNonNull(starts.get(id));
            result.put(CopiedItem.partition(id), Description.START, copyStart);
            original.put(
                    CopiedItem.partition(id),
                    Description.START,
                    Math.max(start(original, id), Math.min(originalStart, copyStart)));
            starts.put(id, Math.max(originalStart, copyStart));
        });
        return starts;
    }

    /** Adds the positions of the source's groups, which must have been copied, and those that the groups have in the copy. */
    public void addGroups(Map<CopiedItem, Map<TopicPartition, GroupPosition>> groups) {
        original.positions(groups);
        copy.positions(result, groups.keySet());
    }

    /**
     * Adds the topics as the source has them now.
     *
     * @param abandoned the copies whose original is gone, each with the reason
     */
    public void addTopics(Map<String, Topic> now, Map<String, String> abandoned) {
        now.forEach((name, topic) -> {
            original.topic(name, topic.partitions());
            topic.id().topicId().ifPresent(id -> original.topicId(name, id));
            topic.remembered().topicId().ifPresent(id -> result.topicId(name, id));
            topic.settings().wanted().forEach((key, value) -> original.setting(name, key, value.text()));
            topic.settings().ignored().forEach((key, ignored) -> original.setting(name, key, ignored.value()));
        });
        abandoned.forEach((name, reason) -> addMismatch(CopiedItem.topic(name), reason));
    }

    private void addMismatch(CopiedItem item, String reason) {
        original.unknown(item, Description.RECORDS, reason);
        result.put(item, Description.RECORDS, EARLIER_RECORDS);
    }

    /** Looks at the source's end offsets once more, and returns the differences, with an explanation for those that do no harm. */
    public Comparison result() {
        sourceEnds().forEach((id, end) -> original.put(CopiedItem.partition(id), Description.END, end));
        return explainStarts(explainSettings(explainGroups(Comparison.of(original, result))));
    }

    /** Returns the present ends of the compared partitions at the source, which show records that came after the comparison. */
    public Map<TopicPartition, Long> sourceEnds() {
        return source.cluster().offsets(source.admin(), ranges.keySet(), OffsetSpec.latest());
    }

    private Comparison explainGroups(Comparison all) {
        return all.expecting(
                        one -> one.item().isGroup() && one.result().isPresent() && copy.isInUse(one.item()),
                        "the group has members here, which commit their own offsets")
                .expecting(
                        one -> one.item().isGroup() && one.isGreaterInResult(),
                        "a group that is further ahead here keeps its offset. If the group has not run"
                                + " here yet, its offset was reset in the other cluster: do the same here with"
                                + " 'barnabas group reset-offsets'");
    }

    private Comparison explainSettings(Comparison all) {
        Comparison comparison = all.expecting(
                one -> CopySettings.mayDiffer(one.property(), copy.mayHaveStore()),
                "this cluster has no storage.url, so all records stay on its disks");
        for (Difference one : all.differences()) {
            Optional<String> reason = Optional.ofNullable(topics.get(one.item().name()))
                    .filter(_ -> one.item().kind() == CopiedItem.Kind.TOPIC)
                    .map(topic -> topic.settings().ignored().get(one.property()))
                    .map(ignored -> "not copied, because " + ignored.reason());
            if (reason.isPresent()) {
                comparison = comparison.expecting(one::equals, reason.get());
            }
        }
        return comparison;
    }

    private Comparison explainStarts(Comparison all) {
        Set<CopiedItem> untrimmed = new HashSet<>();
        Set<CopiedItem> expired = new HashSet<>();
        for (Partition partition : partitions) {
            TopicPartition id = partition.id();
            boolean deletes = topic(id).hasPolicy(TopicConfig.CLEANUP_POLICY_DELETE);
            if (start(result, id) < partition.start() && !deletes) {
                untrimmed.add(CopiedItem.partition(id));
            } else if (start(result, id) > partition.start() && deletes && hasExpired(id)) {
                expired.add(CopiedItem.partition(id));
            }
        }
        return all.expecting(
                        one -> one.property().equals(Description.START) && untrimmed.contains(one.item()),
                        "its cleanup.policy does not allow deleting records")
                .expecting(
                        one -> one.property().equals(Description.START) && expired.contains(one.item()),
                        "the records between the two start offsets are past the topic's retention, and"
                                + " this cluster deleted them first");
    }

    /**
     * Whether the original's own retention allows the deletion of the records that the copy lacks at its start. Retention deletes
     * whole segments, and those of the two clusters end at different offsets.
     */
    private boolean hasExpired(TopicPartition id) {
        long retentionMs = topic(id).limit(TopicConfig.RETENTION_MS_CONFIG);
        if (retentionMs >= 0) {
            OffsetSpec oldestKept = OffsetSpec.forTimestamp(Math.max(0, System.currentTimeMillis() - retentionMs));
            long first = requireNonNull(source.cluster()
                    .offsets(source.admin(), List.of(id), oldestKept)
                    .get(id));
            if (first < 0 || first >= start(result, id)) {
                return true;
            }
        }
        long retentionBytes = topic(id).limit(TopicConfig.RETENTION_BYTES_CONFIG);
        return retentionBytes >= 0 && copy.size(id) >= retentionBytes;
    }

    private Topic topic(TopicPartition id) {
        return requireNonNull(topics.get(id.topic()));
    }

    private static long start(Description side, TopicPartition id) {
        return side.find(CopiedItem.partition(id), Description.START)
                .map(Long::parseLong)
                .orElse(0L);
    }
}
