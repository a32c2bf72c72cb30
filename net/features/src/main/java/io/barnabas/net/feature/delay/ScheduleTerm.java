package io.barnabas.net.feature.delay;

import io.barnabas.log.PartitionReplica;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.ScheduleTopics;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.config.Follows;
import java.util.Optional;
import java.util.UUID;

/**
 * One leadership of a schedule topic. It also ends when the target gets more partitions, and when one of the two topics becomes a
 * copy. {@link #ofReplica} also describes a replica that does not lead; see {@link #isLeader}.
 *
 * @param lineage differs between clusters, and after the schedule's log has lost committed records
 */
record ScheduleTerm(
        PartitionReplica replica, int epoch, UUID scheduleId, UUID targetId, int partitions, String lineage) {

    private static final int NOT_LEADER = -1;

    /** Returns the current term; empty unless this node has to deliver the records of the topic. */
    static Optional<ScheduleTerm> of(ReplicaAccess broker, UUID scheduleId) {
        return ofReplica(broker, scheduleId).filter(ScheduleTerm::isLeader);
    }

    /** As {@link #of}, but also while this node's replica does not lead. */
    static Optional<ScheduleTerm> ofReplica(ReplicaAccess broker, UUID scheduleId) {
        MetadataImage image = broker.image();
        TopicInfo schedule = image.topic(scheduleId).orElse(null);
        TopicInfo target = schedule == null
                ? null
                : ScheduleTopics.targetOf(image, schedule).orElse(null);
        PartitionReplica replica = broker.replica(scheduleId, 0).orElse(null);
        if (schedule == null || target == null || replica == null) {
            return Optional.empty();
        }
        PartitionReplica.Leadership leadership = replica.leadership();
        if (replica.isCopy() || isCopy(schedule) || isCopy(target)) {
            return Optional.empty();
        }
        PartitionInfo partition = schedule.partitions().getFirst();
        String lineage = image.clusterId() + "/" + scheduleId + "/"
                + partition.truncations().size() + "/"
                + partition.recovery().map(PartitionInfo.Recovery::epoch).orElse(-1);
        return Optional.of(new ScheduleTerm(
                replica,
                leadership.local() ? leadership.epoch() : NOT_LEADER,
                scheduleId,
                target.id(),
                target.partitions().size(),
                lineage));
    }

    boolean isLeader() {
        return epoch != NOT_LEADER;
    }

    /** Whether the two differ at most in who leads, so that they have the same index. */
    boolean sharesIndexWith(ScheduleTerm other) {
        return equals(new ScheduleTerm(
                other.replica, epoch, other.scheduleId, other.targetId, other.partitions, other.lineage));
    }

    static boolean isCopy(TopicInfo topic) {
        return Follows.of(topic.configs()).isSet();
    }

    boolean isCurrent(ReplicaAccess broker) {
        return of(broker, scheduleId).equals(Optional.of(this));
    }
}
