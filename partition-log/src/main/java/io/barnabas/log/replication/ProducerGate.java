package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.ProducerLedger;
import io.barnabas.log.rules.TransactionPermit;
import io.barnabas.tasks.Callbacks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Holds back the batches and markers of a producer that may have been evicted from the heap, until its state has been read from
 * the disk. Belongs to the replica's {@link Lane}.
 */
final class ProducerGate {

    private final ReplicaDriver driver;
    private final ReplicaLog log;
    private final BiConsumer<PendingAppend, Optional<TransactionPermit>> retry;
    private final Map<Long, List<Held>> held = new HashMap<>();

    private record Held(PendingAppend append, Optional<TransactionPermit> permit) {}

    /** The state that a lookup began with. If it changes, the producer may have been evicted behind the lookup. */
    private record Before(ProducerLedger ledger, int leaderEpoch, Optional<ProducerEntry> entry) {}

    /** @param retry takes a batch again, as if it had just arrived */
    ProducerGate(ReplicaDriver driver, ReplicaLog log, BiConsumer<PendingAppend, Optional<TransactionPermit>> retry) {
        this.driver = driver;
        this.log = log;
        this.retry = retry;
    }

    /** Takes a batch and returns true if the ledger cannot check it yet. */
    boolean holds(PendingAppend append, Optional<TransactionPermit> permit) {
        BatchHeader header = append.batch().header();
        long id = header.producerId();
        if (!log.evicted().mayHave(id) || header.isCopied()) {
            return false;
        }
        List<Held> waiting = held.get(id);
        if (waiting == null) {
            if (log.producers().isRecalled(id)) {
                return false;
            }
            waiting = new ArrayList<>();
            held.put(id, waiting);
            Before before = now(id);
            Callbacks.whenComplete(
                    log.evicted().find(id),
                    (found, error) ->
                            driver.runInOrder(error == null ? () -> open(id, before, found) : () -> refuse(id)));
        }
        waiting.add(new Held(append, permit));
        return true;
    }

    private Before now(long id) {
        return new Before(
                log.producers(),
                driver.state().stored().currentEpoch(),
                log.producers().entry(id));
    }

    private void open(long id, Before before, Optional<ProducerEntry> found) {
        List<Held> due = held.remove(id);
        if (due == null) {
            return;
        }
        Runnable retryAll = () -> due.forEach(next -> retry.accept(next.append(), next.permit()));
        if (before.equals(now(id))) {
            log.producers().recall(id, found, retryAll);
            log.countProducers();
        } else {
            retryAll.run();
        }
    }

    /** Gives the answer after which a producer sends its batches again, in order. */
    private void refuse(long id) {
        AppendOutcome answer = new AppendOutcome.Refused(
                AppendRefusal.NOT_LEADER, "the state of producer " + id + " cannot be read now");
        Optional.ofNullable(held.remove(id))
                .ifPresent(waiting -> waiting.forEach(next -> next.append().reject(answer)));
    }

    /** Refuses all batches that are held. */
    void close(AppendOutcome answer) {
        held.values().forEach(waiting -> waiting.forEach(next -> next.append().reject(answer)));
        held.clear();
    }
}
