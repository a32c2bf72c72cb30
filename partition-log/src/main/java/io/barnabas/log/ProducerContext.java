package io.barnabas.log;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Tells a partition what only the node can find out about the producer of a batch. For any thread. */
public interface ProducerContext {

    /** The context of a batch that belongs to no transaction, from a producer that the node does not know. */
    ProducerContext NONE = plain(OptionalLong.empty(), OptionalInt.empty());

    /**
     * Has the coordinator of the producer's transaction note the partition, before any batch of the transaction is stored in
     * it (KIP-890).
     *
     * @return the refusal when the batch may not enter, else empty; never completes exceptionally
     */
    CompletableFuture<Optional<AppendOutcome.Refused>> enterTransaction();

    /** Whether this node has just refused a batch that comes before this one, and that the producer sends again. */
    boolean isEarlierBatchMissing();

    /**
     * Whether the producer is known to wait for the answer to no earlier batch. If not, such a batch may be on its way, or at
     * another node. The node's own producers append in order.
     */
    default boolean isOldestUnanswered() {
        return true;
    }

    /** The offset at which the log must end for the batch to be stored; empty when it may end anywhere. */
    default OptionalLong expectedOffset() {
        return OptionalLong.empty();
    }

    /** The only leader epoch in which the batch may be stored; empty for any. */
    default OptionalInt expectedLeaderEpoch() {
        return OptionalInt.empty();
    }

    /** Returns the context of a batch that is stored at this offset or not at all. */
    static ProducerContext at(long offset) {
        return plain(OptionalLong.of(offset), OptionalInt.empty());
    }

    /** Returns the context of a batch that is stored in this leader epoch or not at all. */
    static ProducerContext inEpoch(int leaderEpoch) {
        return plain(OptionalLong.empty(), OptionalInt.of(leaderEpoch));
    }

    private static ProducerContext plain(OptionalLong expectedOffset, OptionalInt expectedLeaderEpoch) {
        return new ProducerContext() {
            @Override
            public OptionalInt expectedLeaderEpoch() {
                return expectedLeaderEpoch;
            }

            @Override
            public OptionalLong expectedOffset() {
                return expectedOffset;
            }

            @Override
            public CompletableFuture<Optional<AppendOutcome.Refused>> enterTransaction() {
                return CompletableFuture.completedFuture(Optional.of(new AppendOutcome.Refused(
                        AppendRefusal.NOT_IN_TRANSACTION, "the batch was sent without a transactional id")));
            }

            @Override
            public boolean isEarlierBatchMissing() {
                return false;
            }
        };
    }
}
