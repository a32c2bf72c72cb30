package io.barnabas.net.feature.verify.rules;

import java.util.Arrays;

/** The smallest key hashes above a bound, as many as fit into a limited array. Further rounds take the larger ones. */
final class SuspectKeys {
    private final long above;
    private final int capacity;
    private long upTo = Long.MAX_VALUE;
    private long[] keys = new long[2];
    private int size;

    /** @param capacity at least 2 */
    SuspectKeys(long above, int capacity) {
        this.above = above;
        this.capacity = capacity;
    }

    void add(long key) {
        if (size == keys.length) {
            makeRoom();
        }
        if (key > above && key <= upTo) {
            keys[size++] = key;
        }
    }

    private void makeRoom() {
        sortDistinct();
        int kept = (int) (keys.length * 3L / 4);
        if (size > kept && keys.length < capacity) {
            keys = Arrays.copyOf(keys, (int) Math.min(capacity, 2L * keys.length));
        } else if (size > kept) {
            size = kept;
            upTo = keys[size - 1];
        }
    }

    private void sortDistinct() {
        Arrays.sort(keys, 0, size);
        int distinct = 0;
        for (int i = 0; i < size; i++) {
            if (distinct == 0 || keys[i] != keys[distinct - 1]) {
                keys[distinct++] = keys[i];
            }
        }
        size = distinct;
    }

    /** The largest hash that this round covers. */
    long upTo() {
        return upTo;
    }

    long[] sorted() {
        sortDistinct();
        return Arrays.copyOf(keys, size);
    }
}
