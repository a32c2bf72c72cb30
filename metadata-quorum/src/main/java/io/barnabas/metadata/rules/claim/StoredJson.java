package io.barnabas.metadata.rules.claim;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Records that are stored as JSON, with the names of their components. */
public final class StoredJson {

    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private StoredJson() {}

    public static String text(Record value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    public static byte[] bytes(Record value) {
        return text(value).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns empty for damaged text. */
    public static <T> Optional<T> read(String text, Class<T> type) {
        try {
            return Optional.ofNullable(JSON.readValue(text, type));
        } catch (JsonProcessingException damaged) {
            return Optional.empty();
        }
    }

    public static <T> Optional<T> read(ByteBuffer bytes, Class<T> type) {
        return read(StandardCharsets.UTF_8.decode(bytes.duplicate()).toString(), type);
    }
}
