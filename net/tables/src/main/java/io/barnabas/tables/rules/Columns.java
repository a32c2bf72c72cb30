package io.barnabas.tables.rules;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.net.feature.table.shared.Column;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Field;
import io.barnabas.net.schema.format.typed.DataType.Origin;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;

/**
 * Maps values to the columns of a table, and adds, widens or renames the columns that they need. {@link FieldMatching} chooses
 * them. No column is ever dropped, so no order of schemas loses a value.
 */
public final class Columns {
    /** Each column takes buffers while a file is written, in the converter and in every reader. */
    public static final int MAX_COLUMNS = 500;

    /** JSON has a type for each combination of its fields. */
    private static final int MAX_CACHED_FIELDS = 60_000;

    private static final Mapper UNCHANGED = value -> value;

    private final ColumnNode root;
    private final Map<Shape, Mapper> mappers = new HashMap<>();
    private final ValueJson otherFields = new ValueJson();
    private final Set<Notice> notices = EnumSet.noneOf(Notice.class);
    private final Recent values = new Recent(false);
    private final Recent keys = new Recent(true);
    private int lastId;
    private int version;
    private int cachedFields;

    /** The rank of the schema whose mapper is being made. */
    private long rank;

    /**
     * The schema of a value.
     *
     * @param id null if it is not in the registry
     * @param rank is higher for a newer schema
     */
    public record Version(@Nullable Integer id, long rank) {}

    private record Shape(DataType type, @Nullable Integer schemaId, boolean isKey) {}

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

    /** The mapper of the last key or value. Most records have the very same type as the one before. */
    private final class Recent {
        private final boolean isKey;
        private @Nullable DataType lastType;
        private @Nullable Integer lastSchemaId;
        private int lastVersion;
        private Mapper lastMapper = UNCHANGED;

        Recent(boolean isKey) {
            this.isKey = isKey;
        }

        @SuppressWarnings("ReferenceEquality")
        StructLike map(DataType type, Object value, Version schema) {
            if (type != lastType || !Objects.equals(schema.id(), lastSchemaId) || lastVersion != version) {
                lastMapper = mapperOf(new Shape(type, schema.id(), isKey), schema.rank());
                lastType = type;
                lastSchemaId = schema.id();
                lastVersion = version;
            }
            otherFields.reset();
            return (StructLike) lastMapper.map(value);
        }
    }

    public Columns(Column stored) {
        this.root = new ColumnNode(stored, null);
        this.lastId = root.highestId();
    }

    /** Returns what the values so far have made necessary to report. */
    public Set<Notice> notices() {
        return notices;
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
    public StructLike map(DataType type, Object value, Version schema) {
        return values.map(type, value, schema);
    }

    /** As {@link #map}, for a row that has only the column {@code _key}. */
    public StructLike mapKey(DataType type, Object key, Version schema) {
        return keys.map(type, key, schema);
    }

    private Mapper mapperOf(Shape shape, long schemaRank) {
        Mapper mapper = mappers.get(shape);
        if (mapper == null) {
            int before = version;
            rank = schemaRank;
            mapper = shape.type() instanceof DataType.Struct struct && !shape.isKey()
                    ? fields(struct, root)
                    : single(shape.isKey() ? Column.KEY_FIELD : "value", shape.type());
            if (version != before || cachedFields > MAX_CACHED_FIELDS) {
                mappers.clear();
                cachedFields = 0;
            }
            mappers.put(shape, mapper);
            cachedFields += sizeOf(shape.type());
        }
        return mapper;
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

    private Mapper single(String name, DataType type) {
        Field field = new Field(name, rank == 0 ? Origin.VALUE : Origin.SCHEMA, type);
        Mapper mapper = fields(new DataType.Struct("", List.of(field)), root);
        return value -> mapper.map(new Object[] {value});
    }

    /** Adds a column. A struct gets its fields when it is mapped. */
    private ColumnNode add(ColumnNode parent, String name, DataType type) {
        ColumnNode added = parent.add(++lastId, name, ColumnTypes.of(type));
        version++;
        if (type instanceof DataType.ListOf list) {
            add(added, "element", list.element());
        } else if (type instanceof DataType.MapOf map) {
            add(added, "key", map.key());
            add(added, "value", map.value());
        }
        return added;
    }

    /** An object whose names are data takes at most half of the free columns. The fields of {@code table.columns} have a reserve. */
    private boolean hasRoom(ColumnNode parent, Field field) {
        int free = (field.origin() == Origin.SETTING ? 2 : 1) * MAX_COLUMNS - lastId;
        if (free <= 0 || field.name().length() > ColumnNode.MAX_NAME_LENGTH) {
            return false;
        }
        for (ColumnNode struct = parent;
                field.origin() == Origin.VALUE && struct.parent != null;
                struct = struct.parent) {
            if (struct.ownSize() > free) {
                return false;
            }
        }
        return true;
    }

    private Mapper mapper(DataType type, ColumnNode column) {
        return switch (type) {
            case DataType.Struct struct -> fields(struct, column);
            case DataType.ListOf list -> items(mapper(list.element(), column.children.getFirst()));
            case DataType.MapOf map -> entries(mapper(map.value(), column.children.getLast()));
            case Scalar.NOTHING -> UNCHANGED;
            default -> scalar(type, column);
        };
    }

    private Mapper scalar(DataType type, ColumnNode column) {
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

    private Mapper fields(DataType.Struct struct, ColumnNode parent) {
        List<Field> fields = struct.fields();
        cachedFields += parent.children.size() / 16;
        FieldMatching matching = new FieldMatching(struct, parent, rank);
        @Nullable Mapper[] inner = new Mapper[fields.size()];
        List<Integer> withoutColumn = new ArrayList<>();
        for (int i = 0; i < inner.length; i++) {
            Field field = fields.get(i);
            if (matching.columnOf(i) == null && ColumnTypes.hasValues(field.type())) {
                if (hasRoom(parent, field)) {
                    matching.assign(i, add(parent, "", field.type()));
                } else {
                    withoutColumn.add(i);
                }
            }
            if (matching.columnOf(i) instanceof ColumnNode column) {
                inner[i] = mapper(field.type(), column);
            }
        }
        if (matching.finish()) {
            notices.add(Notice.SPLIT_FIELD);
        }
        version += matching.changesNames() ? 1 : 0;
        int other = withoutColumn.isEmpty() ? -1 : otherColumn(parent);
        int[] sources = new int[parent.children.size()];
        Arrays.fill(sources, -1);
        for (int i = 0; i < inner.length; i++) {
            if (matching.columnOf(i) instanceof ColumnNode column) {
                sources[parent.children.indexOf(column)] = i;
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

    /** Returns the position of a struct's {@link ColumnNames#OTHER}, which does not count against the limit. */
    private int otherColumn(ColumnNode parent) {
        notices.add(Notice.FIELDS_WITHOUT_COLUMNS);
        for (int i = 0; i < parent.children.size(); i++) {
            if (parent.children.get(i).name().equals(ColumnNames.OTHER)) {
                return i;
            }
        }
        add(parent, ColumnNames.OTHER, Scalar.JSON);
        return parent.children.size() - 1;
    }
}
