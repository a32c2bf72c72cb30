package io.barnabas.tables.rules;

import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A committed record.
 *
 * @param uploadedMs when the segment that it was read from was uploaded
 * @param omission what is left out because it exceeds a limit; null if it is whole
 */
public record LogRecord(
        long offset,
        long timestampMs,
        @Nullable ByteBuffer key,
        @Nullable ByteBuffer value,
        List<Header> headers,
        long uploadedMs,
        @Nullable String omission) {
    public record Header(String key, @Nullable ByteBuffer value) {}

    /** Returns the value of the last header with a name. */
    public @Nullable ByteBuffer header(String name) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).key().equals(name)) {
                return headers.get(i).value();
            }
        }
        return null;
    }
}
