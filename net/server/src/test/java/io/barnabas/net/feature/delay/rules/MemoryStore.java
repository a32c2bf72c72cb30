package io.barnabas.net.feature.delay.rules;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** A {@link SortedStore} on the heap. */
final class MemoryStore implements SortedStore {

    private final TreeMap<byte[], byte[]> map = new TreeMap<>(Arrays::compareUnsigned);
    private long listedKeys;

    /** The number of keys that all calls of {@link #keys} have returned. */
    long listedKeys() {
        return listedKeys;
    }

    @Override
    public byte[] get(byte[] key) {
        return map.get(key);
    }

    @Override
    public void put(byte[] key, byte[] value) {
        map.put(key, value);
    }

    @Override
    public void delete(byte[] key) {
        map.remove(key);
    }

    @Override
    public List<byte[]> keys(byte[] from, byte[] to, int limit) {
        List<byte[]> keys = new ArrayList<>();
        for (byte[] key = map.ceilingKey(from);
                key != null && keys.size() < limit && Arrays.compareUnsigned(key, to) < 0;
                key = map.higherKey(key)) {
            keys.add(key);
        }
        listedKeys += keys.size();
        return keys;
    }

    @Override
    public void deleteRange(byte[] from, byte[] to) {
        map.subMap(from, to).clear();
    }
}
