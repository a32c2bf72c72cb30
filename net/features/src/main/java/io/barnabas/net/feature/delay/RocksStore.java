package io.barnabas.net.feature.delay;

import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.delay.rules.SortedStore;
import io.barnabas.tasks.DatabaseOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A temporary RocksDB database. It has no write-ahead log, begins empty, and is deleted when it is closed. */
final class RocksStore implements SortedStore, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RocksStore.class);
    private static final long CACHE_BYTES = 96L << 20;
    private static final long ALL_BUFFERS_BYTES = 64L << 20;
    private static final long BUFFER_BYTES = 16L << 20;
    private static final int MAX_OPEN_FILES = 32;
    private static final int FILTER_BITS_PER_KEY = 10;
    private static final int MAX_UNWRITTEN_BYTES = 64 << 10;

    /** The memory, outside the heap, that all stores of a node share. It must be closed after them. */
    static final class Memory implements AutoCloseable {

        static {
            RocksDB.loadLibrary();
        }

        private final LRUCache cache = new LRUCache(CACHE_BYTES);
        private final WriteBufferManager buffers = new WriteBufferManager(ALL_BUFFERS_BYTES, cache);
        private final BloomFilter filter = new BloomFilter(FILTER_BITS_PER_KEY);

        @Override
        public void close() {
            filter.close();
            buffers.close();
            cache.close();
        }
    }

    private final Path directory;
    private final Options options;
    private final WriteOptions writes;
    private final RocksDB db;

    /** The changes since the last read. One write of many costs less than many of one. */
    private final WriteBatch unwritten;

    private int unwrittenBytes;

    RocksStore(Path directory, Memory memory) throws IOException {
        Utils.delete(directory.toFile());
        Files.createDirectories(directory);
        this.directory = directory;
        this.options = DatabaseOptions.bounded(new Options())
                .setCreateIfMissing(true)
                .setWriteBufferManager(memory.buffers)
                .setWriteBufferSize(BUFFER_BYTES)
                .setMaxWriteBufferNumber(3)
                .setMaxOpenFiles(MAX_OPEN_FILES)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setAvoidFlushDuringShutdown(true)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(memory.cache)
                        .setFilterPolicy(memory.filter)
                        // The filter of a large table exceeds a shard of the cache, so each read would load it again.
                        // The limit of open files bounds the memory for filters and indexes.
                        .setCacheIndexAndFilterBlocks(false));
        try {
            this.db = RocksDB.open(options, directory.toString());
        } catch (RocksDBException e) {
            options.close();
            throw failure(e).getCause();
        }
        this.writes = new WriteOptions().setDisableWAL(true);
        this.unwritten = new WriteBatch();
    }

    private void added(int bytes) throws RocksDBException {
        unwrittenBytes += bytes;
        if (unwrittenBytes >= MAX_UNWRITTEN_BYTES) {
            write();
        }
    }

    private void write() throws RocksDBException {
        if (unwrittenBytes > 0) {
            db.write(writes, unwritten);
            unwritten.clear();
            unwrittenBytes = 0;
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) {
        try {
            write();
            return db.get(key);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void put(byte[] key, byte[] value) {
        try {
            unwritten.put(key, value);
            added(key.length + value.length);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void delete(byte[] key) {
        try {
            unwritten.delete(key);
            added(key.length);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public void deleteRange(byte[] from, byte[] to) {
        try {
            unwritten.deleteRange(from, to);
            added(from.length + to.length);
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    @Override
    public List<byte[]> keys(byte[] from, byte[] to, int limit) {
        List<byte[]> keys = new ArrayList<>();
        try (Slice bound = new Slice(to);
                ReadOptions reads = new ReadOptions().setIterateUpperBound(bound);
                RocksIterator cursor = cursor(reads)) {
            for (cursor.seek(from); cursor.isValid() && keys.size() < limit; ) {
                keys.add(cursor.key());
                if (keys.size() < limit) {
                    cursor.next();
                }
            }
            cursor.status();
            return keys;
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    /** Frees this store's part of the shared write buffers. RocksDB does that only for a store that is being written. */
    void flush() {
        try (FlushOptions flush = new FlushOptions()) {
            write();
            db.flush(flush.setWaitForFlush(false));
        } catch (RocksDBException e) {
            throw failure(e);
        }
    }

    private RocksIterator cursor(ReadOptions reads) throws RocksDBException {
        write();
        return db.newIterator(reads);
    }

    private UncheckedIOException failure(RocksDBException e) {
        return new UncheckedIOException(
                new IOException("the index in " + directory + " has failed: " + e.getMessage(), e));
    }

    @Override
    public void close() {
        db.close();
        unwritten.close();
        writes.close();
        options.close();
        try {
            Utils.delete(directory.toFile());
        } catch (IOException e) {
            LOG.warn("{} cannot be deleted: {}", directory, Causes.message(e));
        }
    }
}
