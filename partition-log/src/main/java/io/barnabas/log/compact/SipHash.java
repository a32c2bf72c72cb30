package io.barnabas.log.compact;

import io.barnabas.log.rules.Pieces;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * SipHash-2-4 with 128 bits of output (Aumasson and Bernstein), for one message after the other. Guava's has 64 bits, and
 * allocates several objects for each message. For one thread.
 */
final class SipHash implements Pieces {

    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final long secret0;
    private final long secret1;
    private long v0;
    private long v1;
    private long v2;
    private long v3;

    /** The bytes after the last whole word. */
    private long rest;

    /** The length of the message, of which only the lowest byte counts. */
    private int taken;

    /** A hash: its first and its last eight bytes, in little-endian order. */
    record Value(long first, long second) {}

    SipHash(long secret0, long secret1) {
        this.secret0 = secret0;
        this.secret1 = secret1;
        reset();
    }

    /** Begins the next message. */
    void reset() {
        v0 = secret0 ^ 0x736f6d6570736575L;
        v1 = secret1 ^ 0x646f72616e646f6dL ^ 0xee;
        v2 = secret0 ^ 0x6c7967656e657261L;
        v3 = secret1 ^ 0x7465646279746573L;
        rest = 0;
        taken = 0;
    }

    @Override
    public void take(byte[] bytes, int offset, int length) {
        int at = offset;
        int end = offset + length;
        while (at < end) {
            int filled = taken & 7;
            if (filled == 0 && end - at >= Long.BYTES) {
                absorb((long) WORD.get(bytes, at));
                at += Long.BYTES;
                taken += Long.BYTES;
            } else {
                rest |= (bytes[at++] & 0xFFL) << (filled * Byte.SIZE);
                taken++;
                if (filled == 7) {
                    absorb(rest);
                    rest = 0;
                }
            }
        }
    }

    /** Returns the hash of the bytes that were taken, and begins the next message. */
    Value finish() {
        absorb(rest | (long) taken << 56);
        v2 ^= 0xee;
        long first = squeeze();
        v1 ^= 0xdd;
        long second = squeeze();
        reset();
        return new Value(first, second);
    }

    private void absorb(long word) {
        v3 ^= word;
        rounds(2);
        v0 ^= word;
    }

    private long squeeze() {
        rounds(4);
        return v0 ^ v1 ^ v2 ^ v3;
    }

    private void rounds(int count) {
        for (int i = 0; i < count; i++) {
            v0 += v1;
            v2 += v3;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v2 += v1;
            v0 = Long.rotateLeft(v0, 32) + v3;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v2 = Long.rotateLeft(v2, 32);
        }
    }
}
