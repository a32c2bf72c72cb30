package io.barnabas.cli.restore;

import io.barnabas.cli.compare.ReadProgress;
import io.barnabas.cli.follow.Copies;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.net.common.compare.ClusterReader;
import io.barnabas.net.common.compare.rules.Comparison;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.common.compare.rules.Description;
import io.barnabas.net.common.compare.rules.Difference;
import io.barnabas.net.common.compare.rules.MovingStarts;
import io.barnabas.net.common.compare.rules.RecordTally;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;

/** The comparison of the target with the backup, with which a restore ends. It covers the topics of earlier runs too. */
final class RestoreVerification {

    private static final String REPLICAS = "replication factor";

    private final List<RestorePlan.Topic> all;
    private final RestoredPositions positions;
    private final TargetCluster target;
    private final BackupTallies records;
    private final Notes notes;
    private final ClusterReader reader;
    private final Map<String, Config> inForce;
    private final Map<String, RestorePlan.Topic> topics = new HashMap<>();

    /** Reads the settings of the copies, which must all exist. */
    RestoreVerification(
            List<RestorePlan.Topic> all,
            RestoredPositions positions,
            TargetCluster target,
            BackupTallies records,
            Notes notes) {
        this.all = all;
        this.positions = positions;
        this.target = target;
        this.records = records;
        this.notes = notes;
        this.reader = new ClusterReader(target.cluster(), target.admin());
        all.forEach(topic -> topics.put(topic.name(), topic));
        this.inForce = target.retries().call(() -> reader.settings(topics.keySet()));
    }

    /** Returns the value that is in force for a copy. */
    String setting(RestorePlan.Topic topic, String key) {
        return Objects.requireNonNull(inForce.get(topic.name())).get(key).value();
    }

    /** Returns the range of all restored records of a partition. */
    RecordTally.Range rangeOf(RestorePlan.Partition partition) {
        return rangeOf(partition, 0);
    }

    private RecordTally.Range rangeOf(RestorePlan.Partition partition, long copyStart) {
        RestorePlan.Topic topic =
                Objects.requireNonNull(topics.get(partition.id().topic()));
        return new RecordTally.Range(
                Math.max(partition.backup().startOffset(), copyStart),
                partition.backup().endOffset(),
                hasPolicy(topic, TopicConfig.CLEANUP_POLICY_COMPACT));
    }

    private boolean hasPolicy(RestorePlan.Topic topic, String policy) {
        return setting(topic, TopicConfig.CLEANUP_POLICY_CONFIG).contains(policy);
    }

    private boolean expires(RestorePlan.Topic topic) {
        return hasPolicy(topic, TopicConfig.CLEANUP_POLICY_DELETE)
                && Stream.of(TopicConfig.RETENTION_MS_CONFIG, TopicConfig.RETENTION_BYTES_CONFIG)
                        .anyMatch(key -> !setting(topic, key).equals("-1"));
    }

    /**
     * Compares topics, settings, offsets, records and positions.
     *
     * @param unfinished the topics that were still closed to clients when this run began
     * @param canTier whether the cluster has a store
     */
    Comparison compare(List<RestorePlan.Topic> unfinished, RestoreRequest request, boolean canTier) {
        Set<String> closed = unfinished.stream().map(RestorePlan.Topic::name).collect(Collectors.toSet());
        Predicate<RestorePlan.Topic> isOpen = topic -> !closed.contains(topic.name());
        // Positions come first: clients may read already, and soon commit others.
        List<Difference> differences = new ArrayList<>(comparePositions());
        Description source = new Description();
        Description result = new Description();
        target.retries().call(() -> reader.topics(result, topics.keySet()));
        all.forEach(topic -> describe(topic, source));
        target.settingsOf(closed::contains).forEach((name, settings) -> {
            source.topicId(name, Objects.requireNonNull(topics.get(name)).mark().toString());
            result.topicId(name, settings.getOrDefault(Copies.FOLLOWS, "none"));
        });
        request.replicationFactor().ifPresent(wanted -> describeReplicas(wanted, source, result));
        compareRecords(source, result);
        differences.addAll(Comparison.of(source, result).differences());
        Set<CopiedItem> open = partitions(isOpen);
        Set<CopiedItem> expiring = partitions(this::expires);
        Set<CopiedItem> untrimmable = partitions(topic -> !hasPolicy(topic, TopicConfig.CLEANUP_POLICY_DELETE));
        Set<CopiedItem> registry = partitions(RestorePlan.Topic::isRegistry);
        Set<String> openPositions = ids(isOpen).map(Description::positionIn).collect(Collectors.toSet());
        Set<CopiedItem> extended = all.stream()
                .filter(topic -> RestoredRetention.isExtended(topic, request))
                .map(topic -> CopiedItem.topic(topic.name()))
                .collect(Collectors.toSet());
        return new Comparison(differences)
                .expecting(
                        one -> isGreater(one, TopicConfig.RETENTION_MS_CONFIG, extended),
                        "the restored records would have expired")
                .expecting(
                        one -> isGreater(one, Description.START, expiring), "retention has deleted the first records")
                .expecting(
                        one -> one.property().equals(Description.START)
                                && untrimmable.contains(one.item())
                                && !one.isGreaterInResult(),
                        "its cleanup.policy does not allow trimming")
                .expecting(
                        one -> isGreater(one, Description.END, open)
                                || (openPositions.contains(one.property()) && one.isGreaterInResult()),
                        "an earlier run has opened the topic to clients")
                .expecting(one -> isGreater(one, Description.END, registry), "an earlier run has reserved schema ids")
                .expecting(
                        one -> !canTier && one.property().equals(TopicConfigs.REMOTE_STORAGE_ENABLE.name()),
                        "the cluster has no storage.url");
    }

    private static boolean isGreater(Difference difference, String property, Set<CopiedItem> items) {
        return difference.property().equals(property)
                && items.contains(difference.item())
                && difference.isGreaterInResult();
    }

    private Stream<TopicPartition> ids(Predicate<RestorePlan.Topic> which) {
        return all.stream()
                .filter(which)
                .flatMap(topic ->
                        IntStream.range(0, topic.partitions()).mapToObj(i -> new TopicPartition(topic.name(), i)));
    }

    private Set<CopiedItem> partitions(Predicate<RestorePlan.Topic> which) {
        return ids(which).map(CopiedItem::partition).collect(Collectors.toSet());
    }

    private static void describe(RestorePlan.Topic topic, Description source) {
        source.topic(topic.name(), topic.partitions());
        topic.inForce().forEach((key, value) -> source.setting(topic.name(), key, value));
        for (int i = 0; i < topic.partitions(); i++) {
            source.offsets(new TopicPartition(topic.name(), i), topic.within(i, 0), topic.within(i, Long.MAX_VALUE));
        }
    }

    private void describeReplicas(short wanted, Description source, Description result) {
        for (List<String> page : TargetCluster.pages(List.copyOf(topics.keySet()))) {
            target.ask(admin -> admin.describeTopics(page).allTopicNames()).forEach((name, topic) -> {
                source.put(CopiedItem.topic(name), REPLICAS, wanted);
                result.put(
                        CopiedItem.topic(name),
                        REPLICAS,
                        topic.partitions().getFirst().replicas().size());
            });
        }
    }

    private void compareRecords(Description source, Description result) {
        Map<TopicPartition, RestorePlan.Partition> partitions = new LinkedHashMap<>();
        RestorePlan.partitionsOf(all).forEach(partition -> partitions.put(partition.id(), partition));
        // A partition that this run has not copied from its beginning is read from the backup too.
        long offsets = partitions.values().stream()
                .mapToLong(partition -> partition.offsets() * (records.isRead(partition.id()) ? 1 : 2))
                .sum();
        ReadProgress read = new ReadProgress(notes.progress(), "Comparing the restored data with its source", offsets);
        ToLongFunction<TopicPartition> sizes =
                id -> Objects.requireNonNull(partitions.get(id)).offsets();
        MovingStarts.read(List.copyOf(partitions.keySet()), sizes, ids -> starts(ids, result), starts -> {
            Map<RestorePlan.Partition, RecordTally.Range> ranges = new HashMap<>();
            starts.forEach((id, start) -> {
                RestorePlan.Partition partition = Objects.requireNonNull(partitions.get(id));
                ranges.put(partition, rangeOf(partition, start));
            });
            records.read(ranges, read);
            starts.keySet()
                    .forEach(id -> source.put(
                            CopiedItem.partition(id),
                            Description.RECORDS,
                            records.of(id).tally()));
            return target.retries().call(() -> readBack(starts.keySet(), result, read));
        });
    }

    /** Reads the records of the copy that were counted in the backup; returns the partitions that could not be read. */
    private Set<TopicPartition> readBack(Set<TopicPartition> ids, Description result, ReadProgress read) {
        Map<TopicPartition, RecordTally> tallies = new HashMap<>();
        for (TopicPartition id : ids) {
            // A copy that ends early differs, and is not waited for.
            long copyEnd = result.find(CopiedItem.partition(id), Description.END)
                    .map(Long::parseLong)
                    .orElse(0L);
            RecordTally.Range range = records.of(id).counted();
            tallies.put(
                    id,
                    new RecordTally(new RecordTally.Range(
                            range.from(), Math.min(range.to(), copyEnd), range.compacted(), range.sampleBits())));
        }
        return reader.records(result, tallies, read);
    }

    /** Returns the start offsets that the copies have now, and describes them. */
    private Map<TopicPartition, Long> starts(Collection<TopicPartition> ids, Description result) {
        Map<TopicPartition, Long> starts =
                target.retries().call(() -> target.cluster().offsets(target.admin(), ids, OffsetSpec.earliest()));
        starts.forEach((id, start) -> result.put(CopiedItem.partition(id), Description.START, start));
        return starts;
    }

    private List<Difference> comparePositions() {
        List<Difference> differences = new ArrayList<>();
        positions.forEachPage(all, page -> {
            Description source = new Description().positions(page);
            Description result = new Description();
            try {
                target.retries().call(() -> {
                    reader.positions(result, source.items());
                    return result;
                });
                differences.addAll(Comparison.of(source, result).differences());
            } catch (CommandFailedException e) {
                e.rethrowUnlessRefusal();
                notes.failed("the group offsets cannot be compared: " + Causes.message(e));
            }
        });
        return differences;
    }
}
