package io.barnabas.log;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * Limits the memory that a node uses to decompress records. There is one budget for all purposes: a reader of compressed
 * records borrows the memory that the codec will take before it begins, and gives it back after. For any thread.
 */
public final class DecompressionBudget {

    /** The number of idle sets of buffers that are kept for the next borrowers. */
    private static final int IDLE_SETS = 4;

    private static final long ALONE = 256L << 20;

    private static final int LARGEST_KEPT = 256 << 10;
    private static final int MOST_KEPT = 4;

    private final MemoryShare share;
    private final Deque<List<ByteBuffer>> idle = new ArrayDeque<>();

    /** @param share the memory that may be borrowed at a time; one borrower gets half of it at most */
    public DecompressionBudget(MemoryShare share) {
        this.share = share;
    }

    /** Creates a budget for a process that has a log to itself, as the tools that inspect a stopped node's files. */
    public static DecompressionBudget alone() {
        return new DecompressionBudget(new MemoryShare("decompressing records", ALONE));
    }

    /** Reads the records of a batch. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(RecordStream records) throws UnreadableRecordsException;
    }

    /**
     * Opens a batch of the log for a reader, once there is memory for that. Only for threads that may block.
     *
     * @throws UnreadableRecordsException when the batch cannot be decompressed, or not within the limits that hold for all
     *     batches
     */
    public <T> T read(ByteBuffer batch, BatchHeader header, Reader<T> reader)
            throws UnreadableRecordsException, InterruptedIOException {
        long memory = RecordStream.memory(batch, header);
        check(memory);
        long limit = RecordStream.largestDecompressed(header.sizeInBytes());
        try (Loan loan = borrow(memory);
                RecordStream records = RecordStream.open(batch, header, new RecordStream.Limits(limit, loan))) {
            return reader.read(records);
        }
    }

    /** Refuses a batch that would take more memory than one borrower gets. */
    public void check(long bytes) throws UnreadableRecordsException {
        if (bytes > largest()) {
            throw UnreadableRecordsException.broken("decompressing the records would need " + bytes
                    + " bytes of memory; this node allows " + largest() + " for one batch");
        }
    }

    private long largest() {
        return share.size() / 2;
    }

    /**
     * Counts bytes that stay in use after decompression. While there are many, no more memory can be borrowed.
     *
     * @return gives the bytes back, once
     */
    public Runnable hold(int bytes) {
        share.take(bytes);
        AtomicBoolean held = new AtomicBoolean(true);
        return () -> {
            if (held.getAndSet(false)) {
                share.give(bytes);
            }
        };
    }

    /** Borrows memory if there is enough now. */
    public Optional<Loan> tryBorrow(long bytes) {
        return share.tryTake(bytes) ? Optional.of(new Loan(bytes)) : Optional.empty();
    }

    /**
     * Borrows memory as soon as there is enough. Only for threads that may block.
     *
     * @param bytes the most memory that will be needed; when that is more than one borrower gets, only that limit is set
     *     aside
     */
    public Loan borrow(long bytes) throws InterruptedIOException {
        long set = Math.min(bytes, largest());
        try {
            share.await(set);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for memory to decompress records");
        }
        return new Loan(set);
    }

    /** Borrowed memory, in the form in which Kafka's streams take it. For one thread. */
    public final class Loan extends BufferSupplier {

        private final long bytes;
        private final List<ByteBuffer> buffers;

        private Loan(long bytes) {
            this.bytes = bytes;
            List<ByteBuffer> kept;
            synchronized (idle) {
                kept = idle.poll();
            }
            this.buffers = kept == null ? new ArrayList<>(MOST_KEPT) : kept;
        }

        @Override
        public ByteBuffer get(int capacity) {
            for (int i = 0; i < buffers.size(); i++) {
                if (buffers.get(i).capacity() == capacity) {
                    return buffers.remove(i).clear();
                }
            }
            return ByteBuffer.allocate(capacity);
        }

        @Override
        public void release(ByteBuffer buffer) {
            if (buffer.capacity() <= LARGEST_KEPT && buffers.size() < MOST_KEPT) {
                buffers.add(buffer);
            }
        }

        @Override
        public void close() {
            synchronized (idle) {
                if (idle.size() < IDLE_SETS) {
                    idle.push(buffers);
                }
            }
            share.give(bytes);
        }
    }
}
