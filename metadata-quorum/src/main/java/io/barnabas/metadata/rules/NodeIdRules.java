package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.RecoveryState;

/**
 * Gives ids to new nodes. An id is never given twice, and is above that of every node which is or was registered: a removed
 * node may come back with its old disks, and would replace the registration of a new node with the same id.
 */
final class NodeIdRules {

    /** The highest value of {@code node.id}. */
    private static final int MAX_ID = 999_999_999;

    /**
     * A cluster of an earlier release has no record of the nodes that it removed before its upgrade. Its new ids are above
     * this one, as those that Kafka generated were ({@code reserved.broker.max.id}).
     */
    private static final int HIGHEST_UNRECORDED_ID = 1_000;

    /** More nodes than can have joined in a history that is lost. */
    private static final int SKIPPED_IDS = 100;

    private NodeIdRules() {}

    static Outcome reserve(MetadataImage image, MetadataCommand.ReserveNodeId reserve) {
        if (!image.has(FeatureLevels.Feature.NODE_IDS)) {
            return new Outcome.Refused(
                    Refusal.INVALID_REQUEST, "the cluster's feature level does not support assigning node ids");
        }
        int highest = Math.max(highestUsed(image), reserve.above());
        if (highest >= MAX_ID) {
            return new Outcome.Refused(
                    Refusal.INVALID_REQUEST,
                    "no node id is available above " + highest
                            + "; choose an id, and use 'barnabas quorum format --join'");
        }
        return new Outcome.Changed(image.withHighestRetiredNodeId(highest + 1), new CommandReply.NodeId(highest + 1));
    }

    /** Records the id of a node that is unregistered. */
    static MetadataImage retire(MetadataImage image, int id) {
        return image.has(FeatureLevels.Feature.NODE_IDS)
                ? image.withHighestRetiredNodeId(Math.max(image.highestRetiredNodeId(), id))
                : image;
    }

    /** Retires the ids that the lost voters may have given. */
    static MetadataImage skip(MetadataImage image) {
        int highest = RecoveryState.of(image).shutOut().keySet().stream().reduce(highestUsed(image), Math::max);
        return retire(image, Math.min(highest, MAX_ID - SKIPPED_IDS) + SKIPPED_IDS);
    }

    private static int highestUsed(MetadataImage image) {
        int highest = Math.max(
                image.highestRetiredNodeId(),
                image.nodes().isEmpty() ? 0 : image.nodes().lastKey());
        return image.balance().isSelfManaged() ? highest : Math.max(highest, HIGHEST_UNRECORDED_ID);
    }
}
