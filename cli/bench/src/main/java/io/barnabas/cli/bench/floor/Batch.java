package io.barnabas.cli.bench.floor;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A record batch in Kafka's format, version 2.
 *
 * @param bytes the batch, from position 0 to the limit
 */
record Batch(int partition, ByteBuffer bytes) {

    private static final int CRC_AT = 17;
    private static final int CHECKED_FROM = 21;
    private static final int RECORD_COUNT_AT = 57;

    boolean hasValidCrc() {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(CHECKED_FROM, bytes.limit() - CHECKED_FROM));
        return (int) crc.getValue() == bytes.getInt(CRC_AT);
    }

    void setBaseOffset(long offset) {
        bytes.putLong(0, offset);
    }

    /** Returns the offset after the last record. */
    long endOffset() {
        return bytes.getLong(0) + bytes.getInt(RECORD_COUNT_AT);
    }

    Batch copy() {
        return new Batch(partition, ByteBuffer.allocate(bytes.limit()).put(0, bytes, 0, bytes.limit()));
    }
}
