package io.barnabas.log.segment;

import io.barnabas.log.MemoryShare;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The last bytes of a {@link SegmentFile}, until they are written to it. One write of many batches costs about as much as a
 * write of one. Readers on event loops share this object's lock, so it is never held while the disk works.
 */
final class WriteBuffer {

    /** The {@link #start} of an empty buffer: all bytes are in the file. */
    static final long EMPTY = Long.MAX_VALUE;

    static final int MAX_BYTES = 64 << 10;

    private static final int GROWTH = 4;

    /** A smaller buffer gets no room to spare, since each of very many quiet logs may have one. */
    private static final int SMALL_BYTES = 1 << 10;

    private static final byte[] NO_BYTES = {};

    private byte[] bytes = NO_BYTES;
    private int size;
    private volatile long start = EMPTY;

    /** The share from which the array was taken. */
    private @Nullable MemoryShare memory;

    /** The position in the file at which the buffered bytes belong. */
    long start() {
        return start;
    }

    /** The position after the buffered bytes; 0 when there are none. */
    synchronized long end() {
        return size == 0 ? 0 : start + size;
    }

    /** Copies bytes that follow the buffered ones. Returns false, and takes none, when there is no room for them. */
    synchronized boolean add(ByteBuffer[] parts, long position, MemoryShare share) {
        long needed = size;
        for (ByteBuffer part : parts) {
            needed += part.remaining();
        }
        if (needed > MAX_BYTES || needed > bytes.length && !grow((int) needed, share)) {
            return false;
        }
        if (size == 0) {
            start = position;
        }
        for (ByteBuffer part : parts) {
            part.get(part.position(), bytes, size, part.remaining());
            size += part.remaining();
        }
        return true;
    }

    private boolean grow(int needed, MemoryShare share) {
        int capacity = needed < SMALL_BYTES ? needed : Math.clamp((long) GROWTH * bytes.length, needed, MAX_BYTES);
        if (!share.tryTake(capacity - bytes.length)) {
            return false;
        }
        memory = share;
        bytes = Arrays.copyOf(bytes, capacity);
        return true;
    }

    /** Returns the buffered bytes, which stay as they are until {@link #written} or {@link #truncate}. */
    synchronized ByteBuffer contents() {
        return ByteBuffer.wrap(bytes, 0, size);
    }

    /** Removes the first bytes, which are in the file now. */
    synchronized void written(int count) {
        size -= count;
        System.arraycopy(bytes, count, bytes, 0, size);
        start = size == 0 ? EMPTY : start + count;
    }

    /** Copies the bytes from a position of the file on, as far as they go. Returns false when that position is not buffered. */
    synchronized boolean read(ByteBuffer into, long position) {
        if (position < start) {
            return false;
        }
        int from = (int) Math.min(position - start, size);
        into.put(bytes, from, Math.min(size - from, into.remaining()));
        return true;
    }

    /** Removes the bytes from a position of the file on. */
    synchronized void truncate(long position) {
        size = Math.clamp(position - start, 0, size);
        start = size == 0 ? EMPTY : start;
    }

    /** Gives the memory back, unless it holds bytes. */
    synchronized void freeIfEmpty() {
        if (size == 0 && memory != null) {
            memory.give(bytes.length);
            bytes = NO_BYTES;
            memory = null;
        }
    }
}
