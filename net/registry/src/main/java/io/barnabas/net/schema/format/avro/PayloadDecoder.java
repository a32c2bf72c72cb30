package io.barnabas.net.schema.format.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.schema.format.SchemaException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;

/** The decoder of one payload into JSON: unions are unwrapped unless that hides the branch, logical types are texts, bytes are base64. */
final class PayloadDecoder {
    static final int MAX_DEPTH = 300;
    private static final int MAX_VALUES = 500_000;
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final ByteArrayInputStream bytes;
    private final Decoder in;
    private final long maxValues;
    private long values;

    private PayloadDecoder(byte[] payload, int from) {
        bytes = new ByteArrayInputStream(payload, from, payload.length - from);
        in = DecoderFactory.get().directBinaryDecoder(bytes, null);
        // Nulls and records take no bytes, so the payload's end alone does not bound their number.
        maxValues = Math.min(MAX_VALUES, 10_000 + 100L * payload.length);
    }

    static JsonNode decode(Schema schema, ByteBuffer payload) throws SchemaException {
        byte[] copy = new byte[payload.remaining()];
        payload.duplicate().get(copy);
        PayloadDecoder decoder = new PayloadDecoder(copy, 0);
        JsonNode json = decoder.value(schema, Path.ROOT);
        if (decoder.bytes.available() > 0) {
            throw new SchemaException("$: " + decoder.bytes.available() + " bytes are left after the end of the value");
        }
        return json;
    }

    /** Decodes the value at the position of a buffer that wraps a whole array, and moves the position behind it. */
    @SuppressWarnings("ByteBufferBackingArray")
    static JsonNode decodeNext(Schema schema, ByteBuffer payload) throws SchemaException {
        PayloadDecoder decoder = new PayloadDecoder(payload.array(), payload.position());
        JsonNode json = decoder.value(schema, Path.ROOT);
        payload.position(payload.limit() - decoder.bytes.available());
        return json;
    }

    private JsonNode value(Schema type, Path path) throws SchemaException {
        count(1, path);
        if (path.depth() > MAX_DEPTH) {
            throw new SchemaException(path + ": the record is nested more than " + MAX_DEPTH + " levels deep");
        }
        try {
            return switch (type.getType()) {
                case NULL -> NODES.nullNode();
                case BOOLEAN -> NODES.booleanNode(isTrue(take(1, path)[0]));
                case INT -> number(type, in.readInt());
                case LONG -> number(type, in.readLong());
                case FLOAT -> NODES.numberNode(in.readFloat());
                case DOUBLE -> NODES.numberNode(in.readDouble());
                case STRING -> NODES.textNode(string(path));
                // Confluent's serializers write bytes at the top without a length.
                case BYTES -> binary(type, take(path.depth() == 0 ? bytes.available() : in.readLong(), path), path);
                case FIXED -> binary(type, take(type.getFixedSize(), path), path);
                case ENUM -> NODES.textNode(counted(choice(type.getEnumSymbols(), "symbol", path), path));
                case UNION -> union(type, path);
                case RECORD -> fields(type, path);
                case ARRAY -> array(type, path);
                case MAP -> map(type, path);
            };
        } catch (EOFException e) {
            throw new SchemaException(path + ": the payload ends within " + Excerpt.of(type), e);
        } catch (IOException | IllegalArgumentException e) {
            throw new SchemaException(path + ": the bytes are not a valid " + Excerpt.of(type), e);
        }
    }

    private JsonNode union(Schema type, Path path) throws IOException, SchemaException {
        Schema branch = choice(type.getTypes(), "branch", path);
        JsonNode value = value(branch, path.branch());
        return !value.isNull() && (Unions.isAmbiguous(type) || Unions.isAmbiguous(type, value))
                ? NODES.objectNode().set(counted(branch.getFullName(), path), value)
                : value;
    }

    private JsonNode fields(Schema type, Path path) throws SchemaException {
        ObjectNode object = NODES.objectNode();
        for (Schema.Field field : type.getFields()) {
            object.set(counted(field.name(), path), value(field.schema(), path.field(field.name())));
        }
        return object;
    }

    private JsonNode array(Schema type, Path path) throws IOException, SchemaException {
        ArrayNode array = NODES.arrayNode();
        for (long left = block(in); left > 0; left = left == 1 ? block(in) : left - 1) {
            array.add(value(type.getElementType(), path.item(array.size())));
        }
        return array;
    }

    private JsonNode map(Schema type, Path path) throws IOException, SchemaException {
        ObjectNode object = NODES.objectNode();
        for (long left = block(in); left > 0; left = left == 1 ? block(in) : left - 1) {
            String key = string(path);
            object.set(key, value(type.getValueType(), path.field(key)));
        }
        return object;
    }

    /** Returns the number of items in the next block. A negative count is followed by the block's size. */
    static long block(Decoder in) throws IOException {
        long count = in.readLong();
        if (count < 0) {
            in.readLong();
        }
        return count == Long.MIN_VALUE ? Long.MAX_VALUE : Math.abs(count);
    }

    private <T> T choice(List<T> choices, String what, Path path) throws IOException, SchemaException {
        int index = in.readInt();
        if (index < 0 || index >= choices.size()) {
            throw new SchemaException(
                    path + ": the payload has " + what + " " + index + ", and the schema has only " + choices.size());
        }
        return choices.get(index);
    }

    /** Avro's own decoder takes any other byte for false. */
    static boolean isTrue(byte value) throws IOException {
        if (value != 0 && value != 1) {
            throw new IOException("A boolean is 0 or 1");
        }
        return value == 1;
    }

    private static JsonNode number(Schema type, long value) {
        return LogicalValues.print(type, value)
                .<JsonNode>map(NODES::textNode)
                .orElseGet(() -> value == (int) value ? NODES.numberNode((int) value) : NODES.numberNode(value));
    }

    private JsonNode binary(Schema type, byte[] value, Path path) throws IOException, SchemaException {
        String text = LogicalValues.print(type, value).orElse(null);
        return NODES.textNode(text == null ? Base64.getEncoder().encodeToString(value) : counted(text, path));
    }

    private String string(Path path) throws IOException, SchemaException {
        return new String(take(in.readLong(), path), StandardCharsets.UTF_8);
    }

    private byte[] take(long length, Path path) throws IOException, SchemaException {
        if (length < 0 || length > bytes.available()) {
            throw new SchemaException(
                    path + ": the length is " + length + ", and " + bytes.available() + " bytes are left");
        }
        return bytes.readNBytes((int) length);
    }

    /** Counts a long text that the payload's bytes do not pay for as several values. */
    private String counted(String text, Path path) throws SchemaException {
        count(text.length() / 64, path);
        return text;
    }

    private void count(int more, Path path) throws SchemaException {
        values += more;
        if (values > maxValues) {
            throw new SchemaException(path + ": the record has more than " + maxValues + " values");
        }
    }
}
