package io.barnabas.tables.rules;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.feature.table.shared.Column;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Field;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;

/**
 * Maps values to the columns of a table, and adds or widens the columns that they need. A field goes to the first column that has
 * one of its keys and can hold its type. No column is ever renamed or dropped, so no order of schemas loses a value.
 */
public final class Columns {
    /** Each column takes buffers while a file is written, in the converter and in every reader. */
    public static final int MAX_COLUMNS = 500;

    /** Keys are stored with every commit. */
    private static final int MAX_KEY_LENGTH = 256;

    private static final int MAX_KEYS = 8;

    /** JSON has a type for each combination of its fields. */
    private static final int MAX_CACHED_FIELDS = 60_000;

    private static final Mapper UNCHANGED = value -> value;

    private final Node root;
    private final Map<DataType, Mapper> mappers = new HashMap<>();
    private final ValueJson otherFields = new ValueJson();
    private int lastId;
    private int version;
    private int cachedFields;
    private @Nullable DataType lastType;
    private Mapper lastMapper = UNCHANGED;

    /** A value whose row would not fit into the heap. */
    public static final class TooLargeException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooLargeException(String message) {
            super(message);
        }
    }

    /** Converts a value that is not null into that of a column. It may reuse the value's arrays. */
    private interface Mapper {
        Object map(Object value);

        default @Nullable Object orNull(@Nullable Object value) {
            return value == null ? null : map(value);
        }
    }

    private final class Node {
        private final int id;
        private final String name;
        private final List<String> keys;
        private final List<Node> children = new ArrayList<>();
        private String type;

        Node(Column column) {
            this.id = column.id();
            this.name = column.name();
            this.type = column.type();
            this.keys = new ArrayList<>(column.keys());
            lastId = Math.max(lastId, id);
            column.children().forEach(child -> children.add(new Node(child)));
        }

        Column column() {
            return new Column(
                    id,
                    name,
                    type,
                    List.copyOf(keys),
                    children.stream().map(Node::column).toList());
        }
    }

    public Columns(Column stored) {
        this.root = new Node(stored);
    }

    /** Returns the present columns. */
    public Column all() {
        return root.column();
    }

    /** Returns a number that changes whenever Iceberg's schema does. */
    public int version() {
        return version;
    }

    /**
     * Returns the row of a value, which it uses up. A value that is no struct goes to the column {@code value}.
     *
     * @throws TooLargeException after which other values can still be mapped
     */
    @SuppressWarnings("ReferenceEquality") // Most records have the very same type as the one before.
    public StructLike map(DataType type, Object value) {
        if (type != lastType) {
            Mapper mapper = mappers.get(type);
            if (mapper == null) {
                int before = version;
                mapper = type instanceof DataType.Struct struct ? fields(struct, root) : single(type);
                if (version != before || cachedFields > MAX_CACHED_FIELDS) {
                    mappers.clear();
                    cachedFields = 0;
                }
                mappers.put(type, mapper);
                cachedFields += sizeOf(type);
            }
            lastType = type;
            lastMapper = mapper;
        }
        otherFields.reset();
        return (StructLike) lastMapper.map(value);
    }

    /** Returns about the heap that a type takes, counted in fields. */
    private static int sizeOf(DataType type) {
        return switch (type) {
            case DataType.Struct struct ->
                1
                        + struct.fields().stream()
                                .mapToInt(field -> field.name().length() / 32 + sizeOf(field.type()))
                                .sum();
            case DataType.ListOf list -> 1 + sizeOf(list.element());
            case DataType.MapOf map -> 1 + sizeOf(map.value());
            default -> 1;
        };
    }

    private Mapper single(DataType type) {
        Mapper mapper = fields(new DataType.Struct(List.of(new Field("value", type))), root);
        return value -> mapper.map(new Object[] {value});
    }

    private static boolean fits(DataType type, Node column) {
        return switch (type) {
            case DataType.Struct _ -> column.type.equals(Column.STRUCT);
            case DataType.ListOf list ->
                column.type.equals(Column.LIST) && fits(list.element(), column.children.getFirst());
            case DataType.MapOf map ->
                column.type.equals(Column.MAP)
                        && column.children.getFirst().type.equals(ColumnTypes.of(map.key()))
                        && fits(map.value(), column.children.getLast());
            default ->
                type == Scalar.NOTHING || ColumnTypes.widened(column.type, type).isPresent();
        };
    }

    /** Adds a column. A struct gets its fields when it is mapped. */
    private Node add(Node parent, String name, DataType type) {
        Node added = new Node(new Column(lastId + 1, name, ColumnTypes.of(type), List.of(), List.of()));
        parent.children.add(added);
        version++;
        if (type instanceof DataType.ListOf list) {
            add(added, "element", list.element());
        } else if (type instanceof DataType.MapOf map) {
            add(added, "key", map.key());
            add(added, "value", map.value());
        }
        return added;
    }

    private Mapper mapper(DataType type, Node column) {
        return switch (type) {
            case DataType.Struct struct -> fields(struct, column);
            case DataType.ListOf list -> items(mapper(list.element(), column.children.getFirst()));
            case DataType.MapOf map -> entries(mapper(map.value(), column.children.getLast()));
            case Scalar.NOTHING -> UNCHANGED;
            default -> scalar(type, column);
        };
    }

    private Mapper scalar(DataType type, Node column) {
        String widened = ColumnTypes.widened(column.type, type).orElseThrow();
        if (!widened.equals(column.type)) {
            column.type = widened;
            version++;
        }
        // Another field of the same record cannot widen this column again, since each has its own.
        if (type == Scalar.INT && widened.equals("long")) {
            return value -> ((Number) value).longValue();
        }
        return type != Scalar.DOUBLE && widened.equals("double") ? value -> ((Number) value).doubleValue() : UNCHANGED;
    }

    private static Mapper items(Mapper element) {
        return value -> {
            List<@Nullable Object> items = new ArrayList<>(((List<?>) value).size());
            ((List<?>) value).forEach(item -> items.add(element.orNull(item)));
            return items;
        };
    }

    private static Mapper entries(Mapper values) {
        return value -> {
            Map<Object, @Nullable Object> entries = new LinkedHashMap<>();
            ((Map<?, ?>) value).forEach((key, item) -> entries.put(key, values.orNull(item)));
            return entries;
        };
    }

    private Mapper fields(DataType.Struct struct, Node parent) {
        List<Field> fields = struct.fields();
        cachedFields += parent.children.size() / 16;
        @Nullable Node[] columns = matching(fields, parent);
        @Nullable Mapper[] inner = new Mapper[fields.size()];
        List<Integer> withoutColumn = new ArrayList<>();
        for (int i = 0; i < columns.length; i++) {
            Field field = fields.get(i);
            Node column = columns[i];
            if (column == null && ColumnTypes.hasValues(field.type())) {
                if (lastId >= MAX_COLUMNS || field.name().length() > MAX_KEY_LENGTH) {
                    withoutColumn.add(i);
                } else {
                    List<String> names =
                            parent.children.stream().map(child -> child.name).toList();
                    column = add(parent, ColumnNames.unused(field.name(), names), field.type());
                }
            }
            if (column != null) {
                remember(field, column);
                columns[i] = column;
                inner[i] = mapper(field.type(), column);
            }
        }
        int other = withoutColumn.isEmpty() ? -1 : otherColumn(parent);
        int[] sources = new int[parent.children.size()];
        Arrays.fill(sources, -1);
        for (int i = 0; i < columns.length; i++) {
            if (columns[i] != null) {
                sources[parent.children.indexOf(columns[i])] = i;
            }
        }
        if (other >= 0) {
            sources[other] = fields.size();
        }
        return rows(fields, inner, withoutColumn, sources);
    }

    @SuppressWarnings("ReferenceEquality") // The constant is meant.
    private Mapper rows(List<Field> fields, @Nullable Mapper[] inner, List<Integer> withoutColumn, int[] sources) {
        int[] converted = IntStream.range(0, inner.length)
                .filter(i -> inner[i] != null && inner[i] != UNCHANGED)
                .toArray();
        return value -> {
            @Nullable Object[] values = (Object[]) value;
            if (!withoutColumn.isEmpty()) {
                ObjectNode json = JsonNodeFactory.instance.objectNode();
                for (int i : withoutColumn) {
                    otherFields.put(json, fields.get(i), values[i]);
                }
                values = Arrays.copyOf(values, fields.size() + 1);
                values[fields.size()] = json.isEmpty() ? null : json.toString();
            }
            for (int i : converted) {
                values[i] = Objects.requireNonNull(inner[i]).orNull(values[i]);
            }
            return new Row(sources, values);
        };
    }

    /** Returns the existing column of each field. All fields choose by their best key before any does by another. */
    private static @Nullable Node[] matching(List<Field> fields, Node parent) {
        Map<String, List<Node>> free = new HashMap<>();
        parent.children.forEach(child -> child.keys.forEach(
                key -> free.computeIfAbsent(key, _ -> new ArrayList<>()).add(child)));
        @Nullable Node[] columns = new Node[fields.size()];
        for (int rank = 0; rank < MAX_KEYS; rank++) {
            for (int i = 0; i < columns.length; i++) {
                Field field = fields.get(i);
                if (columns[i] == null && rank < field.keys().size()) {
                    Node found = free.getOrDefault(field.keys().get(rank), List.of()).stream()
                            .filter(column -> fits(field.type(), column))
                            .findFirst()
                            .orElse(null);
                    if (found != null) {
                        found.keys.forEach(
                                key -> Objects.requireNonNull(free.get(key)).remove(found));
                    }
                    columns[i] = found;
                }
            }
        }
        return columns;
    }

    private static void remember(Field field, Node column) {
        for (String key : field.keys()) {
            if (column.keys.size() < MAX_KEYS && key.length() <= MAX_KEY_LENGTH && !column.keys.contains(key)) {
                column.keys.add(key);
            }
        }
    }

    /** Returns the position of a struct's {@link ColumnNames#OTHER}, which does not count against the limit. */
    private int otherColumn(Node parent) {
        for (int i = 0; i < parent.children.size(); i++) {
            if (parent.children.get(i).name.equals(ColumnNames.OTHER)) {
                return i;
            }
        }
        add(parent, ColumnNames.OTHER, Scalar.JSON);
        return parent.children.size() - 1;
    }
}
