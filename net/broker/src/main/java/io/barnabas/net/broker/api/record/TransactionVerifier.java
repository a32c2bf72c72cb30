package io.barnabas.net.broker.api.record;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.net.broker.Transactions;
import io.barnabas.tasks.Callbacks;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Has the transaction coordinator add a partition that this node leads to a transaction, before the first batch is appended
 * (KIP-890).
 *
 * <p>The request to the coordinator leaves when the event loop has handled what it read, so the partitions of one Produce
 * request share it. A partition never joins a request that has left: the answer could be older than a transaction marker
 * that the partition has stored since.
 */
final class TransactionVerifier {

    private static final TransactionResponse NODE_STOPS =
            new TransactionResponse.Failed(GroupError.COORDINATOR_NOT_AVAILABLE, "the node is stopping");

    private final Transactions coordinators;
    private final Map<Key, Gathered> unsent = new ConcurrentHashMap<>();

    /** The values that partitions must have in common to share a request. */
    private record Key(String transactionalId, Producer producer, boolean isAnnounced) {}

    /** A request that has not left yet. Its partitions change only inside {@link ConcurrentHashMap#compute}. */
    private record Gathered(Set<TransactionPartition> partitions, CompletableFuture<TransactionResponse> answer) {}

    TransactionVerifier(Transactions coordinators) {
        this.coordinators = coordinators;
    }

    /**
     * Asks the coordinator to add the partition. May be called by any thread.
     *
     * @param isAnnounced whether the client has added the partition itself, as older clients do; then the coordinator only
     *     verifies it
     * @param eventLoop the event loop of the producer's connection, which sends the request and handles the answer
     * @return why the transaction's batches are refused; empty when they may be appended
     */
    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    CompletableFuture<Optional<AppendOutcome.Refused>> enter(
            String transactionalId,
            Producer producer,
            TransactionPartition partition,
            boolean isAnnounced,
            Executor eventLoop) {
        Key key = new Key(transactionalId, producer, isAnnounced);
        Gathered first = new Gathered(new HashSet<>(), new CompletableFuture<>());
        Gathered joined = unsent.compute(key, (same, earlier) -> {
            Gathered gathered = earlier == null ? first : earlier;
            gathered.partitions().add(partition);
            return gathered;
        });
        if (joined.answer() == first.answer()) {
            try {
                eventLoop.execute(() -> send(key, eventLoop));
            } catch (RejectedExecutionException e) {
                take(key).answer().complete(NODE_STOPS);
            }
        }
        return joined.answer().thenApply(answer -> refusal(answer, partition));
    }

    private void send(Key key, Executor eventLoop) {
        Gathered gathered = take(key);
        TransactionRequest request = new TransactionRequest.AddPartitions(
                key.transactionalId(), key.producer(), gathered.partitions(), key.isAnnounced());
        Callbacks.whenComplete(
                coordinators.ask(request, eventLoop),
                (answer, error) -> gathered.answer().complete(error == null ? answer : NODE_STOPS));
    }

    private Gathered take(Key key) {
        return Objects.requireNonNull(unsent.remove(key));
    }

    private static Optional<AppendOutcome.Refused> refusal(TransactionResponse answer, TransactionPartition partition) {
        return switch (answer) {
            case TransactionResponse.Partitions(Set<TransactionPartition> missing)
            when !missing.contains(partition) -> Optional.empty();
            case TransactionResponse.Failed(GroupError error, String message) ->
                Optional.of(new AppendOutcome.Refused(reason(error), message));
            default ->
                Optional.of(new AppendOutcome.Refused(
                        AppendRefusal.NOT_IN_TRANSACTION, "the partition is not in the producer's transaction"));
        };
    }

    private static AppendRefusal reason(GroupError error) {
        return switch (error) {
            case PRODUCER_FENCED -> AppendRefusal.INVALID_PRODUCER_EPOCH;
            case INVALID_PRODUCER_ID_MAPPING -> AppendRefusal.TRANSACTIONAL_ID_FORGOTTEN;
            case INVALID_TXN_STATE -> AppendRefusal.NOT_IN_TRANSACTION;
            // The coordinator moves to another node, or is busy; clients try again.
            default -> AppendRefusal.TRANSACTION_BEFORE;
        };
    }
}
