package io.barnabas.net.node.rules;

import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.directory.SetAsideLog.Reason;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.RemovedRecords;
import io.barnabas.metadata.rules.image.ReplicaName;
import io.barnabas.net.common.rules.DifferingReplicas;
import io.barnabas.net.common.rules.MirroredBackLogs;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Decides whether a node may erase the files of a replica that it no longer runs. It may if the topic was deleted, or if
 * enough other replicas hold every committed record, or if a link has mirrored back what its reversal removed.
 * All other files stay set aside until an operator deletes them.
 */
public final class ErasureRule {

    private static final int MIN_COPIES = 2;

    private ErasureRule() {}

    /**
     * What a partition's leader has reported since a log was set aside.
     *
     * @param holders the nodes of the voters that have every committed record
     * @param startOffset the start of the leader's log, or -1 if it is unknown
     * @param epochEnd where the epoch of {@link SetAsideLog#committed} ends in the leader's log
     */
    public record LeaderReport(Set<Integer> holders, long startOffset, Optional<EpochEnd> epochEnd) {
        /** No leader has answered. */
        public static final LeaderReport NONE = new LeaderReport(Set.of(), -1, Optional.empty());
    }

    /** Whether the topic of a partition is known to have been deleted. */
    public static boolean isDeleted(MetadataImage image, UUID partitionId) {
        return image.topicOf(partitionId).isEmpty() && image.deletedTopics().contains(partitionId);
    }

    /**
     * Returns why a log must stay set aside; empty if it may be erased.
     *
     * @param image has every change that was committed before the leader answered
     */
    public static Optional<Reason> reasonToKeep(SetAsideLog log, LeaderReport report, MetadataImage image, long nowMs) {
        if (log.reason() != Reason.UNCONFIRMED) {
            return MirroredBackLogs.covers(image, log) ? Optional.empty() : Optional.of(log.reason());
        }
        PartitionInfo partition = image.partitionOf(log.partitionId()).orElse(null);
        if (partition == null) {
            if (isDeleted(image, log.partitionId())) {
                // An operator who has seen the log may have deleted the topic in order to restore it from there.
                return log.isReported(nowMs) ? Optional.of(Reason.DELETED) : Optional.empty();
            }
            return Optional.of(
                    mayBeReplaced(image, log.topic(), log.partitionId()) ? Reason.REPLACED : Reason.UNLISTED);
        }
        if (log.generation() > partition.members().generation()) {
            return Optional.of(Reason.UNLISTED);
        }
        if (mayPredateRecovery(log.generation(), partition)) {
            return Optional.of(Reason.RECOVERED);
        }
        if (partition.truncations().stream().anyMatch(truncation -> truncation.generation() > log.generation())) {
            return Optional.of(Reason.REVERSED);
        }
        if (DifferingReplicas.of(image, log.partitionId()).isPresent()) {
            // The other replicas have the same offsets, but perhaps not the same records.
            return Optional.of(Reason.DIVERGED);
        }
        if (!hasEnoughCopies(partition, report.holders())) {
            return Optional.of(Reason.UNCONFIRMED);
        }
        // The log belongs to the partition's present history, so Raft has kept its committed records unless disks lost
        // writes.
        return log.committed().flatMap(committed -> compare(committed, report));
    }

    private static Optional<Reason> compare(EpochEnd committed, LeaderReport report) {
        EpochEnd onLeader = report.epochEnd().orElse(null);
        if (onLeader == null || report.startOffset() < 0) {
            return Optional.of(Reason.UNCONFIRMED);
        }
        if (onLeader.equals(EpochEnd.UNDEFINED)) {
            // A leader forgets the epochs whose records have expired.
            return report.startOffset() >= committed.endOffset() ? Optional.empty() : Optional.of(Reason.UNCONFIRMED);
        }
        boolean hasRecords =
                onLeader.leaderEpoch() == committed.leaderEpoch() && onLeader.endOffset() >= committed.endOffset();
        return hasRecords ? Optional.empty() : Optional.of(Reason.DIVERGED);
    }

    private static boolean hasEnoughCopies(PartitionInfo partition, Set<Integer> holders) {
        long copies =
                partition.members().voters().stream().filter(holders::contains).count();
        return 2 * copies > partition.members().current().size()
                && copies >= Math.min(MIN_COPIES, partition.wanted().size());
    }

    /**
     * The metadata does not have the index of a recovery, but bounds for it. A recovery of the quorum skips indexes, and after
     * a recovery of the partition, all replicas on other nodes than the chosen one were named later.
     */
    private static boolean mayPredateRecovery(long generation, PartitionInfo partition) {
        PartitionInfo.Recovery recovery = partition.recovery().orElse(null);
        if (recovery == null) {
            return false;
        }
        PartitionMembers members = partition.members();
        long latestIndex = Stream.of(members.current(), members.next(), members.learners())
                .flatMap(List::stream)
                .filter(name -> name.node() != recovery.node())
                .mapToLong(ReplicaName::incarnation)
                .reduce(members.generation(), Math::min);
        return generation < latestIndex || members.generation() - generation > QuorumRecoveryRules.SKIPPED_INDEXES / 2;
    }

    /** An earlier release gives the replacement a random id, so that only its link shows it. */
    private static boolean mayBeReplaced(MetadataImage image, String topic, UUID partitionId) {
        return hasForked(image, topic)
                || image.topic(topic)
                        .filter(known -> RemovedRecords.isReplacedBy(partitionId, known.id()))
                        .isPresent();
    }

    /** Whether the topic of that name belongs to a link that was reversed or failed over. */
    private static boolean hasForked(MetadataImage image, String topic) {
        return image.topic(topic).stream()
                .flatMap(known -> image.links().all().stream().flatMap(link -> link.mirror(known.id()).stream()))
                .anyMatch(mirror -> !mirror.forkOffsets().isEmpty());
    }
}
