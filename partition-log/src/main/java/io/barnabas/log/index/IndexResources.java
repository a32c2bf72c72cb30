package io.barnabas.log.index;

import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.WriteBufferManager;

/**
 * The memory that all indexes of a node share, however many partitions and data directories there are: one cache of blocks,
 * which includes the write buffers. Must be closed after the indexes.
 */
public final class IndexResources implements AutoCloseable {

    static {
        RocksDB.loadLibrary();
    }

    private final LRUCache cache;
    private final WriteBufferManager buffers;
    private final long writeBufferBytes;

    public IndexResources(IndexConfig config) {
        this.cache = new LRUCache(config.cacheBytes());
        this.buffers = new WriteBufferManager(config.writeBufferBytes(), cache);
        this.writeBufferBytes = config.writeBufferBytes();
    }

    LRUCache cache() {
        return cache;
    }

    WriteBufferManager buffers() {
        return buffers;
    }

    /** The size of the write buffer of one column family of one index. */
    long familyBufferBytes() {
        return Math.max(64 << 10, writeBufferBytes / 4);
    }

    @Override
    public void close() {
        buffers.close();
        cache.close();
    }
}
