package io.barnabas.net.feature.delay.rules;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The index of the records that wait: by id, by key, and in one queue for each target partition, so that a partition that takes
 * no records holds up no other. Only counters, the heads of the queues and the records of each partition's first intent
 * are in memory, the latter only as far as the {@link MemoryAccount} allows.
 */
final class WaitingRecords {

    static final int PAGE = 1_000;

    /** Larger records are read again when they are needed, so that a few of them do not use up the account. */
    private static final int MAX_PINNED_BYTES = 64 << 10;

    /** The memory that a record of an intent takes besides its content, roughly. */
    private static final int BOOKKEEPING_BYTES = 400;

    /** A waiting record, and the offset of its newest copy in the log. */
    record Stored(long offset, Scheduled record) {}

    private final SortedStore store;
    private final MemoryAccount account;

    /** For each queue, a place before which it has no record. Searches begin there, and so skip the deleted keys. */
    private final DeliveryPosition[] heads;

    /** The records of intents, each of which is needed several times in a row. */
    private final Map<Long, Stored> pinned = new HashMap<>();

    private long count;
    private long refused;
    private long bytes;

    WaitingRecords(SortedStore store, int partitions, MemoryAccount account) {
        this.store = store;
        this.account = account;
        this.heads = new DeliveryPosition[partitions];
        Arrays.fill(heads, DeliveryPosition.LAST);
    }

    int partitions() {
        return heads.length;
    }

    long count() {
        return count;
    }

    long refused() {
        return refused;
    }

    long bytes() {
        return bytes;
    }

    /** Keeps a record in memory until it is removed; returns false when there is no room for it. */
    boolean pin(Stored stored) {
        long memory = stored.record().memory();
        if (memory <= MAX_PINNED_BYTES
                && !pinned.containsKey(stored.record().id())
                && account.tryTake(memory + BOOKKEEPING_BYTES)) {
            pinned.put(stored.record().id(), stored);
        }
        return pinned.containsKey(stored.record().id());
    }

    private void unpin(long id) {
        Stored stored = pinned.remove(id);
        if (stored != null) {
            account.give(stored.record().memory() + BOOKKEEPING_BYTES);
        }
    }

    Optional<Stored> find(long id) {
        Stored known = pinned.get(id);
        if (known != null) {
            return Optional.of(known);
        }
        return Optional.ofNullable(store.get(Table.RECORDS.key(id)))
                .map(ByteBuffer::wrap)
                .map(in -> new Stored(in.getLong(), Scheduled.read(in)));
    }

    /** Returns a record that is known to wait. */
    Scheduled get(long id) {
        return find(id).orElseThrow().record();
    }

    /** Adds a record, also to its queue. */
    void add(long offset, Scheduled record) {
        move(offset, record);
        if (record.key() != null) {
            store.put(keyEntry(record.key(), record.id()), Table.NO_VALUE);
        }
        int partition = record.partition(heads.length);
        store.put(queueEntry(partition, record.place()), Table.NO_VALUE);
        if (record.place().compareTo(heads[partition]) < 0) {
            heads[partition] = record.place();
        }
        tally(record, 1);
    }

    /** Sets the offset of a record's newest copy. */
    void move(long offset, Scheduled record) {
        unpin(record.id());
        store.put(
                Table.RECORDS.key(record.id()),
                record.write(ByteBuffer.allocate(Long.BYTES + record.size()).putLong(offset))
                        .array());
    }

    void dequeue(Scheduled record) {
        store.delete(queueEntry(record.partition(heads.length), record.place()));
    }

    /** Removes a record that is in no queue. */
    void remove(Scheduled record) {
        unpin(record.id());
        store.delete(Table.RECORDS.key(record.id()));
        if (record.key() != null) {
            store.delete(keyEntry(record.key(), record.id()));
        }
        tally(record, -1);
    }

    private void tally(Scheduled record, int sign) {
        count += sign;
        refused += record.isRefused() ? sign : 0;
        bytes += (long) sign * record.size();
    }

    /** Returns the first ids in a range. */
    List<Long> ids(long from, long to) {
        return Table.RECORDS.ids(store, from, to, PAGE);
    }

    /** Passes on the ids of a key's records in their order. The action may remove them. */
    void forEachOf(byte[] key, long fromId, Consumer<Long> action) {
        List<Long> ids;
        long from = fromId;
        do {
            ids = Table.ids(store.keys(keyEntry(key, from), keyEntry(key, Long.MAX_VALUE), PAGE));
            ids.forEach(action);
            from = ids.isEmpty() ? from : ids.getLast() + 1;
        } while (ids.size() == PAGE);
    }

    /** A time before which no record of a partition's queue is due; the first one may be due later. */
    long notDueBeforeMs(int partition) {
        return heads[partition].timeMs();
    }

    /** Returns the first places of a partition's queue that are due. */
    List<DeliveryPosition> due(int partition, long nowMs, int limit) {
        if (notDueBeforeMs(partition) > nowMs) {
            return List.of();
        }
        List<DeliveryPosition> due = queue(partition, DeliveryPosition.FIRST, nowMs, limit);
        List<DeliveryPosition> first =
                due.isEmpty() ? queue(partition, DeliveryPosition.FIRST, Long.MAX_VALUE, 1) : due;
        heads[partition] = first.isEmpty() ? DeliveryPosition.LAST : first.getFirst();
        return due;
    }

    /** Returns the first places of a partition's queue behind a place, up to and including a time. */
    List<DeliveryPosition> queue(int partition, DeliveryPosition after, long untilMs, int limit) {
        if (heads[partition].equals(DeliveryPosition.LAST) || after.id() == Long.MAX_VALUE) {
            return List.of();
        }
        DeliveryPosition from = after.compareTo(heads[partition]) < 0
                ? heads[partition]
                : new DeliveryPosition(after.timeMs(), Math.max(0, after.id() + 1));
        if (from.timeMs() > untilMs) {
            return List.of();
        }
        DeliveryPosition to = new DeliveryPosition(untilMs, Long.MAX_VALUE);
        return store.keys(queueEntry(partition, from), queueEntry(partition, to), limit).stream()
                .map(key -> ByteBuffer.wrap(key).position(1 + Integer.BYTES))
                .map(in -> new DeliveryPosition(in.getLong() ^ Long.MIN_VALUE, in.getLong()))
                .toList();
    }

    private static byte[] queueEntry(int partition, DeliveryPosition place) {
        return Table.QUEUES
                .begin(Integer.BYTES + 2 * Long.BYTES)
                .putInt(partition)
                .putLong(place.timeMs() ^ Long.MIN_VALUE)
                .putLong(place.id())
                .array();
    }

    @SuppressWarnings("ByteBufferBackingArray") // The array starts where the buffer starts.
    private static byte[] keyEntry(byte[] key, long id) {
        ByteBuffer out = Table.KEYS.begin(Fields.size(key) + Long.BYTES);
        Fields.put(out, key);
        return out.putLong(id).array();
    }
}
