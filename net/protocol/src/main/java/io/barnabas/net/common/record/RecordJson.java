package io.barnabas.net.common.record;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** The key, value and headers of a record in a JSON object, as {@code produce --records} and the HTTP API read them. */
@SuppressWarnings("ArrayRecordComponent")
public record RecordJson(byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {

    /**
     * Reads the parts of a record; those that are missing are null.
     *
     * @throws IllegalArgumentException that names the part that cannot be stored as it is written
     */
    public static RecordJson read(JsonNode record) {
        return new RecordJson(
                BytesText.bytes("the key", record.path("key")),
                BytesText.bytes("the value", record.path("value")),
                HeadersJson.read(record.path("headers")));
    }
}
