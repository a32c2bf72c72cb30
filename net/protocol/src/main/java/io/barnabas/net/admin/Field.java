package io.barnabas.net.admin;

import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.field.Tag;
import java.io.IOException;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiMessage;

/** The tagged field of one request or response that holds an admin message. */
record Field(Tag<ApiMessage> tag, ApiMessage message) {

    boolean isPresent() {
        return tag.isIn(message);
    }

    Optional<byte[]> bytes() {
        return tag.bytes(message);
    }

    Optional<String> text() {
        return tag.text(message);
    }

    /** @throws AdminException when the field cannot be parsed */
    <T> Optional<T> json(Class<T> type) {
        return text().map(json -> {
            try {
                return Optional.ofNullable(ReportJson.read(json, type)).orElseThrow(Field::unreadable);
            } catch (IOException e) {
                throw e instanceof ValueInstantiationException
                                && e.getCause() instanceof IllegalArgumentException invalid
                        ? AdminException.invalid(String.valueOf(invalid.getMessage()))
                        : unreadable();
            }
        });
    }

    void put(byte[] bytes) {
        tag.put(message, bytes);
    }

    void put(String text) {
        tag.put(message, text);
    }

    void putJson(Object value) {
        put(ReportJson.write(value));
    }

    /** Gives no details, since those of a parser quote the message, which may have a password. */
    static AdminException unreadable() {
        return AdminException.invalid(
                "cannot parse an admin message; check that the CLI and all nodes run the same release");
    }
}
