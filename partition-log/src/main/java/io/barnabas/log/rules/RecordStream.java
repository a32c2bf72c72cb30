package io.barnabas.log.rules;

import io.barnabas.log.rules.codec.CodecMemory;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteBufferInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the records of one batch one after the other, and checks their format as Kafka does. Compressed records are
 * decompressed in small chunks; keys and values are passed on piece by piece or skipped, and never held whole.
 *
 * <pre>
 *   next()  ->  [key()  ->  [value()  ->  [headers()  ->  headerKey()  ->  headerValue() ...]]]  ->  next() ...
 *          \->  [rest()]
 * </pre>
 *
 * <p>Fields that the caller does not read are skipped, and checked all the same. The end of the records is checked by the
 * call of {@link #next} that returns false.
 *
 * <p>A codec that cannot be loaded is a fault of the host. It causes an {@link IllegalStateException}, so that no caller takes
 * the records for damaged.
 */
public final class RecordStream implements AutoCloseable {

    private static final int CHUNK = 16 << 10;

    private static final long SMALLEST_LIMIT = 1L << 30;

    /** Records rarely compress better than this. */
    private static final int USUAL_RATIO = 16;

    /** The part of a record that comes next. */
    private enum Part {
        KEY,
        VALUE,
        HEADERS,
        HEADER_KEY,
        HEADER_VALUE,
        NONE
    }

    private final BatchHeader header;
    private final int count;
    private final long limit;
    private final @Nullable Pieces copy;
    private final BufferSupplier buffers;
    /** Null when the window holds all records from the beginning. */
    private final @Nullable InputStream input;

    private final @Nullable ByteBuffer chunk;
    private byte[] window;
    private int at;
    private int end;
    /** The difference between a position in the window and the position among all bytes. */
    private long passed;

    private int index = -1;
    private int recordLength;
    private long recordEnd;
    private long timestampDelta;
    private int offsetDelta;
    private Part part = Part.NONE;
    private int keyLength;
    private int valueLength;
    private int headersLeft;

    @SuppressWarnings("ByteBufferBackingArray") // The array starts where the buffer starts.
    private RecordStream(ByteBuffer records, BatchHeader header, Limits limits, @Nullable Pieces copy)
            throws UnreadableRecordsException {
        CompressionType codec = codecOf(header);
        this.header = header;
        this.count = header.recordCount();
        this.limit = limits.decompressedBytes();
        this.copy = copy;
        this.buffers = limits.buffers();
        if (codec == CompressionType.NONE && records.hasArray()) {
            this.input = null;
            this.chunk = null;
            this.window = records.array();
            this.at = records.arrayOffset() + records.position();
            this.end = at + records.remaining();
            this.passed = -at;
        } else {
            this.input = open(records, codec);
            this.chunk = buffers.get(CHUNK);
            this.window = chunk.array();
        }
    }

    /**
     * The limits of a reader.
     *
     * @param decompressedBytes the most that the records may decompress to
     * @param buffers provide the memory, as much as {@link #memory} says
     */
    public record Limits(long decompressedBytes, BufferSupplier buffers) {

        /** For batches that a log has accepted, in a command or on a thread that reads one batch at a time. */
        public static final Limits NONE = new Limits(Long.MAX_VALUE, BufferSupplier.NO_CACHING);
    }

    /**
     * The most bytes that any batch may decompress to. As the records are never held, the limit is about time only: it keeps a
     * few kilobytes from occupying a processor for seconds. Constant values, as benchmarks send them, pass: a megabyte of
     * zstd may hold 400 of those.
     *
     * @param packedBytes size of the batch
     */
    public static long largestDecompressed(int packedBytes) {
        return Math.max(SMALLEST_LIMIT, (long) USUAL_RATIO * packedBytes);
    }

    /**
     * The most bytes of memory that reading a batch takes, 0 when it is not compressed.
     *
     * @throws UnreadableRecordsException when the frames of the compressed data show already that they cannot be read
     */
    public static long memory(ByteBuffer batch, BatchHeader header) throws UnreadableRecordsException {
        return header.isCompressed() ? CodecMemory.toDecompress(codecOf(header), recordsOf(batch)) : 0;
    }

    /**
     * Opens a stream that stands before the first record.
     *
     * @param batch from position to limit one batch whose header is {@code header}; neither moves
     */
    public static RecordStream open(ByteBuffer batch, BatchHeader header, Limits limits)
            throws UnreadableRecordsException {
        return open(batch, header, limits, null);
    }

    /**
     * Opens a stream that also copies the records.
     *
     * @param copy is given all records, decompressed, while they are read; null for no copy
     */
    static RecordStream open(ByteBuffer batch, BatchHeader header, Limits limits, @Nullable Pieces copy)
            throws UnreadableRecordsException {
        return new RecordStream(recordsOf(batch), header, limits, copy);
    }

    private static ByteBuffer recordsOf(ByteBuffer batch) {
        return batch.slice(batch.position() + BatchHeader.SIZE, batch.remaining() - BatchHeader.SIZE);
    }

    private static CompressionType codecOf(BatchHeader header) throws UnreadableRecordsException {
        int id = header.compressionId();
        if (id >= CompressionType.values().length) {
            throw UnreadableRecordsException.broken("the records are compressed with the unknown codec " + id);
        }
        return CompressionType.forId(id);
    }

    private InputStream open(ByteBuffer records, CompressionType codec) throws UnreadableRecordsException {
        if (codec == CompressionType.NONE) {
            return new ByteBufferInputStream(records);
        }
        // Some libraries allocate as much as the data announces: a wrong size is found here, before that.
        CodecMemory.toDecompress(codec, records);
        try {
            return Compression.of(codec).build().wrapForInput(records, BatchHeader.MAGIC, buffers);
        } catch (RuntimeException e) {
            if (e.getCause() instanceof LinkageError cause) {
                throw new IllegalStateException(
                        "the native library of " + codec + " cannot be loaded on this host; check that lib/native is"
                                + " complete, or that files in java.io.tmpdir can be written and executed: " + cause,
                        cause);
            }
            throw notDecompressed(e);
        }
    }

    /** Goes to the next record and skips the rest of this one; returns false when there is none. */
    public boolean next() throws UnreadableRecordsException {
        if (part != Part.NONE) {
            finish();
        }
        if (index + 1 >= count) {
            if (at < end || fill()) {
                throw broken("the batch has more than the " + count + " records that it declares");
            }
            if (input == null && copy != null) {
                copy.take(window, (int) -passed, (int) position());
            }
            return false;
        }
        index++;
        recordLength = readVarint();
        recordEnd = position() + recordLength;
        if (recordLength < 0 || input == null && recordEnd > passed + end) {
            throw broken("its length is " + recordLength + ", which does not fit into the batch");
        }
        readByte();
        timestampDelta = readVarlong();
        offsetDelta = readVarint();
        part = Part.KEY;
        return true;
    }

    /** The record's index in the batch, from 0; -1 before the first. */
    public int index() {
        return index;
    }

    /** The record's decompressed size in bytes. */
    public int length() {
        return recordLength;
    }

    /** The record's offset, relative to the batch's base offset. */
    public int offsetDelta() {
        return offsetDelta;
    }

    /** The record's offset. */
    public long offset() {
        return header.baseOffset() + offsetDelta;
    }

    /** The record's timestamp; that of the batch when a server set it ({@code LogAppendTime}). */
    public long timestamp() {
        return header.hasLogAppendTime() ? header.maxTimestamp() : header.baseTimestamp() + timestampDelta;
    }

    /**
     * Reads the record's key.
     *
     * @param pieces is given the key, null to skip it
     * @return the key's length, negative when there is none
     */
    public int key(@Nullable Pieces pieces) throws UnreadableRecordsException {
        goTo(Part.KEY);
        part = Part.VALUE;
        keyLength = field(pieces);
        return keyLength;
    }

    /** Whether the record has a key, which is skipped unless {@link #key} has read it. */
    public boolean hasKey() throws UnreadableRecordsException {
        return (part == Part.KEY ? key(null) : keyLength) >= 0;
    }

    /** Whether the record has a value, which is skipped unless it was read before. */
    public boolean hasValue() throws UnreadableRecordsException {
        if (part == Part.KEY || part == Part.VALUE) {
            value(null);
        }
        return valueLength >= 0;
    }

    /** Reads the record's value, with parameter and result as in {@link #key}. */
    public int value(@Nullable Pieces pieces) throws UnreadableRecordsException {
        goTo(Part.VALUE);
        part = Part.HEADERS;
        valueLength = field(pieces);
        return valueLength;
    }

    /** Returns the number of the record's headers. */
    public int headers() throws UnreadableRecordsException {
        goTo(Part.HEADERS);
        headersLeft = readVarint();
        if (headersLeft < 0 || headersLeft > recordEnd - position()) {
            throw broken("it cannot have " + headersLeft + " headers");
        }
        part = Part.HEADER_KEY;
        return headersLeft;
    }

    /** Reads the key of the next header. */
    public int headerKey(@Nullable Pieces pieces) throws UnreadableRecordsException {
        expect(Part.HEADER_KEY);
        part = Part.HEADER_VALUE;
        int length = field(pieces);
        if (length < 0) {
            throw broken("a header has no key");
        }
        return length;
    }

    /** Reads the value of the header whose key was read last. */
    public int headerValue(@Nullable Pieces pieces) throws UnreadableRecordsException {
        expect(Part.HEADER_VALUE);
        headersLeft--;
        part = Part.HEADER_KEY;
        return field(pieces);
    }

    /** The number of bytes after the record's offset delta. */
    long restLength() throws UnreadableRecordsException {
        expect(Part.KEY);
        long length = recordEnd - position();
        if (length < 0) {
            throw broken("it is shorter than its fields");
        }
        return length;
    }

    /** Returns a copy of the record's key, value and headers in Kafka's encoding. The caller limits the {@link #length}. */
    public byte[] fields() throws UnreadableRecordsException {
        byte[] fields = new byte[(int) restLength()];
        rest(ByteBuffer.wrap(fields)::put);
        return fields;
    }

    /** Passes on all bytes after the record's offset delta, unchecked. */
    void rest(@Nullable Pieces pieces) throws UnreadableRecordsException {
        pass(restLength(), pieces);
        part = Part.NONE;
    }

    private void expect(Part expected) {
        if (part != expected) {
            throw new IllegalStateException("asked for " + expected + " where " + part + " comes next");
        }
    }

    private void goTo(Part wanted) throws UnreadableRecordsException {
        while (part.compareTo(wanted) < 0) {
            part = part == Part.KEY ? Part.VALUE : Part.HEADERS;
            field(null);
        }
        expect(wanted);
    }

    private void finish() throws UnreadableRecordsException {
        if (part == Part.KEY && recordEnd <= passed + end) {
            finishInWindow((int) (recordEnd - passed));
            return;
        }
        if (part.compareTo(Part.HEADERS) <= 0) {
            headers();
        }
        if (part == Part.HEADER_VALUE) {
            headerValue(null);
        }
        while (headersLeft > 0) {
            headerKey(null);
            headerValue(null);
        }
        checkEnd();
    }

    /**
     * Does the same for a record that is in the window as a whole and of which no field was read: most are, and it is much
     * faster.
     */
    private void finishInWindow(int last) throws UnreadableRecordsException {
        skipField(last);
        skipField(last);
        int headers = readVarint();
        if (headers < 0 || headers > last - at) {
            throw broken("it cannot have " + headers + " headers");
        }
        for (int i = 0; i < headers; i++) {
            if (skipField(last) < 0) {
                throw broken("a header has no key");
            }
            skipField(last);
        }
        checkEnd();
    }

    private int skipField(int last) throws UnreadableRecordsException {
        int length = readVarint();
        if (length > last - at) {
            throw tooLong(length);
        }
        at += Math.max(0, length);
        return length;
    }

    private void checkEnd() throws UnreadableRecordsException {
        if (position() != recordEnd) {
            throw broken("its fields end " + (recordEnd - position()) + " bytes before its end");
        }
        part = Part.NONE;
    }

    private int field(@Nullable Pieces pieces) throws UnreadableRecordsException {
        int length = readVarint();
        if (length > 0) {
            if (length > recordEnd - position()) {
                throw tooLong(length);
            }
            if (pieces == null && length <= end - at) {
                at += length;
            } else {
                pass(length, pieces);
            }
        }
        return length;
    }

    private void pass(long length, @Nullable Pieces pieces) throws UnreadableRecordsException {
        long left = length;
        while (left > 0) {
            if (at == end && !fill()) {
                throw cutOff();
            }
            int size = (int) Math.min(left, end - at);
            if (pieces != null) {
                pieces.take(window, at, size);
            }
            at += size;
            left -= size;
        }
    }

    private long position() {
        return passed + at;
    }

    private byte readByte() throws UnreadableRecordsException {
        if (at == end && !fill()) {
            throw cutOff();
        }
        return window[at++];
    }

    private int readVarint() throws UnreadableRecordsException {
        if (end - at > 1) {
            int raw = window[at];
            if (raw >= 0) {
                at++;
                return raw >>> 1 ^ -(raw & 1);
            }
            int next = window[at + 1];
            if (next >= 0) {
                at += 2;
                raw = raw & 0x7F | next << 7;
                return raw >>> 1 ^ -(raw & 1);
            }
        }
        return readLongVarint();
    }

    private int readLongVarint() throws UnreadableRecordsException {
        int raw = 0;
        for (int shift = 0; shift < 35; shift += 7) {
            byte part7 = readByte();
            raw |= (part7 & 0x7F) << shift;
            if (part7 >= 0) {
                return raw >>> 1 ^ -(raw & 1);
            }
        }
        throw broken("it contains an unterminated varint");
    }

    @SuppressWarnings("IntLongMath") // A short value is decoded as an int.
    private long readVarlong() throws UnreadableRecordsException {
        if (at < end && window[at] >= 0) {
            int raw = window[at++];
            return raw >>> 1 ^ -(raw & 1);
        }
        long raw = 0;
        for (int shift = 0; shift < 70; shift += 7) {
            byte part7 = readByte();
            raw |= (part7 & 0x7FL) << shift;
            if (part7 >= 0) {
                return raw >>> 1 ^ -(raw & 1);
            }
        }
        throw broken("it contains an unterminated varint");
    }

    /** Reads the next chunk when the window is used up; returns false when there is none. */
    private boolean fill() throws UnreadableRecordsException {
        if (input == null) {
            return false;
        }
        passed += end;
        at = 0;
        end = 0;
        int read;
        try {
            read = input.read(window, 0, CHUNK);
        } catch (IOException | RuntimeException e) {
            throw notDecompressed(e);
        }
        if (read <= 0) {
            return false;
        }
        end = read;
        if (passed + end > limit) {
            throw UnreadableRecordsException.overLimit("the records decompress to more than " + limit + " bytes");
        }
        if (copy != null) {
            copy.take(window, 0, end);
        }
        return true;
    }

    private UnreadableRecordsException tooLong(int length) {
        return broken("a field of " + length + " bytes does not fit into it");
    }

    private UnreadableRecordsException cutOff() {
        return broken("it is truncated");
    }

    private UnreadableRecordsException broken(String what) {
        return UnreadableRecordsException.broken("record " + index + " is malformed: " + what);
    }

    /** Wraps any exception: codecs throw various ones for damaged data. */
    private static UnreadableRecordsException notDecompressed(Exception e) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        return UnreadableRecordsException.broken("the records cannot be decompressed: " + cause);
    }

    @Override
    public void close() {
        if (input == null) {
            return;
        }
        buffers.release(chunk);
        try {
            input.close();
        } catch (IOException | RuntimeException e) {
            // The stream reads from memory, and all that was wanted of it was read.
            return;
        }
    }
}
