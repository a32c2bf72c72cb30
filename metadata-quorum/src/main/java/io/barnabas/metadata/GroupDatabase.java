package io.barnabas.metadata;

import io.barnabas.tasks.DatabaseOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.Checkpoint;
import org.rocksdb.ChecksumType;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.StringAppendOperator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The RocksDB database beneath a {@link GroupStore}, from its creation to its close. Positions may wait in {@link BufferedRows}.
 * Every read sees them, and they are written before any later change, snapshot or checkpoint.
 */
final class GroupDatabase implements AutoCloseable {

    private static final long CACHE_BYTES = 16 << 20;
    private static final long WRITE_BUFFER_BYTES = 8 << 20;
    private static final double BLOOM_BITS = 10;
    private static final int OPEN_FILES = 256;

    static {
        RocksDB.loadLibrary();
    }

    private final Cache cache = new LRUCache(CACHE_BYTES);
    private final BloomFilter bloom = new BloomFilter(BLOOM_BITS);
    private final StringAppendOperator append = new StringAppendOperator("");
    private final ColumnFamilyOptions familyOptions = new ColumnFamilyOptions()
            .setMergeOperator(append)
            // A newer RocksDB would write a newer format, which the release before cannot read.
            .setTableFormatConfig(new BlockBasedTableConfig()
                    .setFormatVersion(7)
                    .setSeparateKeyValueInDataBlock(false)
                    .setChecksumType(ChecksumType.kXXH3)
                    .setBlockCache(cache)
                    .setFilterPolicy(bloom)
                    // The index and the filter of a large table exceed a shard of the cache, so each read would load
                    // them again.
                    // They take about two bytes for each offset.
                    .setCacheIndexAndFilterBlocks(false))
            .setWriteBufferSize(WRITE_BUFFER_BYTES)
            .setCompressionType(CompressionType.LZ4_COMPRESSION);
    private final DBOptions options = DatabaseOptions.bounded(new DBOptions())
            .setCreateMissingColumnFamilies(true)
            .setMaxOpenFiles(OPEN_FILES)
            .setMaxBackgroundJobs(2);
    private final WriteOptions withoutLog = new WriteOptions().setDisableWAL(true);
    private final List<ColumnFamilyHandle> families = new ArrayList<>();
    private final RocksDB db;
    private final BufferedRows bufferedOffsets;
    private final BufferedRows bufferedProgress;

    private GroupDatabase(Path directory, boolean isNew) throws RocksDBException {
        options.setCreateIfMissing(isNew);
        try {
            db = RocksDB.open(
                    options,
                    directory.toString(),
                    List.of(
                            family("default"),
                            family("membership"),
                            family("offsets"),
                            family("transactions"),
                            family("pending-offsets"),
                            family("progress")),
                    families);
        } catch (RocksDBException e) {
            closeOptions();
            throw e;
        }
        bufferedOffsets = new BufferedRows(db, withoutLog, offsets());
        bufferedProgress = new BufferedRows(db, withoutLog, progress());
    }

    /** Creates a database in a directory, which is emptied first, with the content of a checkpoint if there is one. */
    static GroupDatabase create(Path directory, Optional<Path> checkpoint) throws IOException, RocksDBException {
        FileUtils.deleteFully(directory);
        Files.createDirectories(directory);
        if (checkpoint.isPresent()) {
            try (Stream<Path> files = Files.list(checkpoint.get())) {
                for (Path file : files.toList()) {
                    adopt(file, directory.resolve(file.getFileName()));
                }
            }
            // RocksDB does not tell a missing file from other failures.
            String manifest = Files.readString(directory.resolve("CURRENT")).strip();
            if (!Files.exists(directory.resolve(manifest))) {
                throw new NoSuchFileException(directory.resolve(manifest).toString());
            }
        }
        return new GroupDatabase(directory, checkpoint.isEmpty());
    }

    /**
     * Links a table file, which RocksDB never changes once it is written, and copies a small file, which must not be
     * shared.
     */
    private static void adopt(Path file, Path own) throws IOException {
        String name = file.getFileName().toString();
        if (name.endsWith(MD5FileUtil.MD5_SUFFIX) || name.endsWith(GroupFiles.TABLE_SUFFIX) && isLinked(file, own)) {
            return;
        }
        Files.copy(file, own);
    }

    /**
     * Links a file; returns false where that is impossible: not every volume has hard links, and not every user may
     * link the files of another.
     */
    private static boolean isLinked(Path file, Path own) {
        try {
            Files.createLink(own, file);
            return true;
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    private ColumnFamilyDescriptor family(String name) {
        return new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.UTF_8), familyOptions);
    }

    /** The rows of the {@link GroupLogWriter}. */
    ColumnFamilyHandle log() {
        return families.getFirst();
    }

    ColumnFamilyHandle membership() {
        return families.get(1);
    }

    ColumnFamilyHandle offsets() {
        return families.get(2);
    }

    ColumnFamilyHandle transactions() {
        return families.get(3);
    }

    /** Offsets committed in open transactions; they take effect when the transaction commits. */
    ColumnFamilyHandle pendingOffsets() {
        return families.get(4);
    }

    /** The delivery progress of share groups. */
    ColumnFamilyHandle progress() {
        return families.get(5);
    }

    void write(WriteBatch batch) throws RocksDBException {
        if (batch.count() > 0) {
            flush();
            db.write(withoutLog, batch);
        }
    }

    /** Writes the positions of a command that changes nothing else. */
    void buffer(List<BufferedRows.Row> offsets, List<BufferedRows.Row> progress) throws RocksDBException {
        bufferedOffsets.putAll(offsets);
        bufferedProgress.putAll(progress);
    }

    private void flush() throws RocksDBException {
        bufferedOffsets.flush();
        bufferedProgress.flush();
    }

    @SuppressWarnings("ReferenceEquality") // Each family has one handle, whose equals calls RocksDB.
    private @Nullable BufferedRows bufferOf(ColumnFamilyHandle family) {
        if (family == offsets()) {
            return bufferedOffsets;
        }
        return family == progress() ? bufferedProgress : null;
    }

    byte @Nullable [] get(ColumnFamilyHandle family, byte[] key) throws RocksDBException {
        BufferedRows buffer = bufferOf(family);
        byte[] buffered = buffer == null ? null : buffer.get(key);
        return buffered == null ? db.get(family, key) : buffered;
    }

    /** Opens a range of the entries below a key. */
    Range range(ColumnFamilyHandle family, byte[] to) throws RocksDBException {
        BufferedRows buffer = bufferOf(family);
        if (buffer != null) {
            buffer.flush();
        }
        return new Range(family, to, new ReadOptions());
    }

    /** Opens a range of a snapshot, for a long scan that does not displace the cached blocks. */
    Range range(ColumnFamilyHandle family, byte[] to, Snapshot snapshot) {
        return new Range(family, to, new ReadOptions().setSnapshot(snapshot).setFillCache(false));
    }

    /** Returns the present content, which has to be {@link #release released}. */
    Snapshot snapshot() throws RocksDBException {
        flush();
        return db.getSnapshot();
    }

    void release(Snapshot snapshot) {
        db.releaseSnapshot(snapshot);
    }

    /** An iterator with the RocksDB objects that must stay open as long as it does. */
    final class Range implements AutoCloseable {

        private final Slice end;
        private final ReadOptions reading;
        private final RocksIterator entries;

        private Range(ColumnFamilyHandle family, byte[] to, ReadOptions options) {
            end = new Slice(to);
            reading = options.setIterateUpperBound(end);
            entries = db.newIterator(family, reading);
        }

        RocksIterator entries() {
            return entries;
        }

        @Override
        public void close() {
            entries.close();
            reading.close();
            end.close();
        }
    }

    /** Makes a checkpoint: RocksDB writes its memory to a table first, then links the tables and copies the small files. */
    void checkpoint(Path target) throws IOException, RocksDBException {
        flush();
        try (Checkpoint checkpoint = Checkpoint.create(db)) {
            checkpoint.createCheckpoint(target.toString());
        }
        // RocksDB syncs its tables as it writes them, but does not promise to sync the files that it copies. Only those
        // are synced here, since this node applies nothing during a sync.
        try (Stream<Path> files = Files.list(target)) {
            for (Path file : files.toList()) {
                if ((int) Files.getAttribute(file, "unix:nlink") == 1) {
                    DurableFiles.force(file);
                }
            }
        }
        DurableFiles.force(target);
    }

    @Override
    public void close() {
        families.forEach(ColumnFamilyHandle::close);
        db.close();
        closeOptions();
    }

    private void closeOptions() {
        withoutLog.close();
        options.close();
        familyOptions.close();
        append.close();
        bloom.close();
        cache.close();
    }
}
