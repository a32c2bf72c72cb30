package io.barnabas.net.feature.delay.rules;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A {@link SortedStore} in the heap. It keeps the arrays that it is given. */
public class HeapStore implements SortedStore {

    /** The memory of a tree node and of the headers of two arrays. */
    private static final int ENTRY_BYTES = 80;

    private final TreeMap<byte[], byte[]> map = new TreeMap<>(Arrays::compareUnsigned);
    private long bytes;

    /** The memory that the entries take, roughly. */
    public long bytes() {
        return bytes;
    }

    private static long size(byte[] key, byte @Nullable [] value) {
        return value == null ? 0 : (long) ENTRY_BYTES + key.length + value.length;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return map.get(key);
    }

    @Override
    public void put(byte[] key, byte[] value) {
        bytes += size(key, value) - size(key, map.put(key, value));
    }

    @Override
    public void delete(byte[] key) {
        bytes -= size(key, map.remove(key));
    }

    @Override
    public List<byte[]> keys(byte[] from, byte[] to, int limit) {
        List<byte[]> keys = new ArrayList<>();
        for (byte[] key : map.tailMap(from).keySet()) {
            if (keys.size() >= limit || Arrays.compareUnsigned(key, to) >= 0) {
                break;
            }
            keys.add(key);
        }
        return keys;
    }

    @Override
    public void deleteRange(byte[] from, byte[] to) {
        keys(from, to, Integer.MAX_VALUE).forEach(this::delete);
    }

    /** Moves all entries to another store. */
    public void moveTo(SortedStore other) {
        map.forEach(other::put);
        map.clear();
        bytes = 0;
    }
}
