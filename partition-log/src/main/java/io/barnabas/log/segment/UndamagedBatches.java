package io.barnabas.log.segment;

import io.barnabas.log.rules.BatchHeader;
import java.io.IOException;

/**
 * Selects the batches of a damaged segment that can be kept. The CRC does not cover a batch's base offset and leader epoch, so
 * these are checked against the batches before and after it.
 */
final class UndamagedBatches {

    private final long following;
    private final Sink sink;
    private long next;
    private int epoch;
    private boolean followsDamage;

    /** Receives the batches that are kept, in order. Their bytes are no longer valid. */
    interface Sink {
        void keep(SegmentWalk.Batch batch, boolean followsDamage) throws IOException;
    }

    /**
     * @param next the offset after the last batch that was kept before this segment
     * @param epoch the leader epoch of that batch
     * @param following the base offset of the next segment
     */
    UndamagedBatches(long next, int epoch, long following, Sink sink) {
        this.next = next;
        this.epoch = epoch;
        this.following = following;
        this.sink = sink;
    }

    void read(SegmentWalk walk) throws IOException {
        // A batch is held until the next one shows that its offset and epoch are not too high.
        SegmentWalk.Batch held = null;
        boolean isDamagedAfterHeld = false;
        for (SegmentWalk.Step step = walk.next(next); step != null; step = walk.next(next)) {
            if (!(step instanceof SegmentWalk.Batch batch && fits(batch))
                    || held != null && batch.header().baseOffset() < next + span(held.header())) {
                isDamagedAfterHeld = true;
                continue;
            }
            if (held != null && precedes(held.header(), batch.header())) {
                keep(held);
            } else if (held != null) {
                followsDamage = true;
            }
            followsDamage |= isDamagedAfterHeld;
            isDamagedAfterHeld = false;
            held = batch;
        }
        if (held != null) {
            keep(held);
        }
    }

    private boolean fits(SegmentWalk.Batch batch) {
        BatchHeader header = batch.header();
        return batch.bytes().isPresent()
                && header.baseOffset() >= next
                && header.nextOffset() <= following
                && header.partitionLeaderEpoch() >= epoch;
    }

    private static long span(BatchHeader header) {
        return header.nextOffset() - header.baseOffset();
    }

    private static boolean precedes(BatchHeader first, BatchHeader second) {
        return first.nextOffset() <= second.baseOffset()
                && first.partitionLeaderEpoch() <= second.partitionLeaderEpoch();
    }

    private void keep(SegmentWalk.Batch batch) throws IOException {
        sink.keep(batch, followsDamage);
        followsDamage = false;
        next = batch.header().nextOffset();
        epoch = batch.header().partitionLeaderEpoch();
    }
}
