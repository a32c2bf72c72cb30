package io.barnabas.net.feature.delay;

import io.barnabas.log.MemoryShare;
import io.barnabas.net.feature.delay.rules.HeapStore;
import io.barnabas.net.feature.delay.rules.SortedStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A store that is in the heap while it is small, and moves to a {@link RocksStore} for good when it is not. With short delays few
 * records wait however long the log is, and RocksDB would take most of the time that a node needs to read that log.
 */
final class SpillingStore implements SortedStore, AutoCloseable {

    /** Deliveries pause during the move, so a large heap must not make it long. */
    private static final long MAX_HEAP_BYTES = 16 << 20;

    private final Path directory;
    private final RocksStore.Memory memory;
    private final MemoryShare share;
    private final HeapStore heap = new HeapStore();
    private @Nullable RocksStore disk;
    private long taken;

    /** @param share the heap that all stores of the node may use together */
    SpillingStore(Path directory, RocksStore.Memory memory, MemoryShare share) {
        this.directory = directory;
        this.memory = memory;
        this.share = share;
    }

    private SortedStore current() {
        return disk == null ? heap : disk;
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        return current().get(key);
    }

    @Override
    public List<byte[]> keys(byte[] from, byte[] to, int limit) {
        return current().keys(from, to, limit);
    }

    @Override
    public void put(byte[] key, byte[] value) {
        current().put(key, value);
        account();
    }

    @Override
    public void delete(byte[] key) {
        current().delete(key);
        account();
    }

    @Override
    public void deleteRange(byte[] from, byte[] to) {
        current().deleteRange(from, to);
        account();
    }

    private void account() {
        if (heap.bytes() > taken && (heap.bytes() > MAX_HEAP_BYTES || !share.tryTake(heap.bytes() - taken))) {
            spill();
        }
        if (heap.bytes() < taken) {
            share.give(taken - heap.bytes());
        }
        taken = heap.bytes();
    }

    private void spill() {
        try {
            disk = new RocksStore(directory, memory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        heap.moveTo(disk);
    }

    /** See {@link RocksStore#flush}. */
    void flush() {
        if (disk != null) {
            disk.flush();
        }
    }

    @Override
    public void close() {
        share.give(taken);
        taken = 0;
        if (disk != null) {
            disk.close();
        }
    }
}
