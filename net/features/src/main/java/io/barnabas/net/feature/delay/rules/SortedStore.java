package io.barnabas.net.feature.delay.rules;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A map of byte strings in unsigned order, for one thread. It need not survive a restart. Failures are unchecked. Callers must not
 * change an array that they have passed or received.
 */
public interface SortedStore {

    byte @Nullable [] get(byte[] key);

    void put(byte[] key, byte[] value);

    void delete(byte[] key);

    /** Returns the first keys that are at least {@code from} and below {@code to}. */
    List<byte[]> keys(byte[] from, byte[] to, int limit);

    /** Deletes the keys that are at least {@code from} and below {@code to}. */
    void deleteRange(byte[] from, byte[] to);
}
