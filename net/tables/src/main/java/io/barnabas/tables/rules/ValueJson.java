package io.barnabas.tables.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.util.ByteBuffers;
import org.jspecify.annotations.Nullable;

/** Writes typed values as JSON: times in ISO 8601, and bytes in base64. */
final class ValueJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** A payload has no names, so its JSON can be a thousand times as long. */
    private static final int MAX_CHARACTERS = 16 << 20;

    private long characters;

    /** Begins the next record. The limit is for all its texts together. */
    void reset() {
        characters = 0;
    }

    private JsonNode of(DataType type, @Nullable Object value) {
        count(value instanceof CharSequence text ? text.length() : 1);
        if (value == null) {
            return NODES.nullNode();
        }
        return switch (type) {
            case DataType.Struct(String _, List<DataType.Field> fields) -> {
                ObjectNode object = NODES.objectNode();
                for (int i = 0; i < fields.size(); i++) {
                    put(object, fields.get(i), ((Object[]) value)[i]);
                }
                yield object;
            }
            case DataType.ListOf(DataType element) -> {
                ArrayNode array = NODES.arrayNode();
                ((List<?>) value).forEach(item -> array.add(of(element, item)));
                yield array;
            }
            case DataType.MapOf(DataType _, DataType values) -> {
                ObjectNode object = NODES.objectNode();
                ((Map<?, ?>) value).forEach((key, item) -> object.set(key.toString(), of(values, item)));
                yield object;
            }
            case DataType.Decimal _ -> NODES.rawValueNode(new RawValue(((BigDecimal) value).toPlainString()));
            case Scalar.JSON -> NODES.rawValueNode(new RawValue(value.toString()));
            case Scalar.BOOLEAN -> NODES.booleanNode((Boolean) value);
            case Scalar.INT, Scalar.LONG, Scalar.WHOLE_NUMBER -> NODES.numberNode(((Number) value).longValue());
            case Scalar.FLOAT -> NODES.numberNode((Float) value);
            case Scalar.DOUBLE -> NODES.numberNode((Double) value);
            default -> NODES.textNode(text(type, value));
        };
    }

    /** Returns the text of a value that is no number and has no parts. */
    static String text(DataType type, Object value) {
        return switch (type) {
            case Scalar.BYTES -> Base64.getEncoder().encodeToString(ByteBuffers.toByteArray((ByteBuffer) value));
            case Scalar.DATE -> LocalDate.ofEpochDay((Integer) value).toString();
            case Scalar.TIMESTAMP -> time(value);
            case Scalar.LOCAL_TIMESTAMP -> time(value).replace("Z", "");
            default -> value.toString();
        };
    }

    /** Adds a field to an object, unless it is null. */
    void put(ObjectNode object, DataType.Field field, @Nullable Object value) {
        if (value != null) {
            count(field.name().length());
            object.set(field.name(), of(field.type(), value));
        }
    }

    private void count(int more) {
        characters += more;
        if (characters > MAX_CHARACTERS) {
            throw new Columns.TooLargeException(
                    "the fields without a column have more than " + MAX_CHARACTERS + " characters as JSON");
        }
    }

    private static String time(Object micros) {
        return Instant.EPOCH.plus((Long) micros, ChronoUnit.MICROS).toString();
    }
}
