package io.barnabas.net.broker.offsets;

import io.barnabas.metadata.GroupLog;
import io.barnabas.metadata.rules.group.GroupRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** A group log of one partition with the offsets of one group, which counts its scans and can fail. */
final class MemoryGroupLog implements GroupLog {

    private final Map<Key, Entry> newest = new HashMap<>();
    private final List<Entry> untaken = new ArrayList<>();
    private volatile End end = End.EMPTY;
    private Runnable onChange;
    private long tailBytes;

    volatile int scans;
    volatile boolean failsOnce;

    private record Stored(long offset, long timeMs, Key key, Optional<GroupRecord> value) implements Entry {

        @Override
        public int partition() {
            return 0;
        }

        @Override
        public int sizeInBytes() {
            return 200;
        }
    }

    /** Commits an offset for a partition of a topic; the offset is the time of the commit too. */
    synchronized void commit(int partition, long offset) {
        GroupRecord value = new GroupRecord.CommittedOffset(
                "g", new UUID(1, 2), "t", partition, offset, 3, "", offset, Optional.empty());
        Entry entry = new Stored(end.offset(), offset, new Key(Kind.OFFSET, "g", "t", partition), Optional.of(value));
        newest.put(entry.key(), entry);
        end = new End(entry.offset() + 1, entry.offset() + 1, offset, entry.offset());
        if (onChange != null) {
            if ((long) untaken.size() * entry.sizeInBytes() < tailBytes) {
                untaken.add(entry);
            }
            onChange.run();
        }
    }

    synchronized void skip(long offsets) {
        end = new End(end.offset() + offsets, end.offset() + offsets, end.maxTimeMs(), end.maxTimeOffset());
    }

    synchronized boolean isFollowed() {
        return onChange != null;
    }

    @Override
    public boolean isComplete() {
        return true;
    }

    @Override
    public End end(int partition) {
        return end;
    }

    @Override
    public synchronized List<End> scan(IntPredicate partitions, Consumer<Entry> reader) {
        scans++;
        if (failsOnce) {
            failsOnce = false;
            throw new UncheckedIOException(new IOException("the store is being replaced"));
        }
        newest.values().forEach(reader);
        return List.of(end);
    }

    @Override
    public synchronized Tail follow(long maxBytes, Runnable listener) {
        tailBytes = maxBytes;
        onChange = listener;
        return new Tail() {
            @Override
            public List<Entry> take() {
                synchronized (MemoryGroupLog.this) {
                    List<Entry> taken = List.copyOf(untaken);
                    untaken.clear();
                    return taken;
                }
            }

            @Override
            public void close() {
                synchronized (MemoryGroupLog.this) {
                    if (listener.equals(onChange)) {
                        onChange = null;
                    }
                }
            }
        };
    }
}
