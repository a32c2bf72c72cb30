package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.MetadataCommand.BeginHistory;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.HistoryIds;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.StorageGenerations;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Begins a new history: the cluster continues from state that is older than what clients, disks and buckets may have seen.
 * {@link StateKind} assigns the steps of this class to the kinds of state.
 */
public final class HistoryRules {
    /** Clients ignore a leader whose epoch is below one that they have seen. */
    private static final int SKIPPED_LEADER_EPOCHS = 10_000;

    /** Up to this many more are skipped. Only epochs tell the records of two recoveries apart in a shared bucket. */
    private static final int RANDOM_LEADER_EPOCHS = 1_000_000;

    record Beginning(HistoryCause cause, long id, long index) {}

    private HistoryRules() {}

    /** Returns the command that begins a history together with a link's command; any other command is unchanged. */
    public static MetadataCommand complete(MetadataCommand command, long seed) {
        return switch (command) {
            case LinkCommand.FailOverLink failOver -> new BeginHistory(seed, new HistoryCause.Failover(failOver));
            case LinkCommand.CreateReversingLink reverse -> new BeginHistory(seed, new HistoryCause.Reverse(reverse));
            case LinkCommand.CreateLink create -> new BeginHistory(seed, new HistoryCause.NewLink(create));
            default -> command;
        };
    }

    static Outcome apply(MetadataImage image, BeginHistory command, long index) {
        if (!image.has(FeatureLevels.Feature.HISTORIES)) {
            return LinkRules.invalid("the cluster's feature level does not support beginning a new history");
        }
        Outcome outcome = command.cause() instanceof HistoryCause.OfLink link
                ? LinkRules.apply(image, link.command(), index)
                : LinkRules.done(image);
        if (!(outcome instanceof Outcome.Changed changed)) {
            return outcome;
        }
        // The index keeps a repeated command from returning to the same ids.
        long id = HistoryIds.idFrom(command.seed() + index);
        Beginning beginning = new Beginning(command.cause(), id, index);
        MetadataImage next = changed.image();
        for (StateKind kind : StateKind.values()) {
            next = kind.protect(next, beginning);
        }
        return LinkRules.done(next);
    }

    /** A fixed skip would give the same ids to two histories with one parent, and a standby does not know its source's count. */
    static MetadataImage moveProducerIds(MetadataImage image, Beginning beginning) {
        return image.withNextProducerId(beginning.id())
                .withHistory(new HistoryIds(beginning.id(), image.history().registryId()));
    }

    /**
     * The registry skips ids in the batch that registers a context's first schema of this history. A new link counts too, since
     * an operator can make its topics writable without a failover.
     */
    static MetadataImage markRegistry(MetadataImage image, Beginning beginning) {
        return image.withHistory(new HistoryIds(image.history().firstProducerId(), beginning.id()));
    }

    static MetadataImage skipNodeIds(MetadataImage image, Beginning beginning) {
        return beginning.cause() instanceof HistoryCause.QuorumRecovery ? NodeIdRules.skip(image) : image;
    }

    static MetadataImage fenceNodes(MetadataImage image, Beginning beginning) {
        MetadataImage next = image;
        if (beginning.cause() instanceof HistoryCause.QuorumRecovery) {
            for (NodeInfo node : image.nodes().values()) {
                MetadataCommand fence = new MetadataCommand.FenceNode(node.id(), node.epoch());
                next = ((Outcome.Changed) MetadataRules.apply(next, fence, beginning.index())).image();
            }
        }
        return next;
    }

    static MetadataImage skipLeaderEpochs(MetadataImage image, Beginning beginning) {
        MetadataImage next = image;
        if (beginning.cause() instanceof HistoryCause.QuorumRecovery(int node)) {
            int skip = SKIPPED_LEADER_EPOCHS + Math.floorMod(beginning.id(), RANDOM_LEADER_EPOCHS);
            for (TopicInfo topic : image.topics().values()) {
                for (PartitionInfo partition : topic.partitions()) {
                    next = next.withPartition(
                            topic.id(), skipped(partition, node, partition.leaderEpoch() + skip, beginning.index()));
                }
            }
        }
        return next;
    }

    static MetadataImage moveStorageDirectories(MetadataImage image, Beginning beginning) {
        MetadataImage next = image;
        if (beginning.cause() instanceof HistoryCause.QuorumRecovery) {
            Map<String, String> generation =
                    Map.of(StorageGenerations.KEY, StorageGenerations.afterRecovery(beginning.id(), beginning.index()));
            for (TopicInfo topic : image.topics().values()) {
                if (!TieredLogRules.mayBeUploaded(topic)) {
                    next = next.withTopic(topic.withConfigs(generation, List.of()));
                }
            }
        }
        return next;
    }

    /**
     * Returns a partition as it is added to a topic. If the topic is older than a recovery of the quorum, the lost history may have
     * had a partition with the same id and directory. The new one therefore begins as a recovered partition without survivors.
     */
    static PartitionInfo added(MetadataImage image, TopicInfo topic, PartitionInfo partition, long index) {
        Optional<PartitionInfo.Recovery> recovery =
                topic.partitions().getFirst().recovery();
        if (recovery.isEmpty()
                || index < QuorumRecoveryRules.SKIPPED_INDEXES
                || !image.has(FeatureLevels.Feature.HISTORIES)) {
            return partition;
        }
        PartitionInfo recovered = skipped(
                partition, partition.members().firstLeader(), recovery.get().epoch(), index);
        return TieredLogRules.mayBeUploaded(topic) ? TieredLogRules.needingRepair(recovered) : recovered;
    }

    /** Returns a partition whose members and next leader are newer than all that its replicas can have stored. */
    private static PartitionInfo skipped(PartitionInfo partition, int self, int epoch, long index) {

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
}
