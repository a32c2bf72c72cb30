package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.PartitionMembers;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.UnfinishedRecovery;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Makes the image with which a cluster goes on after a majority of its voters is lost.
 *
 * <p>The lost voters may have decided more than any survivor knows, and replicas and clients may have seen the results. So
 * a new history begins, with the precautions of {@link StateKind}.
 */
public final class QuorumRecoveryRules {

    /** Raft indexes name replicas, and are the generations of members and the epochs of nodes and coordinators. */
    public static final long SKIPPED_INDEXES = 10_000_000_000L;

    public static final long SKIPPED_TERMS = 1_000_000;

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
     * @param seed random
     */
    public static MetadataImage recover(
            MetadataImage image,
            int self,
            Map<Integer, String> survivors,
            Map<Integer, String> shutOut,
            long index,
            long seed) {
        UnfinishedRecovery earlier = RecoveryState.of(image).progress();
        Map<Integer, String> allShutOut = new HashMap<>(RecoveryState.of(image).shutOut());
        allShutOut.keySet().removeAll(survivors.keySet());
        allShutOut.putAll(shutOut);
        Map<UUID, Integer> factors = replicationFactors(image);
        // An unfinished recovery has already taken replicas away.
        factors.putAll(earlier.replicationFactors());
        boolean hasSameSurvivors =
                survivors.keySet().containsAll(earlier.survivors().keySet());

        MetadataImage next = image.withFeatureLevel(Math.max(image.featureLevel(), FeatureLevels.PREVIOUS))
                .withRecovery(RecoveryState.begun(
                        new UnfinishedRecovery(
                                self,
                                Optional.of(earlier.survivingIndex().orElse(image.index())),
                                true,
                                survivors,
                                factors,
                                earlier.incomplete(),
                                earlier.salvaged(),
                                hasSameSurvivors ? earlier.covered() : Map.of(),
                                earlier.notRewound()),
                        allShutOut));
        return imageOf(MetadataRules.apply(
                next, new MetadataCommand.BeginHistory(seed, new HistoryCause.QuorumRecovery(self)), index));
    }

    /** Returns the image of an old copy, whose tiered partitions take their newer records from the bucket before they serve. */
    public static MetadataImage withRepairs(MetadataImage recovered) {
        MetadataImage next = recovered;
        for (TopicInfo topic : recovered.topics().values()) {
            if (TieredLogRules.mayBeUploaded(topic)) {
                for (PartitionInfo partition : topic.partitions()) {
                    next = next.withPartition(topic.id(), TieredLogRules.needingRepair(partition));
                }
            }
        }
        return next;
    }

    /** Returns a recovered image that knows for which partitions the groups were rewound, and which groups were not. */
    public static MetadataImage withRewind(MetadataImage recovered, OffsetRewind rewind) {
        Map<UUID, Set<Integer>> covered = rewind.covered().stream()
                .collect(Collectors.groupingBy(
                        id -> recovered.topicOf(id).orElseThrow().id(),
                        Collectors.mapping(PartitionIds::partition, Collectors.toSet())));
        RecoveryState recovery = RecoveryState.of(recovered);
        return recovered.withRecovery(recovery.withUnfinished(
                recovery.unfinished().map(progress -> progress.withRewind(covered, rewind.unknownGroups()))));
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

    private static MetadataImage imageOf(Outcome outcome) {
        return ((Outcome.Changed) outcome).image();
    }
}
