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
    private final Map<Writer, Deque<PendingAppend>> held = new HashMap<>();

    private record Writer(long producerId, short epoch) {

        static Writer of(PendingAppend append) {
            BatchHeader header = append.batch().header();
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
        Deque<PendingAppend> before = held.isEmpty() || next.origin() instanceof PendingAppend.Origin.Marker
                ? null
                : held.get(Writer.of(next));
        if (before == null) {
            append.accept(next, permit);
        } else {
            before.add(next);
        }
    }

    /**
     * Holds a batch that begins a transaction in this partition, and has the coordinator asked about it.
     *
     * @param permit issued now, and used when the coordinator agrees
     */
    void hold(PendingAppend first, TransactionPermit permit) {
        Writer writer = Writer.of(first);
        held.computeIfAbsent(writer, none -> new ArrayDeque<>()).addFirst(first);
        Callbacks.watch(first.producer()
                .enterTransaction()
                .thenAccept(refusal -> runInOrder.accept(() -> open(writer, permit, refusal))));
    }

    private void open(Writer writer, TransactionPermit permit, Optional<AppendOutcome.Refused> refusal) {
        Deque<PendingAppend> due = held.remove(writer);
        while (due != null && !due.isEmpty()) {
            PendingAppend next = due.remove();
            if (refusal.isPresent()) {
                next.reject(refusal.get());
                continue;
            }
            append.accept(next, Optional.of(permit));
            Deque<PendingAppend> again = held.get(writer);
            if (again != null) {
                // The transaction ended meanwhile, and the batch begins another one.
                again.addAll(due);
                return;
            }
        }
    }

    /** Refuses all batches that are held. */
    void close(AppendOutcome answer) {
        held.values().forEach(waiting -> waiting.forEach(next -> next.reject(answer)));
        held.clear();
    }
}
