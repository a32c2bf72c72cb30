package io.barnabas.net.delay;

import static java.util.Objects.requireNonNull;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.delay.rules.LogEntry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Reads the records of batches, one at a time. */
final class LogEntries {

    private LogEntries() {}

    /** Passes on the records of the batch at a buffer's position. */
    static void read(DecompressionBudget budget, ByteBuffer batches, BatchHeader header, Consumer<LogEntry> action)
            throws IOException {
        try {
            budget.read(batches.slice(batches.position(), header.sizeInBytes()), header, records -> {
                ByteArrayOutputStream field = new ByteArrayOutputStream();
                while (records.next()) {
                    action.accept(entry(records, field));
                }
                return header;
            });
        } catch (UnreadableRecordsException e) {
            throw new IOException(
                    "the batch at offset " + header.baseOffset() + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static LogEntry entry(RecordStream record, ByteArrayOutputStream field) throws UnreadableRecordsException {
        byte[] key = take(field, record.key(field::write));
        byte[] value = take(field, record.value(field::write));
        List<Header> headers = new ArrayList<>();
        for (int left = record.headers(); left > 0; left--) {
            String name = Utils.utf8(requireNonNull(take(field, record.headerKey(field::write))));
            headers.add(new RecordHeader(name, take(field, record.headerValue(field::write))));
        }
        return new LogEntry(record.offset(), record.timestamp(), key, value, headers);
    }

    private static byte @Nullable [] take(ByteArrayOutputStream field, int length) {
        byte[] bytes = length < 0 ? null : field.toByteArray();
        field.reset();
        return bytes;
    }
}
