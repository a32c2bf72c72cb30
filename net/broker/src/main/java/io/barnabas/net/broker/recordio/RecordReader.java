package io.barnabas.net.broker.recordio;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.recordio.PartitionReader.Batches;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads the records of a partition for the node's own purposes. It waits for its part of the node's {@link RecordMemory}, and
 * passes records on as streams, so that a record takes only the memory that the visitor copies. Its methods block.
 *
 * <p>Every offset below the returned {@link Progress#next} was visited or has no record. A read makes no progress only at the
 * end of the log, or when the visitor declines. When records exist but cannot be read now, it throws an IOException.
 */
public final class RecordReader {

    /** The copies of a record that a visitor is assumed to hold at once, with growing buffers and text. */
    private static final int COPIES = 3;

    private static final int MIN_RECORD_BYTES = 64 << 10;
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration WRITE_POLL = Duration.ofMillis(1);

    private final Source source;
    private final RecordMemory memory;
    private final int chunkBytes;
    private final int copiedBytes;

    /**
     * Creates a reader, which holds no memory between calls.
     *
     * @param chunkBytes the size of one read, unless its first batch is larger
     * @param copiedBytes the most bytes of one record that a visitor copies
     */
    public RecordReader(Source source, RecordMemory memory, int chunkBytes, int copiedBytes) {
        this.source = source;
        this.memory = memory;
        this.chunkBytes = chunkBytes;
        this.copiedBytes = copiedBytes;
    }

    /** Provides the batches of one partition. */
    @FunctionalInterface
    public interface Source {

        /** Returns the batches from an offset on, or none; the first one may begin before it. */
        Batches read(long from, int bytes, PartitionReader.Reservation memory) throws IOException;
    }

    /**
     * Visits batches that are in memory already, such as those of another cluster, and returns the offset to read next. The caller
     * limits the batches that it holds, and what the visitor copies.
     */
    public static long visit(Batches batches, long below, RecordMemory memory, Visitor visitor) throws IOException {
        return batches.bytes().hasRemaining()
                ? new RecordReader((_, _, _) -> batches, memory, 0, 0)
                        .read(batches.from(), below, visitor)
                        .next()
                : batches.from();
    }

    /** Receives records. It runs while the reader holds memory, so it must neither wait nor begin another read. */
    @FunctionalInterface
    public interface Visitor {

        /** Returns whether the record is accepted. If not, the read ends before it. */
        boolean accept(RecordStream record) throws UnreadableRecordsException;

        /**
         * Returns whether to visit the records of a batch. A batch is offered again when a read continues within it.
         *
         * @param hasRecords false for a transaction marker and for an aborted batch, which are never visited
         */
        default boolean enter(BatchHeader batch, boolean hasRecords) {
            return true;
        }

        /** Handles a batch that cannot be decoded. If this returns, the read ends behind the batch. */
        default void unreadable(BatchHeader batch, UnreadableRecordsException cause) throws IOException {
            throw new IOException(
                    "the batch at offset " + batch.baseOffset() + " cannot be read: " + cause.getMessage(), cause);
        }
    }

    /**
     * The result of a read.
     *
     * @param next the offset to read next
     * @param wasDeleted whether the read has ended because the log now starts at {@code next}
     * @param highWatermark lies beyond the end of a {@code read_committed} reader while a transaction is open
     */
    public record Progress(long next, boolean wasDeleted, long highWatermark) {}

    /** Visits the records of a range, until the visitor declines one or the log ends. */
    public Progress readAll(long from, long below, Visitor visitor) throws IOException {
        for (long next = from; ; ) {
            Pass pass = pass(next, below, visitor);
            if (pass.isDeclined || pass.next == next || pass.next >= below) {
                return pass.progress();
            }
            next = pass.next;
        }
    }

    /** Visits the first records of a range, as many as one chunk has. */
    public Progress read(long from, long below, Visitor visitor) throws IOException {
        return pass(from, below, visitor).progress();
    }

    private Pass pass(long from, long below, Visitor visitor) throws IOException {
        Pass pass = new Pass(from, below, visitor);
        try (MemoryLease lease =
                new MemoryLease(source instanceof LeaderReader ? memory.fetching() : memory.reading())) {
            pass.visit(pass.load(lease));
            while (pass.lacksRoom) {
                Batches again;
                try {
                    again = pass.load(lease);
                } catch (IOException e) {
                    if (pass.next > from) {
                        // The caller must learn which records were visited. Its next read meets the failure.
                        break;
                    }
                    throw e;
                }
                pass.visit(again);
            }
        }
        return pass;
    }

    /** One read. The size of a compressed record is not known before, so a large one makes it continue with more memory. */
    private final class Pass {
        private final long below;
        private final Visitor visitor;
        private long next;
        private long highWatermark;
        private boolean wasDeleted;
        private boolean isDeclined;
        private boolean lacksRoom;

        /** The bytes of one record for which memory is reserved. */
        private long room = MIN_RECORD_BYTES;

        Pass(long from, long below, Visitor visitor) {
            this.next = from;
            this.below = below;
            this.visitor = visitor;
        }

        Progress progress() {
            return new Progress(next, wasDeleted, highWatermark);
        }

        /** The followers can commit a record before the leader has written it. Such a record is awaited. */
        Batches load(MemoryLease lease) throws IOException {
            long deadlineNs = System.nanoTime() + WRITE_TIMEOUT.toNanos();
            while (true) {
                Batches batches = source.read(next, chunkBytes, bytes -> reserve(lease, bytes));
                if (batches.bytes().hasRemaining() || batches.from() >= batches.end()) {
                    return batches;
                }
                if (System.nanoTime() - deadlineNs > 0) {
                    throw new IOException(
                            "the records from offset " + next + " onward are committed, but cannot be read yet");
                }
                lease.close();
                LockSupport.parkNanos(WRITE_POLL.toNanos());
            }
        }

        private void reserve(MemoryLease lease, int batchBytes) throws InterruptedIOException {
            if (batchBytes > 0) {
                room = Math.max(room, batchBytes);
                lease.renew(batchBytes + COPIES * Math.min(room, copiedBytes));
            }
        }

        void visit(Batches batches) throws IOException {
            lacksRoom = false;
            highWatermark = batches.highWatermark();
            wasDeleted = batches.from() > next;
            next = batches.from();
            AbortedBatches aborted = new AbortedBatches(batches);
            for (ByteBuffer bytes = batches.bytes(); bytes.remaining() >= BatchHeader.SIZE && next < below; ) {
                BatchHeader header = BatchHeader.parse(bytes, bytes.position());
                if (header.sizeInBytes() < BatchHeader.SIZE || header.sizeInBytes() > bytes.remaining()) {
                    throw new IOException("the header of the batch at offset " + next + " is damaged");
                }
                ByteBuffer batch = bytes.slice(bytes.position(), header.sizeInBytes());
                bytes.position(bytes.position() + header.sizeInBytes());
                boolean hasRecords = !aborted.includes(header) && !header.isControl();
                try {
                    if (visitor.enter(header, hasRecords)
                            && hasRecords
                            && !memory.decompression().read(batch, header, this::visitRecords)) {
                        return;
                    }
                } catch (UnreadableRecordsException e) {
                    visitor.unreadable(header, e);
                    next = header.nextOffset();
                    return;
                }
                next = Math.max(next, header.nextOffset());
            }
        }

        /** Returns false when the read stops within the batch. */
        private boolean visitRecords(RecordStream records) throws UnreadableRecordsException {
            while (records.next()) {
                if (records.offset() < next) {
                    continue;
                }
                next = records.offset();
                if (next >= below) {
                    return false;
                }
                if (Math.min(records.length(), copiedBytes) > room) {
                    room = Math.max(2 * room, records.length());
                    lacksRoom = true;
                    return false;
                }
                isDeclined = !visitor.accept(records);
                if (isDeclined) {
                    return false;
                }
                next++;
            }
            return true;
        }
    }

    /** Recognizes the aborted batches of one read, as a consumer does: by the first offsets of transactions, and markers. */
    private static final class AbortedBatches {
        private final Deque<AbortedTransaction> ahead = new ArrayDeque<>();
        private final Set<Long> producers = new HashSet<>();

        AbortedBatches(Batches batches) {
            batches.aborted().stream()
                    .sorted(Comparator.comparingLong(AbortedTransaction::firstOffset))
                    .forEach(ahead::add);
        }

        /** Must be called for every batch, in order. */
        boolean includes(BatchHeader batch) {
            while (!ahead.isEmpty() && ahead.getFirst().firstOffset() <= batch.lastOffset()) {
                producers.add(ahead.removeFirst().producerId());
            }
            if (batch.isControl()) {
                producers.remove(batch.producerId());
            }
            return batch.isTransactional() && producers.contains(batch.producerId());
        }
    }
}
