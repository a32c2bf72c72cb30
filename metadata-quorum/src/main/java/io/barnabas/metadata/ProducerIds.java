package io.barnabas.metadata;

import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.HistoryIds;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Hands out producer ids from blocks that the metadata quorum reserves for this node, so that no id is given twice and
 * most requests need no round trip.
 */
public final class ProducerIds {

    private static final int BLOCK_SIZE = 1_000;

    private final MetadataQuorum quorum;
    private final int nodeId;
    private long next;
    private long end;
    /** The reservation under way. */
    private @Nullable CompletableFuture<Void> reservation;

    public ProducerIds(MetadataQuorum quorum, int nodeId) {
        this.quorum = quorum;
        this.nodeId = nodeId;
    }

    /** Returns an id as soon as one is reserved; fails when the quorum reserves none. */
    public CompletableFuture<Long> next() {
        CompletableFuture<Void> reserving;
        synchronized (this) {
            if (hasId()) {
                return CompletableFuture.completedFuture(next++);
            }
            reserving = reserve();
        }
        return reserving.thenCompose(reserved -> next());
    }

    /** Returns an id if one is reserved; if not, begins to reserve more. */
    public synchronized OptionalLong poll() {
        if (!hasId()) {
            reserve();
        }
        return hasId() ? OptionalLong.of(next++) : OptionalLong.empty();
    }

    /** Whether an id belongs to the cluster's present history. */
    public boolean isCurrent(long id) {
        MetadataImage image = quorum.image();
        return image.history().equals(HistoryIds.FIRST) || HistoryIds.hasReserved(image, id);
    }

    private boolean hasId() {
        return next < end && isCurrent(next);
    }

    private CompletableFuture<Void> reserve() {
        if (reservation == null) {
            CompletableFuture<Void> begun = quorum.propose(new MetadataCommand.AllocateProducerIds(nodeId, BLOCK_SIZE))
                    .handle(this::reserved);
            // A proposal that is done already has cleared the field before it could be set here.
            reservation = begun.isDone() ? null : begun;
            return begun;
        }
        return reservation;
    }

    private synchronized Void reserved(@Nullable CommandResult result, @Nullable Throwable error) {
        reservation = null;
        if (result instanceof CommandResult.Accepted accepted
                && accepted.reply() instanceof CommandReply.ProducerIds ids) {
            next = ids.first();
            end = ids.first() + ids.count();
            return null;
        }
        throw new IllegalStateException("no producer ids were reserved: " + result, error);
    }
}
