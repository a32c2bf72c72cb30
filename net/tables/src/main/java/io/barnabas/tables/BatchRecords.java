package io.barnabas.tables;

import com.google.protobuf.CodedInputStream;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.tables.rules.LogRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Reads the records of a batch, one at a time. A small compressed batch can hold more than the heap, so each has limits. */
final class BatchRecords {
    /** Above the largest batch of a node with default settings. */
    static final int MAX_BYTES = 17 << 20;

    static final int MAX_HEADERS = 10_000;

    /** Some clients compress a batch as one block of snappy, which is unpacked as a whole. */
    private static final int MAX_CODEC_BYTES = 150 << 20;

    private BatchRecords() {}

    /** Returns false if it has stopped before the end. */
    static boolean read(
            ByteBuffer batch,
            BatchHeader header,
            long fromOffset,
            long uploadedMs,
            UploadedLog.Records records,
            BooleanSupplier goesOn)
            throws IOException, UnreadableRecordsException {
        if (RecordStream.memory(batch, header) > MAX_CODEC_BYTES) {
            throw UnreadableRecordsException.overLimit("unpacking takes more than " + MAX_CODEC_BYTES + " bytes");
        }
        try (RecordStream stream = RecordStream.open(batch, header, RecordStream.Limits.NONE)) {
            while (stream.next()) {
                if (stream.offset() < fromOffset) {
                    continue;
                } else if (!goesOn.getAsBoolean()) {
                    return false;
                }
                records.accept(
                        stream.length() > MAX_BYTES
                                ? empty(
                                        stream,
                                        uploadedMs,
                                        "the record has " + stream.length() + " bytes, and a row at most " + MAX_BYTES)
                                : parse(stream, uploadedMs));
            }
        }
        return true;
    }

    private static LogRecord empty(RecordStream stream, long uploadedMs, String reason) {
        return new LogRecord(stream.offset(), stream.timestamp(), null, null, List.of(), uploadedMs, reason);
    }

    private static LogRecord parse(RecordStream stream, long uploadedMs) throws UnreadableRecordsException {
        byte[] bytes = stream.fields();
        // Kafka's varints are Protobuf's.
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        try {
            ByteBuffer key = field(in, bytes);
            ByteBuffer value = field(in, bytes);
            int count = in.readSInt32();
            List<LogRecord.Header> headers = count <= 0 ? List.of() : new ArrayList<>();
            for (int i = 0; i < Math.min(count, MAX_HEADERS); i++) {
                ByteBuffer name = field(in, bytes);
                headers.add(new LogRecord.Header(
                        name == null ? "" : StandardCharsets.UTF_8.decode(name).toString(), field(in, bytes)));
            }
            String omission = count > MAX_HEADERS
                    ? "the record has " + count + " headers, and a row at most " + MAX_HEADERS
                    : null;
            return new LogRecord(stream.offset(), stream.timestamp(), key, value, headers, uploadedMs, omission);
        } catch (IOException _) {
            return empty(stream, uploadedMs, "the record is malformed");
        }
    }

    private static @Nullable ByteBuffer field(CodedInputStream in, byte[] bytes) throws IOException {
        int length = in.readSInt32();
        if (length < 0) {
            return null;
        }
        in.skipRawBytes(length);
        return ByteBuffer.wrap(bytes, in.getTotalBytesRead() - length, length);
    }
}
