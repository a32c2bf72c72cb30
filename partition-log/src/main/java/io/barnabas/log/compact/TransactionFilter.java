package io.barnabas.log.compact;

import io.barnabas.log.rules.BatchHeader;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Decides what compaction removes of transactions: the records of aborted ones, and markers once no batch of their
 * transaction is left, and neither consumers nor replicas need them. It is given every batch from the log's start on, and
 * each group of segments twice.
 */
final class TransactionFilter {

    private final CleanableLog log;
    private final long nowMs;
    private final Removals removals;

    /** Producers that have a batch after their last marker. */
    private Set<Long> open = new HashSet<>();

    private Set<Long> openBefore = Set.of();
    private final Set<Long> removedMarkers = new HashSet<>();

    /** The decision about a batch. */
    enum Fate {
        /** Not a matter of transactions: {@link SupersededFilter} decides about the batch. */
        OTHERS,
        /** The batch is kept as it is. */
        STAYS,
        /**
         * The marker's transaction has no batches left: it is kept for a while, for consumers that have read some of them.
         */
        STAYS_FOR_A_WHILE,
        /** The batch's records are removed. */
        GOES
    }

    TransactionFilter(CleanableLog log, long nowMs, Removals removals) {
        this.removals = removals;
        this.log = log;
        this.nowMs = nowMs;
    }

    /** Begins a group of segments, whose batches come next. */
    void begin() {
        openBefore = Set.copyOf(open);
        removedMarkers.clear();
    }

    /** Begins the same group again. */
    void beginAgain() {
        open = new HashSet<>(openBefore);
        removedMarkers.clear();
    }

    Fate of(BatchHeader header) throws IOException {
        if (header.isControl()) {
            boolean endsBatches = open.remove(header.producerId());
            return header.recordCount() == 0 ? Fate.OTHERS : ofMarker(header, endsBatches);
        }
        if (!header.isTransactional()) {
            return Fate.OTHERS;
        }
        open.add(header.producerId());
        return header.recordCount() > 0 && log.isAborted(header) ? Fate.GOES : Fate.OTHERS;
    }

    private Fate ofMarker(BatchHeader header, boolean endsBatches) {
        if (endsBatches) {
            return Fate.STAYS;
        }
        if (!header.hasDeleteHorizon()) {
            return Fate.STAYS_FOR_A_WHILE;
        }
        if (nowMs < header.baseTimestamp() || !removals.removes(header.baseOffset())) {
            return Fate.STAYS;
        }
        removedMarkers.add(header.baseOffset());
        return Fate.GOES;
    }

    /** The offsets of the group's markers that are removed. */
    Set<Long> removedMarkers() {
        return removedMarkers;
    }
}
