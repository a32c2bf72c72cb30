package io.barnabas.log.journal;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.segment.Pending;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.SpareBatches;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Batches of one log that a journal holds.
 *
 * @param from the log's end offset before them
 * @param to the log's end offset after them
 */
public record JournaledWrite(long from, long to, Batches batches) {

    /** Reads the batches from the journal. */
    @FunctionalInterface
    public interface Batches {
        /** Returns the batches as they stand in a segment. */
        ByteBuffer read() throws IOException;
    }

    /**
     * Appends to a log what it lacks of its writes, and syncs it. Recovery has cut the log at its first hole, so all from there
     * on is written again. A replay that is interrupted can be repeated.
     *
     * @param startOffset the log start offset; writes below it are skipped
     * @return false when the log ends before one of the writes begins; that write and later ones are not appended
     */
    public static boolean replay(List<JournaledWrite> writes, SegmentLog log, long startOffset, long nowMs)
            throws IOException {
        boolean isWhole = true;
        for (JournaledWrite write : writes) {
            long end = log.logEndOffset();
            if (write.to > Math.max(end, startOffset)) {
                isWhole &= write.from <= end;
                if (isWhole) {
                    log.appendJournaled(write.batchesFrom(end), nowMs, null);
                }
            }
        }
        if (!writes.isEmpty()) {
            log.flush();
        }
        return isWhole;
    }

    /** Returns the writes that can follow a log whose last batch has a leader epoch. Those of earlier epochs were truncated. */
    public static List<JournaledWrite> after(int epoch, List<JournaledWrite> writes) throws IOException {
        List<JournaledWrite> following = new ArrayList<>();
        for (JournaledWrite write : writes) {
            if (write.batchesFrom(0).getLast().header().partitionLeaderEpoch() >= epoch) {
                following.add(write);
            }
        }
        return following;
    }

    /** Returns writes as a source for the batches that a damaged segment lacks. */
    public static SpareBatches asSpares(List<JournaledWrite> writes) {
        return (from, to) -> {
            List<Pending> found = new ArrayList<>();
            for (JournaledWrite write : writes) {
                if (write.from < to && write.to > from) {
                    found.addAll(write.batchesFrom(from));
                }
            }
            return found;
        };
    }

    /** Reads the batches that begin at or above an offset. */
    public List<Pending> batchesFrom(long offset) throws IOException {
        ByteBuffer bytes = batches.read();
        List<Pending> found = new ArrayList<>();
        for (int at = 0; at < bytes.limit(); ) {
            BatchHeader header = BatchHeader.parse(bytes, at);
            if (header.baseOffset() >= offset) {
                found.add(Pending.of(header, bytes.slice(at, header.sizeInBytes())));
            }
            at += header.sizeInBytes();
        }
        return found;
    }
}
