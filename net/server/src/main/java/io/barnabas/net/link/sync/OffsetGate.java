package io.barnabas.net.link.sync;

import io.barnabas.net.compare.rules.Item;
import io.barnabas.net.kafka.PartitionEnds;
import io.barnabas.net.link.report.LinkProblem;
import io.barnabas.net.link.sync.rules.MirrorEnds;
import io.barnabas.net.link.sync.rules.OffsetPlan.Position;
import io.barnabas.net.link.sync.rules.OffsetPlan.Sides;
import io.barnabas.net.link.sync.rules.OffsetSnapshots;
import io.barnabas.net.link.sync.rules.OffsetSnapshots.Snapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/** Holds group offsets back until the records that were written before them are mirrored. For the thread of the offsets. */
final class OffsetGate {

    private final OffsetSnapshots snapshots = new OffsetSnapshots();
    private final Standby standby;
    private final TopicTask topics;
    private Optional<Long> passedNs = Optional.empty();

    OffsetGate(Standby standby, TopicTask topics) {
        this.standby = standby;
        this.topics = topics;
    }

    /** The time at which the source had the offsets that have last passed. */
    Optional<Long> passedNs() {
        return passedNs;
    }

    /** Lowers the source's side of the groups, which was read from {@code atNs} to {@code readNs}, to the offsets that are safe. */
    void holdBack(Round round, long atNs, long readNs, Map<Item, Sides> groups, MirrorEnds here) {
        Map<Item, Map<TopicPartition, Position>> positions = new HashMap<>();
        groups.forEach((group, sides) -> positions.put(group, Map.copyOf(sides.source())));
        Snapshot now = new Snapshot(
                atNs, readNs, positions, ahead(groups, Map.of()).isEmpty() ? Map.of() : sourceEnds(round, here));
        Optional<Snapshot> passed = snapshots.next(now, here);
        passedNs = passed.map(Snapshot::atNs).or(this::passedNs);

        Map<Item, Map<TopicPartition, Position>> safe =
                passed.map(Snapshot::groups).orElse(Map.of());
        Map<TopicPartition, Long> starts =
                Standby.await(new PartitionEnds(standby.broker()).starts(ahead(groups, safe)));
        groups.forEach((group, sides) -> OffsetSnapshots.holdBack(sides, safe.getOrDefault(group, Map.of()), starts));

        // A drain waits for missing records by itself, but has to repeat a round that could not compare the ends.
        Set<TopicPartition> compared = here.verifiedAfter(readNs).keySet();
        for (TopicPartition id : now.behind(here)) {
            if (round.isRequested()
                    && (!compared.contains(id) || now.ends().getOrDefault(id, 0L) == OffsetSnapshots.UNKNOWN_END)) {
                round.delays()
                        .add(
                                LinkProblem.Kind.NO_LEADER,
                                "Group offsets wait for these partitions, whose end is unknown in one of the clusters",
                                id.topic() + ":" + id.partition(),
                                "Check their leaders.");
            }
        }
    }

    private static Set<TopicPartition> ahead(Map<Item, Sides> groups, Map<Item, Map<TopicPartition, Position>> safe) {
        Set<TopicPartition> ahead = new HashSet<>();
        groups.forEach(
                (group, sides) -> ahead.addAll(OffsetSnapshots.ahead(sides, safe.getOrDefault(group, Map.of()))));
        return ahead;
    }

    /** Includes the topics and partitions that are too new to have a mirror. */
    private Map<TopicPartition, Long> sourceEnds(Round round, MirrorEnds here) {
        Admin admin = round.source().admin();
        Set<String> names = new HashSet<>(round.get(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names()));
        names.removeAll(topics.leftOut());
        Set<TopicPartition> partitions = new HashSet<>();
        round.get(admin.describeTopics(names).allTopicNames())
                .forEach((name, topic) ->
                        topic.partitions().forEach(one -> partitions.add(new TopicPartition(name, one.partition()))));
        partitions.removeAll(here.diverged());
        partitions.removeAll(here.forbidden());
        return round.offsets(partitions, OffsetSpec.latest(), OffsetSnapshots.UNKNOWN_END);
    }
}
