package io.barnabas.log.replication;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.BatchRules;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Reads a leader's batches from a frame. */
final class ReceivedBatches {

    private static final Runnable NOTHING = () -> {};

    private ReceivedBatches() {}

    /**
     * Returns the batches of a frame that a log lacks.
     *
     * @param endOffset the log's end
     * @param isEmpty whether the log is empty: then it may begin within its first batch, as its leader's may
     * @param release goes with the last batch, which is written last
     * @throws IOException when a batch is damaged, or one reaches over the log's end
     */
    static List<LogBatch> read(ByteBuffer frame, long endOffset, boolean isEmpty, Runnable release) throws IOException {
        List<LogBatch> batches = new ArrayList<>();
        for (int at = 0; at < frame.limit(); ) {
            if (frame.limit() - at < BatchHeader.SIZE) {
                throw new IOException("a batch is truncated");
            }
            BatchHeader header = BatchHeader.parse(frame, at);
            int size = header.sizeInBytes();
            if (size < BatchHeader.SIZE || size > frame.limit() - at) {
                throw new IOException(
                        "a batch declares " + size + " bytes, but " + (frame.limit() - at) + " were received");
            }
            if (BatchRules.crcOf(frame, at, size) != header.crc()) {
                throw new IOException("the batch of offset " + header.baseOffset() + " is damaged");
            }
            if (header.baseOffset() >= endOffset || isEmpty && header.nextOffset() > endOffset) {
                ByteBuffer bytes = frame.slice(at, size);
                at += size;
                batches.add(new LogBatch(header, bytes, at == frame.limit() ? release : NOTHING));
            } else if (header.nextOffset() > endOffset) {
                throw new IOException("the batch of offsets " + header.baseOffset() + " to " + header.lastOffset()
                        + " overlaps the log end offset " + endOffset);
            } else {
                at += size;
            }
        }
        return batches;
    }
}
