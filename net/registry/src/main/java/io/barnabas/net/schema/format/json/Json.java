package io.barnabas.net.schema.format.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.value.InvalidJsonException;
import io.barnabas.net.schema.format.value.JsonText;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Reads, measures and compares JSON values. Numbers keep their digits, as in the texts that Confluent's registry stores. */
final class Json {
    private static final int MAX_DEPTH = 200;
    private static final int MAX_TOKENS = 1_000_000;
    /** Dividing or printing 1e999999999 takes gigabytes. */
    private static final int MAX_EXPONENT = 1000;

    private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxTokenCount(MAX_TOKENS)
                            .build())
                    .build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private static final ObjectReader WITHOUT_DUPLICATES =
            MAPPER.reader().with(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY);

    private Json() {}

    static JsonNode read(String text, String subject) throws SchemaException {
        return read(MAPPER.reader(), text, subject);
    }

    private static JsonNode read(ObjectReader reader, String text, String subject) throws SchemaException {
        try {
            JsonNode json = reader.readTree(text.startsWith("\uFEFF") ? text.substring(1) : text);
            if (json.isMissingNode()) {
                throw new SchemaException(subject + " is empty");
            }
            return json;
        } catch (StreamConstraintsException e) {
            throw new SchemaException(subject + " is too large or too deep: " + e.getOriginalMessage(), e);
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            String where = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            throw new SchemaException(subject + " is not JSON" + where + ": " + excerpt(e.getOriginalMessage()), e);
        } catch (NumberFormatException e) {
            throw new SchemaException(subject + " has a number that is out of range", e);
        }
    }

    /** Reads the value of a record. A field that is given twice is refused, since one of its values would be lost. */
    static JsonNode readValue(String text) throws SchemaException {
        try {
            return read(WITHOUT_DUPLICATES, text, "The value");
        } catch (SchemaException e) {
            if (e.getCause() instanceof JsonProcessingException cause
                    && !(cause instanceof StreamConstraintsException)) {
                // That reader has no limit on tokens, but stops at the same place, and has plainer messages.
                try {
                    JsonText.read(text);
                } catch (InvalidJsonException plain) {
                    throw new SchemaException("The value is not valid JSON: " + plain.getMessage(), plain);
                }
            }
            throw e;
        }
    }

    /** Returns the number of values in a tree; refuses one that is too deep or has a number that is unsafe to compute with. */
    static long measure(JsonNode json) throws SchemaException {
        return measure(json, 0);
    }

    private static long measure(JsonNode json, int depth) throws SchemaException {
        if (depth > MAX_DEPTH) {
            throw new SchemaException("The JSON is nested more than " + MAX_DEPTH + " levels deep");
        }
        if (json.isBigDecimal()
                ? Math.abs((long) json.decimalValue().scale()) > MAX_EXPONENT
                : json.isFloatingPointNumber() && !Double.isFinite(json.doubleValue())) {
            throw new SchemaException("The number " + excerpt(json.asText()) + " is out of range");
        }
        long values = 1;
        for (JsonNode member : json) {
            values += measure(member, depth + 1);
        }
        return values;
    }

    /** Returns a text that is the same for values that JSON Schema calls equal, such as 1 and 1.0. */
    static String identity(JsonNode json) {
        return sorted(json, value -> value.isNumber() ? DecimalNode.valueOf(plain(value.decimalValue())) : value)
                .toString();
    }

    /** Returns a copy for the validator, which compares nodes by their class too: equal numbers become equal nodes. */
    static JsonNode comparable(JsonNode json) {
        return copy(json, LinkedHashMap::new, value -> {
            if (!value.isNumber()) {
                return value;
            }
            BigDecimal number = plain(value.decimalValue());
            return number.scale() == 0 ? BigIntegerNode.valueOf(number.toBigInteger()) : DecimalNode.valueOf(number);
        });
    }

    private static BigDecimal plain(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 0 && stripped.scale() > -20 ? stripped.setScale(0) : stripped;
    }

    /** Returns a copy with sorted members and converted scalars. */
    static JsonNode sorted(JsonNode json, UnaryOperator<JsonNode> scalar) {
        return copy(json, TreeMap::new, scalar);
    }

    private static JsonNode copy(
            JsonNode json, Supplier<Map<String, JsonNode>> members, UnaryOperator<JsonNode> scalar) {
        if (json.isObject()) {
            ObjectNode object = new ObjectNode(JsonNodeFactory.instance, members.get());
            json.forEachEntry((name, member) -> object.set(name, copy(member, members, scalar)));
            return object;
        }
        if (json.isArray()) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            json.forEach(item -> array.add(copy(item, members, scalar)));
            return array;
        }
        return scalar.apply(json);
    }

    static String excerpt(String text) {
        return text.length() <= 200 ? text : text.substring(0, 200) + "...";
    }

    static String quote(String text) {
        return '"' + excerpt(text) + '"';
    }
}
