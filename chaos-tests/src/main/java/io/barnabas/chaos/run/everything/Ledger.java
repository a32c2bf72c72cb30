package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.EndOffset;
import io.barnabas.chaos.rules.everything.Excuse;
import io.barnabas.chaos.rules.everything.Write;
import java.util.Collection;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Collects the observations of the clients and the operator. For any thread. */
final class Ledger {

    final Collection<Write> writes = new ConcurrentLinkedQueue<>();
    final Collection<EndOffset> endOffsets = new ConcurrentLinkedQueue<>();
    final Collection<Excuse> excuses = new ConcurrentLinkedQueue<>();

    private final long beginNs = System.nanoTime();
    private final AtomicLong keys = new AtomicLong();

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs);
    }

    String newKey() {
        return "r" + keys.incrementAndGet();
    }

    /** Whether records of a topic that still exists may be lost. Transactions may then be incomplete, or stay open. */
    boolean allowsLoss() {
        return excuses.stream().anyMatch(excuse -> excuse.kind() != Excuse.Kind.DELETED);
    }
}
