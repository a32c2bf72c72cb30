package io.barnabas.net.schema.format.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.net.schema.format.SchemaException;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Field;
import io.barnabas.net.schema.format.typed.DataType.Origin;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import io.barnabas.net.schema.format.typed.TypedValue;
import io.barnabas.net.schema.format.typed.Typing;
import io.barnabas.net.schema.format.value.Surrogates;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the type of one JSON document, and converts it. {@code table.columns} decides the type of a field, and else its schema. A
 * value that neither describes, or that violates them, gets its own type, so none is lost.
 */
public final class TypedJson {
    /** Up to this size, a double holds every whole number. */
    private static final long EXACT_IN_DOUBLE = 1L << 53;

    /** More objects in one array, or more fields in them, are rather data than structure. They become JSON text. */
    private static final int MAX_OBJECTS = 10_000;

    /** The row of a change event is in this field, which the paths of {@code table.columns} leave out. */
    private static final String AFTER = "after.";

    private final Typing typing;
    private final Set<Declaration> enclosing = new HashSet<>();
    private long cells;
    private boolean isComplete = true;
    private @Nullable String omission;
    private final Runnable onInexact = () -> isComplete = false;

    private interface Converter {
        @Nullable
        Object convert(JsonNode json) throws SchemaException;
    }

    private record Part(DataType type, Origin origin, Converter converter) {
        @Nullable
        Object convert(@Nullable JsonNode json) throws SchemaException {
            return json == null || json.isNull() ? null : converter.convert(json);
        }
    }

    /**
     * A place in a document.
     *
     * @param prefix the path of its fields, with a final dot; empty at the top, and without {@code table.columns}
     * @param fixed its type in {@code table.columns}
     */
    private record Place(
            Declaration declared, String prefix, @Nullable DataType fixed, int depth) {
        Place inside(Declaration inner, @Nullable DataType innerFixed) {
            return new Place(inner, prefix, innerFixed, depth + 1);
        }
    }

    private TypedJson(Typing typing) {
        this.typing = typing;
    }

    /** Decodes JSON that has no schema in the registry. */
    public static TypedValue decode(ByteBuffer payload, Typing typing) throws SchemaException {
        return decode(payload, Declaration.NONE, typing);
    }

    static TypedValue decode(ByteBuffer payload, Declaration schema, Typing typing) throws SchemaException {
        JsonNode document;
        try {
            document = Json.readValue(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(payload.duplicate())
                    .toString());
        } catch (CharacterCodingException e) {
            throw new SchemaException("The value is not valid UTF-8", e);
        }
        Json.measure(document);
        boolean hasOwnSchema = typing.readsConnect() && schema.isEmpty() && ConnectDeclaration.isEnvelope(document);
        JsonNode json = hasOwnSchema ? document.get("payload") : document;
        Declaration declared = hasOwnSchema ? new ConnectDeclaration(document.get("schema")) : schema;
        TypedJson typed = new TypedJson(typing);
        Part part = typed.part(List.of(json), new Place(declared, "", null, 0));
        Object value = part.convert(json);
        return new TypedValue(part.type(), value, typed.isComplete, typed.omission);
    }

    /** Returns a type that holds all values of one place, such as the elements of an array. */
    private Part part(List<JsonNode> all, Place place) {
        List<JsonNode> values = new ArrayList<>(all);
        values.removeIf(JsonNode::isNull);
        DataType fixed = place.fixed();
        if (fixed instanceof DataType.MapOf map && every(values, JsonNode::isObject)) {
            return map(part(members(values), place.inside(Declaration.NONE, map.value())));
        } else if (fixed != null && !(fixed instanceof DataType.MapOf)) {
            JsonScalar scalar = JsonScalar.ofSetting(fixed);
            if (every(values, scalar::takes)) {
                return scalar(scalar, Origin.SETTING);
            }
        }
        List<JsonScalar> declared =
                place.declared().isEmpty() ? List.of() : place.declared().scalars();
        for (JsonScalar scalar : values.isEmpty() && declared.size() > 1 ? List.<JsonScalar>of() : declared) {
            if (every(values, scalar::takes)) {
                return scalar(scalar, declared.size() == 1 && fixed == null ? Origin.SCHEMA : Origin.VALUE);
            }
        }
        return values.isEmpty() ? nothing() : ofValues(values, place);
    }

    private static Part nothing() {
        return new Part(Scalar.NOTHING, Origin.VALUE, _ -> null);
    }

    private Part ofValues(List<JsonNode> values, Place place) {
        Declaration declared = place.declared();
        if (every(values, JsonNode::isTextual)) {
            return scalar(JsonScalar.STRING, Origin.VALUE);
        } else if (every(values, JsonNode::isNumber)) {
            return scalar(number(values), Origin.VALUE);
        } else if (every(values, JsonNode::isBoolean)) {
            return scalar(JsonScalar.BOOLEAN, Origin.VALUE);
        } else if (place.depth() >= DataType.MAX_DEPTH) {
            return scalar(JsonScalar.JSON, Origin.VALUE);
        } else if (every(values, JsonNode::isArray)) {
            return list(part(members(values), place.inside(declared.items(), place.fixed())));
        } else if (!every(values, JsonNode::isObject) || !(declared.isEmpty() || enclosing.add(declared))) {
            return scalar(JsonScalar.JSON, Origin.VALUE);
        }
        Part part = object(values, place);
        enclosing.remove(declared);
        return part;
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

    private JsonScalar number(List<JsonNode> values) {
        if (!every(values, JsonScalar::isLong)) {
            return JsonScalar.DOUBLE;
        }
        boolean isExact =
                every(values, value -> value.longValue() >= -EXACT_IN_DOUBLE && value.longValue() <= EXACT_IN_DOUBLE);
        return isExact && !typing.isKey() ? JsonScalar.WHOLE_NUMBER : JsonScalar.LONG;
    }

    private Part scalar(JsonScalar scalar, Origin origin) {
        return new Part(scalar.type(), origin, json -> {
            Object value = scalar.conversion().convert(json, onInexact);
            if (value instanceof Double rounded
                    && json.isIntegralNumber()
                    && (rounded.isInfinite()
                            || (Math.abs(rounded) >= EXACT_IN_DOUBLE
                                    && new BigDecimal(rounded).compareTo(json.decimalValue()) != 0))) {
                omission =
                        "a whole number is rounded to a double; table.columns can give its field the type decimal(38,0) or string";
            }
            return scalar.type() == Scalar.STRING && value instanceof String text ? wellFormed(text) : value;
        });
    }

    private static Part list(Part element) {
        return new Part(new DataType.ListOf(element.type()), element.origin(), json -> {
            List<@Nullable Object> items = new ArrayList<>(json.size());
            for (JsonNode item : json) {
                items.add(element.convert(item));
            }
            return items;
        });
    }

    private static Part map(Part value) {
        return new Part(new DataType.MapOf(Scalar.STRING, value.type()), value.origin(), json -> {
            Map<String, @Nullable Object> entries = new LinkedHashMap<>();
            for (Map.Entry<String, JsonNode> entry : json.properties()) {
                entries.put(wellFormed(entry.getKey()), value.convert(entry.getValue()));
            }
            return entries;
        });
    }

    private Part object(List<JsonNode> objects, Place place) {
        Declaration declared = place.declared();
        Optional<Declaration> members =
                place.depth() > 0 && !declared.isEmpty() ? declared.members() : Optional.empty();
        if (members.isPresent()) {
            return members.get().isEmpty()
                    ? scalar(JsonScalar.JSON, Origin.SCHEMA)
                    : map(part(members(objects), place.inside(members.get(), null)));
        }
        Map<String, Declaration> properties = declared.isEmpty() ? Map.of() : declared.properties();
        Map<String, List<JsonNode>> byName = new LinkedHashMap<>();
        properties.keySet().forEach(name -> byName.put(name, new ArrayList<>(1)));
        for (JsonNode object : objects) {
            object.forEachEntry((name, value) ->
                    byName.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(value));
        }
        cells += (long) byName.size() * objects.size();
        if (Math.max(objects.size(), byName.size()) > MAX_OBJECTS || cells > DataType.MAX_VALUES) {
            return scalar(JsonScalar.JSON, Origin.VALUE);
        }
        List<Field> fields = new ArrayList<>(byName.size());
        List<Part> parts = new ArrayList<>(byName.size());
        byName.forEach((name, values) -> {
            Place inner = field(place, name, properties.getOrDefault(name, Declaration.NONE));
            // Without a value, it is not known whether a field is an array of the type in the setting.
            Part part = inner.fixed() != null && every(values, JsonNode::isNull) ? nothing() : part(values, inner);
            parts.add(part);
            fields.add(new Field(name, part.origin(), part.type()));
        });
        Origin origin = properties.isEmpty() || place.fixed() != null ? Origin.VALUE : Origin.SCHEMA;
        return new Part(new DataType.Struct(declared.name(), fields), origin, json -> {
            @Nullable Object[] values = new Object[fields.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] =
                        parts.get(i).convert(json.get(wellFormed(fields.get(i).name())));
            }
            return values;
        });
    }

    private Place field(Place parent, String name, Declaration declared) {
        Map<String, DataType> types = typing.jsonTypes();
        if (types.isEmpty()) {
            return parent.inside(declared, null);
        }
        String path = parent.prefix() + name;
        DataType fixed = types.get(path);
        if (fixed == null && typing.readsConnect() && path.startsWith(AFTER)) {
            fixed = types.get(path.substring(AFTER.length()));
        }
        return new Place(declared, path + ".", fixed, parent.depth() + 1);
    }

    private static String wellFormed(String text) throws SchemaException {
        if (Surrogates.validationError(text).isPresent()) {
            throw new SchemaException("A string cannot be stored: "
                    + Surrogates.validationError(text).orElseThrow());
        }
        return text;
    }
}
