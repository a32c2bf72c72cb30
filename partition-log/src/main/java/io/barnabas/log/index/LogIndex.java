package io.barnabas.log.index;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The index of all partitions of a data directory: sparse entries in one RocksDB database, from offset and from timestamp to
 * a position in a segment file. All entries can be read from the segments again, so a damaged index is deleted, even while
 * it is in use: a new {@link IndexSink#generation} begins, empty, and the logs fill it in the background. Close the logs
 * first.
 */
public final class LogIndex implements Closeable {

    private static final Logger LOG = LoggerFactory.getLogger(LogIndex.class);

    /** The least time between two deletions: a disk that fails for good must not be kept busy with them. */
    private static final long WIPE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Path directory;
    private final IndexResources resources;
    private final IndexWriter writer;
    private final AtomicLong generation = new AtomicLong();
    private final AtomicBoolean wiping = new AtomicBoolean();
    private volatile IndexStore store;
    private volatile boolean closed;
    private volatile long lastWipeNanos = System.nanoTime() - WIPE_INTERVAL_NANOS;

    private LogIndex(Path directory, IndexResources resources, IndexStore store) {
        this.directory = directory;
        this.resources = resources;
        this.store = store;
        this.writer = new IndexWriter(() -> this.store, generation::get, this::writeFailed);
    }

    /**
     * Opens the index in a directory of its own, which is created when it is missing and emptied when it is damaged.
     *
     * @param resources shared with other indexes, and closed by the caller after them
     * @throws IOException when the index cannot be opened now: another process has it open, or the disk is full
     */
    public static LogIndex open(Path directory, IndexResources resources) throws IOException {
        Files.createDirectories(directory);
        try {
            return new LogIndex(directory, resources, new IndexStore(directory, resources));
        } catch (RocksDBException e) {
            if (!DatabaseFiles.areDamaged(directory, e)) {
                throw new IOException("index " + directory + " cannot be opened: " + e.getMessage(), e);
            }
            LOG.warn("index {} is damaged and will be rebuilt: {}", directory, e.getMessage());
        }
        IndexStore.wipe(directory);
        try {
            return new LogIndex(directory, resources, new IndexStore(directory, resources));
        } catch (RocksDBException e) {
            throw new IOException("index " + directory + " cannot be opened: " + e.getMessage(), e);
        }
    }

    /** The index as the log of one partition sees it. */
    public IndexSink partition(UUID partitionId) {
        return new Partition(partitionId);
    }

    /**
     * The number of entries that were not stored, because they came faster than they could be written or the disk failed.
     */
    public long dropped() {
        return writer.dropped();
    }

    /** Stores all queued entries and makes them durable. */
    public void flush() throws IOException {
        writer.runInOrder(() -> store.flush());
    }

    @Override
    public void close() throws IOException {
        try {
            writer.close();
        } finally {
            synchronized (this) {
                closed = true;
                store.close();
            }
        }
    }

    /** Handles a failed write, on the writer's thread. On a full disk RocksDB goes on by itself when there is room again. */
    private void writeFailed(RocksDBException e) {
        generation.incrementAndGet();
        Status status = e.getStatus();
        if (status == null || status.getSubCode() != Status.SubCode.NoSpace) {
            damaged(e);
        } else {
            LOG.warn(
                    "index {} cannot be written because its disk is full; lookups will scan more of the segments",
                    directory);
        }
    }

    private void readFailed(RocksDBException e) {
        damaged(e);
    }

    /** Begins a new store. Lookups find nothing until the writer's thread, which alone changes the store, has created it. */
    private void damaged(RocksDBException e) {
        if (System.nanoTime() - lastWipeNanos < WIPE_INTERVAL_NANOS || !wiping.compareAndSet(false, true)) {
            return;
        }
        LOG.warn(
                "index {} is damaged; it is deleted and rebuilt from the segments, and lookups scan the"
                        + " segments until then: {}",
                directory,
                e.getMessage());
        Thread.ofPlatform().name("log-index-wipe").daemon().start(this::beginAnew);
    }

    private void beginAnew() {
        while (!writer.isClosing()) {
            try {
                writer.runInOrder(this::replaceStore);
                break;
            } catch (IOException e) {
                LOG.error("index {} cannot be recreated, so lookups scan the segments: {}", directory, e.getMessage());
                LockSupport.parkNanos(this, WIPE_INTERVAL_NANOS);
            }
        }
        lastWipeNanos = System.nanoTime();
        wiping.set(false);
    }

    private synchronized void replaceStore() throws RocksDBException {
        if (closed) {
            return;
        }
        generation.incrementAndGet();
        store.close();
        try {
            IndexStore.wipe(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        store = new IndexStore(directory, resources);
    }

    private final class Partition implements IndexSink {

        private final UUID partitionId;

        Partition(UUID partitionId) {
            this.partitionId = partitionId;
        }

        @Override
        public boolean add(IndexEntry entry) {
            return writer.offer(partitionId, entry);
        }

        @Override
        public void restore(IndexEntry entry) {
            writer.put(partitionId, entry);
        }

        @Override
        public Optional<IndexEntry> floor(long offset) {
            return offset < 0 ? Optional.empty() : lookup(() -> store.floor(partitionId, offset));
        }

        @Override
        public Optional<IndexEntry> beforeTime(long segmentBase, long timestampMs) {
            return timestampMs == Long.MIN_VALUE
                    ? Optional.empty()
                    : lookup(() -> store.floorTime(partitionId, segmentBase, timestampMs - 1));
        }

        @Override
        public Optional<SegmentMark> markOf(long segmentBase) {
            return lookup(() -> store.markOf(partitionId, segmentBase));
        }

        private <T> Optional<T> lookup(Lookup<T> lookup) {
            try {
                return lookup.run();
            } catch (RocksDBException e) {
                readFailed(e);
                return Optional.empty();
            }
        }

        @Override
        public boolean restoredLater() {
            return true;
        }

        @Override
        public long generation() {
            return generation.get();
        }

        @Override
        public void mark(SegmentMark mark, long ofGeneration) {
            writer.offer(partitionId, mark, ofGeneration);
        }

        @Override
        public void truncate(long offset) {
            inOrder(() -> store.truncate(partitionId, offset));
        }

        @Override
        public void trim(long offset) {
            writer.enqueue(() -> store.removeSegments(partitionId, 0, offset, false));
        }

        @Override
        public void removeSegments(long fromOffset, long toOffset) {
            inOrder(() -> store.removeSegments(partitionId, fromOffset, toOffset, true));
        }

        @Override
        public void clear() {
            inOrder(() -> store.clear(partitionId));
        }

        private void inOrder(IndexWriter.Change change) {
            try {
                writer.runInOrder(change);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @FunctionalInterface
    private interface Lookup<T> {
        Optional<T> run() throws RocksDBException;
    }
}
