package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.DeletionHold;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Makes the image with which a cluster goes on after a majority of its voters is lost.
 *
 * <p>The lost voters may have decided more than any survivor knows, and replicas and clients may have seen the results. So
 * every counter skips further than they can have counted, and no number gets a second meaning.
 */
public final class QuorumRecoveryRules {

    /** Raft indexes name replicas, and are the generations of members and the epochs of nodes and coordinators. */
    public static final long SKIPPED_INDEXES = 10_000_000_000L;

    public static final long SKIPPED_TERMS = 1_000_000;

    /** A partition would take the batches of a new producer for duplicates of an old one with the same id. */
    static final long SKIPPED_PRODUCER_IDS = 1_000_000_000;

    /** Clients ignore a leader whose epoch is below one that they have seen. */
    static final int SKIPPED_LEADER_EPOCHS = 10_000;

    /** The state of a partition after the loss. */
    public enum Fate {
        /** A majority of its members survives, no change of them is under way, and it has all acknowledged records. */
        COMPLETE,
        /** Replicas survive, but they may lack the newest acknowledged records. */
        MINORITY,
        /** No replica survives. */
        NO_REPLICA
    }

    private QuorumRecoveryRules() {}

    public static Fate fate(PartitionInfo partition, Set<Integer> survivors) {
        PartitionMembers members = partition.members();
        if (partition.replicas().stream().noneMatch(survivors::contains)) {
            return Fate.NO_REPLICA;
        }
        long voters = members.voters().stream().filter(survivors::contains).count();
        // The lost voters may have ended a change of members, after which the next members alone acknowledged records.
        return members.next().isEmpty() && 2 * voters > members.current().size() ? Fate.COMPLETE : Fate.MINORITY;
    }

    /**
     * Returns the recovered image, in which all nodes are fenced. Partitions keep their members until the running survivors
     * have compared their replicas; see {@link Continuation}.
     *
     * @param self the node that finishes the recovery
     * @param survivors the Raft addresses of the nodes that go on, this one included
     * @param shutOut those of all other nodes
     * @param index the Raft index of the new image
     */
    public static MetadataImage recover(
            MetadataImage image, int self, Map<Integer, String> survivors, Map<Integer, String> shutOut, long index) {
        RecoveryState earlier = RecoveryState.of(image);
        Map<Integer, String> allShutOut = new HashMap<>(earlier.shutOut());
        allShutOut.keySet().removeAll(survivors.keySet());
        allShutOut.putAll(shutOut);
        Map<UUID, Integer> factors = replicationFactors(image);
        // An unfinished recovery has already taken replicas away.
        factors.putAll(earlier.replicationFactors());

        MetadataImage next = image.withFeatureLevel(
                        Math.max(image.featureLevel(), FeatureLevels.Feature.HISTORIES.level()))
                .withNextProducerId(image.nextProducerId() + SKIPPED_PRODUCER_IDS)
                .withConfigs(
                        RecoveryState.RESOURCE,
                        RecoveryState.begun(
                                        self,
                                        earlier.survivingIndex().orElse(image.index()),
                                        survivors,
                                        allShutOut,
                                        factors)
                                .values());
        for (NodeInfo node : image.nodes().values()) {
            next = imageOf(MetadataRules.apply(next, new MetadataCommand.FenceNode(node.id(), node.epoch()), index));
        }
        for (TopicInfo topic : image.topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                next = next.withPartition(topic.id(), skipped(partition, self, index));
            }
        }
        return DeletionHold.untilConfirmed(next).withIndex(index);
    }

    /** Returns the replication factor of each topic, or the one that it was about to get. */
    private static Map<UUID, Integer> replicationFactors(MetadataImage image) {
        Map<UUID, Integer> factors = new HashMap<>();
        for (TopicInfo topic : image.topics().values()) {
            topic.partitions()
                    .forEach(partition ->
                            factors.merge(topic.id(), partition.wanted().size(), Math::max));
        }
        factors.putAll(image.balance().replicationFactors());
        return factors;
    }

    /** Returns a partition whose members and next leader are newer than all that its replicas can have stored. */
    private static PartitionInfo skipped(PartitionInfo partition, int self, long index) {
        int epoch = partition.leaderEpoch() + SKIPPED_LEADER_EPOCHS;

        return new PartitionInfo(
                partition.partition(),
                partition.replicas(),
                PartitionInfo.NO_LEADER,
                epoch,
                partition.members().inGeneration(index),
                partition.reassignment(),
                Optional.of(new PartitionInfo.Recovery(self, epoch, List.of())),
                partition.tiered(),
                partition.truncations());
    }

    private static MetadataImage imageOf(Outcome outcome) {
        return ((Outcome.Changed) outcome).image();
    }
}
