package io.barnabas.net.schema.format.typed;

import java.util.Map;

/**
 * The choices that give a payload its types.
 *
 * @param readsConnect whether the {@link ConnectTypes} apply, and the schema that Kafka Connect puts into a JSON document
 * @param isKey whether whole numbers without a schema are longs, since a key rarely gets a fraction later
 * @param jsonTypes the result of {@link JsonTypes#parse}
 */
public record Typing(boolean readsConnect, boolean isKey, Map<String, DataType> jsonTypes) {
    public static final Typing PLAIN = new Typing(false, false, Map.of());

    /** No setting applies to a key, because its value identifies a row. */
    public static final Typing KEY = new Typing(true, true, Map.of());
}
