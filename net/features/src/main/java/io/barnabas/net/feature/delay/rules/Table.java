package io.barnabas.net.feature.delay.rules;

import java.nio.ByteBuffer;
import java.util.List;

/** The ranges of keys in a schedule's {@link SortedStore}. The first byte of a key names its table. */
enum Table {
    /** Id to the offset of the record's newest copy in the log, and the record. */
    RECORDS,
    /** Target partition, time and id of each record that is in no open intent. */
    QUEUES,
    /** Key and id. */
    KEYS,
    /** Key to the offset of its last cancellation. */
    CANCELLATIONS,
    /** For a {@link Takeover}: id to the target partition and offset of a delivered record, and the record. */
    DELIVERED,
    /** For a {@link Takeover}: id to the partition and offset at which a waiting record is in the topic already. */
    FOUND,
    /** For a {@link Takeover}: the outcomes, newest first. */
    OUTCOMES;

    static final byte[] NO_VALUE = {};

    /** Begins a key that has this many more bytes. */
    ByteBuffer begin(int bytes) {
        return ByteBuffer.allocate(1 + bytes).put((byte) ordinal());
    }

    byte[] key(long id) {
        return begin(Long.BYTES).putLong(id).array();
    }

    /** Returns the first ids from {@code from} on and below {@code to}, of a table whose keys are ids. */
    List<Long> ids(SortedStore store, long from, long to, int limit) {
        return ids(store.keys(key(from), key(to), limit));
    }

    /** Returns the ids with which keys end. */
    static List<Long> ids(List<byte[]> keys) {
        return keys.stream()
                .map(key -> ByteBuffer.wrap(key).getLong(key.length - Long.BYTES))
                .toList();
    }

    void clear(SortedStore store) {
        store.deleteRange(new byte[] {(byte) ordinal()}, new byte[] {(byte) (ordinal() + 1)});
    }
}
