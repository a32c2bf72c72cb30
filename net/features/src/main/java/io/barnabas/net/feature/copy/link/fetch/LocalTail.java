package io.barnabas.net.feature.copy.link.fetch;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.recordio.PartitionReader;
import io.barnabas.net.broker.recordio.RecordReader;
import io.barnabas.net.common.compare.rules.RecordTally;
import io.barnabas.net.feature.copy.mirror.Destination;
import io.barnabas.net.feature.copy.mirror.rules.Overlap;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The last offsets of a leader's log.
 *
 * @param newestTimestampMs the largest timestamp in their batches; -1 if there is none
 */
record LocalTail(Destination.Tail tail, long newestTimestampMs) {

    private static final int READ_BYTES = 1 << 20;

    /**
     * The time for which one attempt waits for downloads, which later attempts find in the cache. The tail may span many objects,
     * and without waiting each would take its own attempts. The time is short, since all partitions share the thread.
     */
    private static final Duration DOWNLOAD_WAIT = Duration.ofMillis(500);

    /** Reads the log, and may wait for the disk. */
    static LocalTail read(PartitionReplica replica, RecordMemory memory, boolean isCompacted) throws IOException {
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
        return read(replica, memory, Math.max(first, offsets.logStartOffset()), end, isCompacted);
    }

    /** Reads the last offsets of a range. */
    static LocalTail read(PartitionReplica replica, RecordMemory memory, long first, long end, boolean isCompacted)
            throws IOException {
        long from = Math.max(first, end - Overlap.OFFSETS);
        RecordReader reader =
                new RecordReader(PartitionReader.awaitingDownloads(replica, DOWNLOAD_WAIT), memory, READ_BYTES, 0);
        Hashes hashes = new Hashes();
        for (long next = from; next < end; ) {
            RecordReader.Progress read = reader.read(next, end, hashes);
            if (read.wasDeleted() || read.next() == next) {
                throw new IOException("the last records of the partition cannot be read yet");
            }
            next = read.next();
        }
        return new LocalTail(new Destination.Tail(from, end, isCompacted, hashes.byOffset), hashes.newestMs);
    }

    private static final class Hashes implements RecordReader.Visitor {
        private final Map<Long, Long> byOffset = new HashMap<>();
        private long newestMs = -1;

        @Override
        public boolean enter(BatchHeader batch, boolean hasRecords) {
            newestMs = Math.max(newestMs, batch.maxTimestamp());
            return true;
        }

        @Override
        public boolean accept(RecordStream record) throws UnreadableRecordsException {
            byOffset.put(record.offset(), RecordTally.Entry.of(record).hash());
            return true;
        }
    }
}
