package io.barnabas.metadata;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * The newest rows of one column family, before RocksDB gets them. A row that is replaced meanwhile is never written, and that
 * is most of the offsets of a busy group. A crash loses nothing, since the Raft log has all rows since the last checkpoint.
 */
final class BufferedRows {

    /** Small enough that a flush holds up the state machine for a few milliseconds only. */
    static final long MAX_BYTES = 512 << 10;

    /** The heap that a row takes beside its key and value. */
    private static final int ROW_BYTES = 128;

    private final RocksDB db;
    private final WriteOptions options;
    private final ColumnFamilyHandle family;
    private final Map<ByteBuffer, byte[]> rows = new HashMap<>();
    private long bytes;

    @SuppressWarnings("ArrayRecordComponent") // Rows are never compared.
    record Row(byte[] key, byte[] value) {}

    BufferedRows(RocksDB db, WriteOptions options, ColumnFamilyHandle family) {
        this.db = db;
        this.options = options;
        this.family = family;
    }

    /** Adds the rows of one command. A flush writes all of them or none. */
    synchronized void putAll(List<Row> added) throws RocksDBException {
        for (Row row : added) {
            byte[] replaced = rows.put(ByteBuffer.wrap(row.key()), row.value());
            bytes += row.value().length + (replaced == null ? ROW_BYTES + row.key().length : -replaced.length);
        }
        if (bytes > MAX_BYTES) {
            flush();
        }
    }

    synchronized byte @Nullable [] get(byte[] key) {
        return rows.get(ByteBuffer.wrap(key));
    }

    /** Writes the rows to RocksDB. */
    @SuppressWarnings("ByteBufferBackingArray") // Each key wraps a whole array.
    synchronized void flush() throws RocksDBException {
        if (rows.isEmpty()) {
            return;
        }
        try (WriteBatch batch = new WriteBatch()) {
            for (Map.Entry<ByteBuffer, byte[]> row : rows.entrySet()) {
                batch.put(family, row.getKey().array(), row.getValue());
            }
            db.write(options, batch);
        }
        rows.clear();
        bytes = 0;
    }
}
