package io.barnabas.log.compact;

import io.barnabas.log.rules.Pieces;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.security.SecureRandom;

/**
 * Maps each key to its newest offset, in a fixed piece of memory outside the heap. Of a key only a hash of 128 bits is kept:
 * a {@link SipHash} with a random secret of this map, so clients cannot construct keys that share a hash or a slot.
 *
 * <pre>
 *   each slot: hash (16)   offset + 1 (8), 0 when the slot is free
 * </pre>
 *
 * <p>A key is first given with {@link #take}, in pieces, and then looked up or put. Slots are probed one after the other.
 * For the thread that creates it.
 */
public final class KeyMap implements Pieces, AutoCloseable {

    /** Bytes of memory per slot. */
    public static final int SLOT = 24;

    /** The largest share of slots that is filled; beyond, probes become long. */
    private static final double LOAD = 0.9;

    /** The share of slots that is filled if memory allows. The search for a missing key then probes 4 slots instead of 50. */
    private static final double WANTED_LOAD = 0.6;

    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
    private static final SecureRandom SECRETS = new SecureRandom();

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment memory;
    private final long slots;
    private final long capacity;
    private final SipHash hasher = new SipHash(SECRETS.nextLong(), SECRETS.nextLong());
    private long size;

    private KeyMap(long slots, long capacity) {
        this.slots = slots;
        this.capacity = capacity;
        this.memory = arena.allocate(slots * SLOT, Long.BYTES);
    }

    /** Creates a map for {@code keys} keys, or for as many as {@code maxBytes} hold. */
    public static KeyMap of(long keys, long maxBytes) {
        long most = Math.max(2, maxBytes / SLOT);
        long wanted = (long) Math.ceil(Math.max(1, keys) / WANTED_LOAD) + 1;
        long slots = Math.min(most, wanted);
        return new KeyMap(slots, Math.max(1, Math.min(slots - 1, (long) (slots * LOAD))));
    }

    /** The number of keys in the map. */
    public long size() {
        return size;
    }

    /** The number of further keys that the map has room for. */
    public long room() {
        return capacity - size;
    }

    /** Takes the next piece of a key. */
    @Override
    public void take(byte[] bytes, int offset, int length) {
        hasher.take(bytes, offset, length);
    }

    /** Forgets the pieces of a key that were taken. */
    public void drop() {
        hasher.reset();
    }

    /** Sets the newest offset of the key that was taken; returns false when the key is new and the map is full. */
    public boolean put(long offset) {
        SipHash.Value hash = hasher.finish();
        long at = slot(hash.first(), hash.second());
        if (memory.get(LONG, at + 16) == 0) {
            if (size == capacity) {
                return false;
            }
            size++;
            memory.set(LONG, at, hash.first());
            memory.set(LONG, at + 8, hash.second());
        }
        memory.set(LONG, at + 16, offset + 1);
        return true;
    }

    /** The newest offset of the key that was taken, -1 when it is not in the map. */
    public long newest() {
        SipHash.Value hash = hasher.finish();
        return memory.get(LONG, slot(hash.first(), hash.second()) + 16) - 1;
    }

    /** The position of the key with a hash, or of the free slot where it would be put. */
    private long slot(long high, long low) {
        long slot = Math.unsignedMultiplyHigh(high, slots);
        while (true) {
            long at = slot * SLOT;
            if (memory.get(LONG, at + 16) == 0 || memory.get(LONG, at) == high && memory.get(LONG, at + 8) == low) {
                return at;
            }
            slot = slot + 1 == slots ? 0 : slot + 1;
        }
    }

    /** Removes all keys. */
    public void clear() {
        memory.fill((byte) 0);
        size = 0;
    }

    /** Frees the memory. */
    @Override
    public void close() {
        arena.close();
    }
}
