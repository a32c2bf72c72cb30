package io.barnabas.net.common.record;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Converts record headers to a JSON object and back. A name that occurs more than once has the list of its values, in their
 * order.
 */
public final class HeadersJson {

    private final Map<String, Object> values = new LinkedHashMap<>();

    /** Adds the next header, whose value may be null. */
    public void add(String name, @Nullable String value) {
        if (!values.containsKey(name)) {
            values.put(name, value);
        } else if (values.get(name) instanceof List<?> several) {
            List<Object> more = new ArrayList<>(several);
            more.add(value);
            values.put(name, more);
        } else {
            List<Object> both = new ArrayList<>();
            both.add(values.get(name));
            both.add(value);
            values.put(name, both);
        }
    }

    /** Returns the object, for Jackson to write. */
    public Map<String, Object> values() {
        return values;
    }

    /**
     * Returns the headers in such an object; none when it is null or missing.
     *
     * @throws IllegalArgumentException when the headers have another form, or UTF-8 cannot encode one of them
     */
    public static List<Header> read(JsonNode headers) {
        boolean isNone = headers.isNull() || headers.isMissingNode() || (headers.isArray() && headers.isEmpty());
        if (!headers.isObject() && !isNone) {
            throw new IllegalArgumentException(
                    "the headers must be an object such as {\"trace\":\"a1\",\"hop\":[\"x\",\"y\"]}");
        }
        List<Header> all = new ArrayList<>();
        headers.properties().forEach(header -> {
            if (header.getValue().isArray()) {
                header.getValue().forEach(value -> all.add(header(header.getKey(), value)));
            } else {
                all.add(header(header.getKey(), header.getValue()));
            }
        });
        return all;
    }

    private static Header header(String name, JsonNode value) {
        BytesText.requireUtf8("the name of a header", name);
        return new RecordHeader(name, BytesText.bytes("header '" + name + "'", value));
    }
}
