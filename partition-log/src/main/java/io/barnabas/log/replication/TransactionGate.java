package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.TransactionPermit;
import io.barnabas.tasks.Callbacks;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Holds back the first batch of each transaction until the transaction's coordinator has noted the partition, and behind it
 * all that the producer sends, so that no batch overtakes another. Belongs to the replica's {@link Lane}.
 */
final class TransactionGate {

    private final BiConsumer<PendingAppend, Optional<TransactionPermit>> append;
    private final Consumer<Runnable> runInOrder;
    private final Map<Writer, Held> held = new HashMap<>();

    /** A writer's batches, and the permit for which the coordinator was last asked. */
    private record Held(Deque<PendingAppend> batches, TransactionPermit permit) {}

    private record Writer(long producerId, short epoch) {

        static Writer of(PendingAppend append) {
            return of(append.batch().header());
        }

        static Writer of(BatchHeader header) {
            return new Writer(header.producerId(), header.producerEpoch());
        }
    }

    /**
     * Creates a gate that holds no batches.
     *
     * @param append appends a batch, or {@link #hold holds} it
     * @param runInOrder runs a task on the replica's lane after all that came before; may be called by any thread
     */
    TransactionGate(BiConsumer<PendingAppend, Optional<TransactionPermit>> append, Consumer<Runnable> runInOrder) {
        this.append = append;
        this.runInOrder = runInOrder;
    }

    /** Takes a batch as it comes. A transaction marker is never held: the coordinator may ask for it before it answers. */
    void arrive(PendingAppend next, Optional<TransactionPermit> permit) {
        Held before = held.isEmpty() || next.origin() instanceof PendingAppend.Origin.Marker
                ? null
                : held.get(Writer.of(next));
        if (before == null) {
            append.accept(next, permit);
        } else {
            before.batches().add(next);
        }
    }

    /**
     * Holds a batch that begins a transaction in this partition, and has the coordinator asked about it.
     *
     * @param permit issued now, and used when the coordinator agrees
     */
    void hold(PendingAppend first, TransactionPermit permit) {
        Writer writer = Writer.of(first);
        Held earlier = held.get(writer);
        Deque<PendingAppend> batches = earlier == null ? new ArrayDeque<>() : earlier.batches();
        batches.addFirst(first);
        ask(writer, new Held(batches, permit));
    }

    /**
     * Asks again for the batches whose permit a marker has just voided. A producer begins its next transaction while the markers of
     * the last are under way, and would otherwise lose a round trip.
     */
    void ended(BatchHeader marker, TransactionPermit permit) {
        Writer writer = Writer.of(marker);
        Held waiting = held.get(writer);
        if (waiting != null) {
            ask(writer, new Held(waiting.batches(), permit));
        }
    }

    private void ask(Writer writer, Held asked) {
        held.put(writer, asked);
        Callbacks.watch(asked.batches()
                .getFirst()
                .producer()
                .enterTransaction()
                .thenAccept(refusal -> runInOrder.accept(() -> open(writer, asked, refusal))));
    }

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private void open(Writer writer, Held asked, Optional<AppendOutcome.Refused> refusal) {
        if (held.get(writer) != asked) {
            return;
        }
        held.remove(writer);
        Deque<PendingAppend> due = asked.batches();
        while (!due.isEmpty()) {
            PendingAppend next = due.remove();
            if (refusal.isPresent()) {
                next.reject(refusal.get());
                continue;
            }
            append.accept(next, Optional.of(asked.permit()));
            Held again = held.get(writer);
            if (again != null) {
                // The transaction ended meanwhile, and the batch begins another one.
                again.batches().addAll(due);
                return;
            }
        }
    }

    /** Refuses all batches that are held. */
    void close(AppendOutcome answer) {
        held.values().forEach(waiting -> waiting.batches().forEach(next -> next.reject(answer)));
        held.clear();
    }
}
