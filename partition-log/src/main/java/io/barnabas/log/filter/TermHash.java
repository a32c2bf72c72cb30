package io.barnabas.log.filter;

import io.barnabas.log.rules.Pieces;
import io.barnabas.log.rules.SearchTerm;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.datasketches.hash.XxHash;

/**
 * Computes the 64-bit hash of a key or a header, which may arrive in pieces of any size. It is XXH64 of each 4 KB, seeded
 * with the hash of the bytes before; a header's value is seeded with the hash of its name. This is part of the stored format.
 */
public final class TermHash implements Pieces {
    static final long KEY_SEED = 0;
    static final long HEADER_SEED = 1;

    private final byte[] buffer = new byte[4096];
    private int buffered;
    private long seed;

    TermHash() {}

    /** Returns the hash under which filters have a term. */
    public static long of(SearchTerm term) {
        TermHash hash = new TermHash();
        return switch (term) {
            case SearchTerm.Key(ByteBuffer key) -> hash.whole(key, KEY_SEED);
            case SearchTerm.Header(String name, ByteBuffer value) ->
                hash.whole(value, hash.whole(StandardCharsets.UTF_8.encode(name), HEADER_SEED));
        };
    }

    private long whole(ByteBuffer field, long firstSeed) {
        byte[] bytes = new byte[field.remaining()];
        field.get(field.position(), bytes);
        begin(firstSeed).take(bytes, 0, bytes.length);
        return value();
    }

    /** Begins another field. */
    TermHash begin(long firstSeed) {
        seed = firstSeed;
        buffered = 0;
        return this;
    }

    @Override
    public void take(byte[] bytes, int offset, int length) {
        for (int done = 0; done < length; ) {
            if (buffered == buffer.length) {
                begin(value());
            }
            int part = Math.min(length - done, buffer.length - buffered);
            System.arraycopy(bytes, offset + done, buffer, buffered, part);
            buffered += part;
            done += part;
        }
    }

    /** The hash of the field so far. */
    long value() {
        return XxHash.hashByteArr(buffer, 0, buffered, seed);
    }
}
