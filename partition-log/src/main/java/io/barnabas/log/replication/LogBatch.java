package io.barnabas.log.replication;

import io.barnabas.log.rules.BatchHeader;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A batch with its place in the log.
 *
 * @param header the header, with the offset and the leader epoch that the batch has in this log
 * @param bytes the whole batch as it came; its header may differ from {@code header}
 * @param release run when the bytes are in the file, or wait for a disk that hangs
 */
record LogBatch(BatchHeader header, ByteBuffer bytes, Runnable release) {

    /** Puts the batch into a buffer, as it stands in the segment file. */
    void copyTo(ByteBuffer out) {
        int at = out.position();
        out.put(at, bytes, bytes.position(), bytes.remaining());
        header.writePrefix(out, at);
        out.position(at + bytes.remaining());
    }

    /** Adds the batch to a frame, as it stands in the segment file. */
    void addTo(List<ByteBuffer> frame) {
        ByteBuffer prefix = ByteBuffer.allocate(BatchHeader.PREFIX);
        header.writePrefix(prefix, 0);
        frame.add(prefix);
        frame.add(bytes.slice(bytes.position() + BatchHeader.PREFIX, bytes.remaining() - BatchHeader.PREFIX));
    }
}
