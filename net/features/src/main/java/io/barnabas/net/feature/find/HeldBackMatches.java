package io.barnabas.net.feature.find;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.net.admin.message.find.Match;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the newest committed match above the last stable offset. An open transaction holds back the records of other producers
 * too, and an answer that lacks one of these is not complete.
 */
final class HeldBackMatches implements BatchScanner.Sink {

    /** The offset of the newest match in each producer's open transaction. */
    private final Map<Long, Long> undecided = new HashMap<>();

    private final long end;
    private long lastCommitted = -1;
    private long scannedBytes;

    /** @param end the offset from which only markers count */
    HeldBackMatches(long end) {
        this.end = end;
    }

    boolean hasUndecided() {
        return !undecided.isEmpty();
    }

    /** The offset of the newest committed match, or of a batch that may have one; -1 when there is none. */
    long lastCommitted() {
        return lastCommitted;
    }

    long scannedBytes() {
        return scannedBytes;
    }

    @Override
    public void scanned(int bytes) {
        scannedBytes += bytes;
    }

    @Override
    public void matched(Match match, BatchHeader batch) {
        if (match.offset() >= end) {
            return;
        }
        if (batch.isTransactional()) {
            undecided.put(batch.producerId(), match.offset());
        } else {
            lastCommitted = match.offset();
        }
    }

    @Override
    public void transactionEnded(long producerId, boolean isAborted) {
        Long offset = undecided.remove(producerId);
        if (offset != null && !isAborted) {
            lastCommitted = Math.max(lastCommitted, offset);
        }
    }

    @Override
    public void unreadable(long offset, String reason) {
        lastCommitted = offset;
    }
}
