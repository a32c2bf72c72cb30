package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;

/**
 * The coordinator of a shard of groups.
 *
 * @param nodeId the node, or {@link #NONE} while no node is live
 * @param epoch the Raft index of the command that last changed or renewed the coordinator; records written with another
 *     epoch are refused
 * @param lastProposal the number of the last proposal of this epoch that was applied. Only the state machine has it: it
 *     is 0 in the images that a node publishes.
 */
public record Coordinator(
        @Tag(value = 1, form = Tag.Form.ZIGZAG) int nodeId,
        @Tag(2) long epoch,
        @Tag(3) long lastProposal) {

    public static final int NONE = -1;

    /** A coordinator that has proposed nothing yet. */
    public Coordinator(int nodeId, long epoch) {
        this(nodeId, epoch, 0);
    }
}
