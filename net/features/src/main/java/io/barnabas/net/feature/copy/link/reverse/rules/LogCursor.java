package io.barnabas.net.feature.copy.link.reverse.rules;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds records of a log by offset, and keeps one chunk in memory. Ascending offsets are cheapest. */
final class LogCursor {

    private final Log log;
    private Log.@Nullable Chunk chunk;

    /** The lowest offset that the chunk answers for, with {@link #index} at the first record that is not below it. */
    private long position;

    private int index;

    /** The highest end that the log is known to have. */
    private long knownEnd;

    LogCursor(Log log, long knownEnd) {
        this.log = log;
        this.knownEnd = knownEnd;
    }

    /** Returns the chunk that covers an offset, or that shows that the log ends below it. */
    Log.Chunk chunkAt(long offset) throws IOException {
        if (chunk == null || offset < position || (offset >= chunk.next() && chunk.next() < chunk.end())) {
            chunk = log.read(offset);
            index = 0;
            // A leader that does not know yet that it was deposed shows a shorter log.
            if (chunk.end() < knownEnd || (chunk.next() <= offset && offset < chunk.end())) {
                throw new IOException(
                        "the records from offset " + offset + " onward are committed, but cannot be read yet");
            }
            knownEnd = chunk.end();
        }
        position = offset;
        List<LogRecord> records = chunk.records();
        while (index < records.size() && records.get(index).offset() < offset) {
            index++;
        }
        return chunk;
    }

    /** Returns the first record with an offset from {@code from} to below {@code to}. */
    Optional<LogRecord> first(long from, long to) throws IOException {
        for (long offset = from; offset < to; ) {
            Log.Chunk current = chunkAt(offset);
            if (index < current.records().size()) {
                return Optional.of(current.records().get(index)).filter(record -> record.offset() < to);
            }
            if (current.next() >= current.end()) {
                break;
            }
            offset = current.next();
        }
        return Optional.empty();
    }

    /** Whether the log has this record at its offset. */
    boolean has(LogRecord record) throws IOException {
        return first(record.offset(), record.offset() + 1)
                .filter(record::equals)
                .isPresent();
    }
}
