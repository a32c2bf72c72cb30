package io.barnabas.net.schema.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.value.JsonText;
import io.barnabas.net.schema.format.value.Surrogates;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the type of one JSON document, and converts it. A schema decides where a value could have several types. A value that
 * the schema does not describe, or that violates it, gets its own type, so none is lost.
 */
public final class TypedJson {
    /** Up to this size, a double holds every whole number. */
    private static final long EXACT_IN_DOUBLE = 1L << 53;

    /** A program that prints a double needs at most these digits. */
    private static final int DOUBLE_DIGITS = 17;

    /** More objects in one array, or more fields in them, are rather data than structure. They become JSON text. */
    private static final int MAX_OBJECTS = 10_000;

    private final Set<Node> enclosing = new HashSet<>();
    private long cells;
    private boolean isComplete = true;

    private TypedJson() {}

    /** Decodes JSON that has no schema. */
    public static TypedValue decode(ByteBuffer payload) throws SchemaException {
        return decode(payload, Node.ANYTHING);
    }

    static TypedValue decode(ByteBuffer payload, Node schema) throws SchemaException {
        JsonNode json;
        try {
            json = Json.readValue(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(payload.duplicate())
                    .toString());
        } catch (CharacterCodingException e) {
            throw new SchemaException("The value is not valid UTF-8", e);
        }
        Json.measure(json);
        TypedJson typed = new TypedJson();
        DataType type = typed.typeOf(List.of(json), schema, 0);
        Object value = typed.convert(json, type);
        return new TypedValue(type, value, typed.isComplete);
    }

    /** Returns a type that holds all values of one place, such as the elements of an array. */
    private DataType typeOf(List<JsonNode> all, Node given, int depth) {
        Node schema = essential(given);
        List<JsonNode> values = new ArrayList<>(all);
        values.removeIf(JsonNode::isNull);
        if (values.isEmpty()) {
            return declared(schema);
        } else if (every(values, JsonNode::isTextual)) {
            return text(values, declared(schema));
        } else if (every(values, JsonNode::isNumber)) {
            return number(values, declared(schema));
        } else if (every(values, JsonNode::isBoolean)) {
            return Scalar.BOOLEAN;
        } else if (depth >= DataType.MAX_DEPTH) {
            return Scalar.JSON;
        } else if (every(values, JsonNode::isArray)) {
            return new DataType.ListOf(typeOf(members(values), schema.schema("items"), depth + 1));
        } else if (!every(values, JsonNode::isObject) || !(schema.isLeaf() || enclosing.add(schema))) {
            return Scalar.JSON;
        }
        DataType type = object(values, schema, depth);
        enclosing.remove(schema);
        return type;
    }

    private static boolean every(List<JsonNode> values, Predicate<JsonNode> test) {
        for (JsonNode value : values) {
            if (!test.test(value)) {
                return false;
            }
        }
        return true;
    }

    private static List<JsonNode> members(List<JsonNode> containers) {
        List<JsonNode> members = new ArrayList<>();
        containers.forEach(container -> container.forEach(members::add));
        return members;
    }

    /** Follows references, and takes a choice between null and one type for that type. */
    private static Node essential(Node given) {
        Node schema = given.target();
        if (schema.lists.isEmpty() || schema.hasOwnKeywords()) {
            return schema;
        }
        List<Node> choices = new ArrayList<>(schema.list("oneOf"));
        choices.addAll(schema.list("anyOf"));
        choices.removeIf(choice -> choice.target().kinds.equals(Set.of(Kind.NULL)));
        return choices.size() == 1 ? choices.getFirst().target() : schema;
    }

    private static boolean isOnly(Node schema, Kind... kinds) {
        int others = schema.kinds.size() - (schema.kinds.contains(Kind.NULL) ? 1 : 0);
        return others == kinds.length && schema.kinds.containsAll(List.of(kinds));
    }

    /** Returns the one type without parts that a schema allows, or else {@code NOTHING}. */
    private static Scalar declared(Node schema) {
        if (isOnly(schema, Kind.STRING)) {
            return switch (schema.scalar("format").asText()) {
                case "date" -> Scalar.DATE;
                case "date-time" -> Scalar.TIMESTAMP;
                default -> Scalar.STRING;
            };
        } else if (isOnly(schema, Kind.INTEGER)) {
            return Scalar.LONG;
        } else if (isOnly(schema, Kind.INTEGER, Kind.FRACTION)) {
            return Scalar.DOUBLE;
        }
        return isOnly(schema, Kind.BOOLEAN) ? Scalar.BOOLEAN : Scalar.NOTHING;
    }

    private static DataType text(List<JsonNode> values, Scalar declared) {
        try {
            switch (declared) {
                case DATE -> values.forEach(TypedJson::days);
                case TIMESTAMP -> values.forEach(value -> micros(instant(value)));
                default -> {
                    return Scalar.STRING;
                }
            }
            return declared;
        } catch (DateTimeException | ArithmeticException _) {
            return Scalar.STRING;
        }
    }

    private static int days(JsonNode text) {
        return Math.toIntExact(LocalDate.parse(text.textValue()).toEpochDay());
    }

    private static Instant instant(JsonNode text) {
        return OffsetDateTime.parse(text.textValue()).toInstant();
    }

    private static long micros(Instant time) {
        return Math.addExact(Math.multiplyExact(time.getEpochSecond(), 1_000_000), time.getNano() / 1000);
    }

    private static DataType number(List<JsonNode> values, Scalar declared) {
        if (!every(values, value -> value.canConvertToExactIntegral() && value.canConvertToLong())) {
            return Scalar.DOUBLE;
        }
        boolean isExact =
                every(values, value -> value.longValue() >= -EXACT_IN_DOUBLE && value.longValue() <= EXACT_IN_DOUBLE);
        if (declared == Scalar.LONG || !isExact) {
            return Scalar.LONG;
        }
        return declared == Scalar.DOUBLE ? Scalar.DOUBLE : Scalar.WHOLE_NUMBER;
    }

    private DataType object(List<JsonNode> objects, Node schema, int depth) {
        Map<String, Node> properties = new LinkedHashMap<>(schema.map("properties"));
        schema.list("allOf").forEach(part -> part.target().map("properties").forEach(properties::putIfAbsent));
        if (properties.isEmpty() && depth > 0 && isOnly(schema, Kind.OBJECT)) {
            Node additional = schema.schema("additionalProperties");
            return additional.allowsAnything()
                    ? Scalar.JSON
                    : new DataType.MapOf(Scalar.STRING, typeOf(members(objects), additional, depth + 1));
        }
        Map<String, List<JsonNode>> byName = new LinkedHashMap<>();
        properties.keySet().forEach(name -> byName.put(name, new ArrayList<>(1)));
        for (JsonNode object : objects) {
            object.forEachEntry((name, value) ->
                    byName.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(value));
        }
        cells += (long) byName.size() * objects.size();
        if (Math.max(objects.size(), byName.size()) > MAX_OBJECTS || cells > DataType.MAX_VALUES) {
            return Scalar.JSON;
        }
        List<DataType.Field> fields = new ArrayList<>(byName.size());
        byName.forEach((name, values) -> fields.add(
                new DataType.Field(name, typeOf(values, properties.getOrDefault(name, Node.ANYTHING), depth + 1))));
        return new DataType.Struct(fields);
    }

    private @Nullable Object convert(@Nullable JsonNode json, DataType type) throws SchemaException {
        if (json == null || json.isNull()) {
            return null;
        }
        return switch (type) {
            case DataType.Struct(List<DataType.Field> fields) -> {
                Object[] values = new Object[fields.size()];
                for (int i = 0; i < values.length; i++) {
                    DataType.Field field = fields.get(i);
                    values[i] = convert(json.get(wellFormed(field.name())), field.type());
                }
                yield values;
            }
            case DataType.ListOf(DataType element) -> {
                List<@Nullable Object> items = new ArrayList<>(json.size());
                for (JsonNode item : json) {
                    items.add(convert(item, element));
                }
                yield items;
            }
            case DataType.MapOf(DataType _, DataType value) -> {
                Map<String, @Nullable Object> entries = new LinkedHashMap<>();
                for (Map.Entry<String, JsonNode> entry : json.properties()) {
                    entries.put(wellFormed(entry.getKey()), convert(entry.getValue(), value));
                }
                yield entries;
            }
            case Scalar.BOOLEAN -> json.booleanValue();
            case Scalar.LONG, Scalar.WHOLE_NUMBER -> json.longValue();
            case Scalar.DOUBLE -> toDouble(json);
            case Scalar.STRING -> wellFormed(json.textValue());
            case Scalar.DATE -> days(json);
            case Scalar.TIMESTAMP -> {
                Instant time = instant(json);
                isComplete &= time.equals(time.truncatedTo(ChronoUnit.MICROS));
                yield micros(time);
            }
            default -> JsonText.write(json);
        };
    }

    private double toDouble(JsonNode number) {
        double value = number.doubleValue();
        BigDecimal exact = number.decimalValue();
        // Fifteen digits always survive, unless the number is out of range.
        if (exact.precision() > 15 || !Double.isFinite(value) || Math.abs(value) < Double.MIN_NORMAL) {
            isComplete &= Double.isFinite(value)
                    && new BigDecimal(value)
                                    .round(new MathContext(Math.min(exact.precision(), DOUBLE_DIGITS)))
                                    .compareTo(exact)
                            == 0;
        }
        return value;
    }

    private static String wellFormed(String text) throws SchemaException {
        if (Surrogates.validationError(text).isPresent()) {
            throw new SchemaException("A string cannot be stored: "
                    + Surrogates.validationError(text).orElseThrow());
        }
        return text;
    }
}
