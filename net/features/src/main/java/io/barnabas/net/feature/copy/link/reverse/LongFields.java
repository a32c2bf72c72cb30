package io.barnabas.net.feature.copy.link.reverse;

import io.barnabas.log.rules.Pieces;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.broker.recordio.StoredRecord;
import io.barnabas.net.feature.copy.link.reverse.rules.LogRecord;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Shortens long keys and values, so that a reverse compares records of any size in little memory. A shortened field consists of
 * its first {@link #MAX_BYTES}, the SHA-256 of the rest, and its length. It is longer than any whole field, and so equals none.
 */
final class LongFields {

    /** The longest key or value that is held whole. */
    static final int MAX_BYTES = 512 << 10;

    private LongFields() {}

    /**
     * Reads the current record of a stream.
     *
     * @param maxHeaderBytes the memory for its headers, which are held whole
     */
    static LogRecord read(RecordStream record, int maxHeaderBytes) throws UnreadableRecordsException {
        Field key = new Field();
        int keyLength = record.key(key);
        Field value = new Field();
        int valueLength = record.value(value);
        int count = record.headers();
        long headerBytes = (long) record.length() - Math.max(0, keyLength) - Math.max(0, valueLength);
        if (headerBytes + (long) count * StoredRecord.HEADER_BYTES > maxHeaderBytes) {
            throw UnreadableRecordsException.overLimit("the headers of the record at offset " + record.offset()
                    + " need more than the " + maxHeaderBytes + " bytes of memory that this node allows; raise -Xmx");
        }
        List<Header> headers = new ArrayList<>();
        while (headers.size() < count) {
            ByteArrayOutputStream name = new ByteArrayOutputStream();
            record.headerKey(name::write);
            ByteArrayOutputStream content = new ByteArrayOutputStream();
            boolean isNull = record.headerValue(content::write) < 0;
            headers.add(new RecordHeader(Utils.utf8(name.toByteArray()), isNull ? null : content.toByteArray()));
        }
        return new LogRecord(
                record.offset(), record.timestamp(), key.held(keyLength), value.held(valueLength), headers);
    }

    static boolean isShortened(LogRecord record) {
        return length(record.key()) > MAX_BYTES || length(record.value()) > MAX_BYTES;
    }

    /** Returns the length that a key or value has in the log; -1 for null. */
    static int length(@Nullable ByteBuffer field) {
        if (field == null) {
            return -1;
        }
        return field.remaining() > MAX_BYTES ? field.getInt(field.limit() - Integer.BYTES) : field.remaining();
    }

    private static final class Field implements Pieces {
        private final ByteArrayOutputStream head = new ByteArrayOutputStream();
        private @Nullable MessageDigest rest;

        @Override
        public void take(byte[] bytes, int offset, int length) {
            int kept = Math.min(length, MAX_BYTES - head.size());
            head.write(bytes, offset, kept);
            if (kept < length) {
                rest = rest == null ? sha256() : rest;
                rest.update(bytes, offset + kept, length - kept);
            }
        }

        @Nullable
        ByteBuffer held(int length) {
            if (rest != null) {
                head.writeBytes(rest.digest());
                head.writeBytes(
                        ByteBuffer.allocate(Integer.BYTES).putInt(length).array());
            }
            return length < 0 ? null : ByteBuffer.wrap(head.toByteArray());
        }

        private static MessageDigest sha256() {
            try {
                return MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
