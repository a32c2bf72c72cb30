package io.barnabas.log;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Tells a partition what only the node can find out about the producer of a batch. For any thread. */
public interface ProducerContext {

    /** The context of a batch that belongs to no transaction, from a producer that the node does not know. */
    ProducerContext NONE = plain(OptionalLong.empty(), Optional.empty());

    /**
     * Has the coordinator of the producer's transaction note the partition, before any batch of the transaction is stored in
     * it (KIP-890).
     *
     * @return the refusal when the batch may not enter, else empty; never completes exceptionally
     */
    CompletableFuture<Optional<AppendOutcome.Refused>> enterTransaction();

    /** Whether this node has just refused a batch that comes before this one, and that the producer sends again. */
    boolean isEarlierBatchMissing();

    /** The offset at which the log must end for the batch to be stored; empty when it may end anywhere. */
    default OptionalLong expectedOffset() {
        return OptionalLong.empty();
    }

    /** The terms of a copied batch that this node has fetched itself; empty for the batch of a client. */
    default Optional<Mirrored> mirrored() {
        return Optional.empty();
    }

    /**
     * The terms on which a leader appends the batches that it fetches from another cluster.
     *
     * @param leaderEpoch the only epoch in which they are stored: under another leader, clients may have written to the log
     * @param maxBatchBytes replaces {@code max.message.bytes}, which may have been higher when the other cluster took the batch
     */
    record Mirrored(int leaderEpoch, int maxBatchBytes) {}

    /** Returns the context of a batch that is stored at this offset or not at all. */
    static ProducerContext at(long offset) {
        return plain(OptionalLong.of(offset), Optional.empty());
    }

    /** Returns the context of copied batches that this node has fetched itself. */
    static ProducerContext of(Mirrored mirrored) {
        return plain(OptionalLong.empty(), Optional.of(mirrored));
    }

    private static ProducerContext plain(OptionalLong expectedOffset, Optional<Mirrored> mirrored) {
        return new ProducerContext() {
            @Override
            public Optional<Mirrored> mirrored() {
                return mirrored;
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
