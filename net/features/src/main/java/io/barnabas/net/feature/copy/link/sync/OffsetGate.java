package io.barnabas.net.feature.copy.link.sync;

import io.barnabas.net.admin.message.link.LinkProblem;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.common.compare.rules.CopiedItem;
import io.barnabas.net.feature.copy.link.sync.rules.MirrorEnds;
import io.barnabas.net.feature.copy.link.sync.rules.OffsetPlan.Sides;
import io.barnabas.net.feature.copy.link.sync.rules.OffsetSnapshots;
import io.barnabas.net.feature.copy.link.sync.rules.OffsetSnapshots.Snapshot;
import io.barnabas.net.feature.copy.link.sync.rules.PackedOffsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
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

    /**
     * The source's offsets that differ from the standby's, as read from {@code atNs} to {@code readNs}.
     *
     * @param isComplete whether all groups were read
     * @param ahead the partitions on which any of them is new, or beyond the standby's
     */
    record Read(long atNs, long readNs, PackedOffsets groups, boolean isComplete, Set<TopicPartition> ahead) {}

    /** Decides once for all groups. Returns the action that lowers the source's side of a group to the offsets that are safe. */
    BiConsumer<CopiedItem, Sides> holdBack(SyncRound round, Read read, MirrorEnds here) {
        Snapshot now = new Snapshot(
                read.atNs(),
                read.readNs(),
                read.groups(),
                read.isComplete(),
                read.ahead().isEmpty() ? Map.of() : sourceEnds(round, here));
        Optional<Snapshot> passed = snapshots.next(now, here);
        passedNs = passed.filter(Snapshot::isComplete).map(Snapshot::atNs).or(this::passedNs);

        PackedOffsets safe = passed.map(Snapshot::groups).orElseGet(PackedOffsets::new);
        Map<TopicPartition, Long> starts = Standby.await(new PartitionEnds(standby.broker()).starts(read.ahead()));

        // A drain waits for missing records by itself, but has to repeat a round that could not compare the ends.
        Set<TopicPartition> compared = here.verifiedAfter(read.readNs()).keySet();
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
        return (group, sides) -> OffsetSnapshots.holdBack(sides, safe.of(group), starts);
    }

    /** Includes the topics and partitions that are too new to have a mirror. */
    private Map<TopicPartition, Long> sourceEnds(SyncRound round, MirrorEnds here) {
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
