package io.barnabas.net.link.fetch;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.net.mirror.Destination;
import io.barnabas.net.mirror.RecordHashes;
import io.barnabas.net.mirror.rules.Overlap;
import io.barnabas.net.topic.PartitionReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;

/**
 * The last offsets of a leader's log.
 *
 * @param newestTimestampMs the largest timestamp in their batches; -1 if there is none
 */
record LocalTail(Destination.Tail tail, long newestTimestampMs) {

    private static final int READ_BYTES = 1 << 20;

    /** Reads the log, and may wait for the disk. */
    static LocalTail read(PartitionReplica replica, boolean isCompacted) throws IOException {
        PartitionReplica.Offsets offsets = replica.offsets();
        long end = offsets.logEndOffset();
        if (offsets.highWatermark() < end) {
            throw new IOException("too few replicas have stored the last records of the partition");
        }
        if (offsets.lastStableOffset() < end) {
            throw new IOException("a transaction of a client of this cluster is still open in the partition");
        }
        // The remote storage is needed only if there are no local records.
        long first = offsets.localStartOffset() < end ? offsets.localStartOffset() : 0;
        return read(replica, Math.max(first, offsets.logStartOffset()), end, isCompacted);
    }

    /** Reads the last offsets of a range. */
    static LocalTail read(PartitionReplica replica, long first, long end, boolean isCompacted) throws IOException {
        long from = Math.max(first, end - Overlap.OFFSETS);
        RecordHashes hashes = new RecordHashes(from, end);
        PartitionReader reader = PartitionReader.of(replica);
        long newestMs = -1;
        while (!hashes.isComplete()) {
            long offset = hashes.next();
            PartitionReader.Batches read = reader.read(offset, READ_BYTES);
            newestMs = Math.max(newestMs, newestTimestampMs(read.bytes()));
            hashes.add(
                    read.bytes(),
                    read.aborted().stream()
                            .map(aborted -> new AbortedTransaction()
                                    .setProducerId(aborted.producerId())
                                    .setFirstOffset(aborted.firstOffset()))
                            .toList());
            if (hashes.next() == offset) {
                throw new IOException("the last records of the partition cannot be read yet");
            }
        }
        return new LocalTail(new Destination.Tail(from, end, isCompacted, hashes.byOffset()), newestMs);
    }

    private static long newestTimestampMs(ByteBuffer batches) {
        long newest = -1;
        for (int at = batches.position(); batches.limit() - at >= BatchHeader.SIZE; ) {
            BatchHeader header = BatchHeader.parse(batches, at);
            newest = Math.max(newest, header.maxTimestamp());
            at += Math.clamp(header.sizeInBytes(), BatchHeader.SIZE, batches.limit() - at);
        }
        return newest;
    }
}
