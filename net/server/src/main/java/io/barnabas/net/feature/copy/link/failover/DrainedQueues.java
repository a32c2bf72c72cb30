package io.barnabas.net.feature.copy.link.failover;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.GroupShards;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.copy.compare.ClusterReader;
import io.barnabas.net.feature.copy.compare.rules.Item;
import io.barnabas.net.feature.copy.link.control.LinkCalls;
import io.barnabas.net.feature.copy.link.failover.rules.QueueRule;
import io.barnabas.net.feature.copy.mirror.SourceGroups;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.apache.kafka.common.TopicPartition;

/** Completes the state of share groups at the end of a drain. Until then a link mirrors only their start offsets. */
record DrainedQueues(Broker broker, SourceTopics source, ComparedStandby standby, DrainSession session) {

    private static final int PARTITIONS_AT_ONCE = 20;

    /** Copies which records are finished, and how often the others were delivered. Adds what it cannot ensure to the lists. */
    void copy(Map<TopicPartition, Long> ends, List<String> losses, List<String> notes) {
        ClusterReader reader = source.reader();
        List<Item> queues = SourceGroups.withPositions(
                        reader.cluster().get(reader.admin().listGroups().all()))
                .stream()
                .filter(group -> group.kind() == Item.Kind.SHARE_GROUP)
                .toList();
        reader.committed(queues).forEach((queue, starts) -> {
            session.check();
            List<String> unknown = QueueRule.withoutPosition(starts.keySet(), ends);
            if (!unknown.isEmpty()) {
                losses.add(
                        "Share group " + queue.name() + " has no position in " + Words.some(unknown)
                                + ", and may skip the records there. Set one with 'barnabas group reset-offsets' before its consumers start.");
            }
            boolean hasBacklog = starts.entrySet().stream()
                    .anyMatch(start -> start.getValue().offset() < ends.getOrDefault(start.getKey(), 0L));
            if (hasBacklog && !copyProgress(queue, ends)) {
                notes.add("Only the start offsets of share group " + queue.name()
                        + " were copied, so the records that it has finished beyond them are delivered again.");
            }
        });
    }

    private boolean copyProgress(Item queue, Map<TopicPartition, Long> ends) {
        MetadataQuorum quorum = broker.quorum();
        Optional<List<ShareProgress>> theirs = source.progress(queue.name());
        if (theirs.isEmpty() || standby.isInUse(queue) || !quorum.image().has(FeatureLevels.Feature.REJECTED_RECORDS)) {
            return false;
        }
        int shard = GroupShards.of(queue.name());
        for (List<ShareProgress> some :
                QueueRule.toCopy(theirs.get(), quorum.groupRecords().progress(queue.name()), ends).stream()
                        .gather(Gatherers.windowFixed(PARTITIONS_AT_ONCE))
                        .toList()) {
            var records = new MetadataCommand.ShardRecords(
                    shard, quorum.image().coordinators().get(shard).epoch(), List.copyOf(some));
            LinkCalls.propose(broker, new MetadataCommand.AppendGroupRecords(List.of(records)));
        }
        if (!QueueRule.toCopy(theirs.get(), quorum.groupRecords().progress(queue.name()), ends)
                .isEmpty()) {
            throw AdminException.unavailable("the progress of share group " + queue.name() + " was not stored");
        }
        return true;
    }
}
