package io.barnabas.net.feature.table.shared;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/**
 * A column of a table, from which Iceberg's schema is made.
 *
 * @param id Iceberg's field id
 * @param type Iceberg's name of a type without parts, or one of the constants here
 * @param keys the name of the field that it holds; empty if it holds none. Release 0.4.0 added the field's other names and numbers
 * @param sources the fields of schemas whose values it takes
 * @param isSecondary whether another column has the field's name, and this one takes the values that do not fit there
 * @param children the fields of a struct, the element of a list, or the key and value of a map
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Column(
        int id,
        String name,
        String type,
        List<String> keys,
        List<Source> sources,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isSecondary,
        List<Column> children) {
    public static final String STRUCT = "struct";
    public static final String LIST = "list";
    public static final String MAP = "map";

    /** A string that holds JSON text. */
    public static final String JSON = "json";

    /** The field of a column that holds a record's decoded key. */
    public static final String KEY_FIELD = "\0key";

    /** Release 0.4.0 identified a Protobuf field by this key. */
    public static final Pattern NUMBERED_KEY = Pattern.compile("(.+)#(\\d+)");

    /**
     * A field of one record or message type.
     *
     * @param struct the name of that type
     * @param rank that of the newest schema that has declared the field; 0 if none has
     * @param until the rank from which on this id means another field; 0 if it does not
     */
    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    public record Source(
            @JsonInclude String struct, @JsonInclude String id, long rank, long until) {}

    public Column {
        keys = Objects.requireNonNullElse(keys, List.of());
        sources = Objects.requireNonNullElse(sources, List.of());
        children = Objects.requireNonNullElse(children, List.of());
    }

    /** Returns a column that holds no field of a record. */
    public static Column of(int id, String name, String type, Column... children) {
        return new Column(id, name, type, List.of(), List.of(), false, List.of(children));
    }

    /** Returns the types of all columns below this one, by their paths. */
    public Map<String, String> typesByPath() {
        Map<String, String> types = new LinkedHashMap<>();
        forEachBelow("", (path, column) -> {
            if (!column.type.equals(STRUCT)) {
                types.put(path, column.type);
            }
        });
        return types;
    }

    /** Returns the names of the fields whose columns have other names, by the paths of those columns. */
    public Map<String, String> fieldsByPath() {
        Map<String, String> fields = new LinkedHashMap<>();
        forEachBelow(
                "",
                (path, column) -> column.names().stream()
                        .findFirst()
                        .filter(field -> !field.equals(column.name) && !field.equals(KEY_FIELD))
                        .ifPresent(field -> fields.put(path, field)));
        return fields;
    }

    /** Whether a column below this one holds the field with a path of {@code table.columns}, which passes through arrays. */
    public boolean hasField(String path) {
        return children.stream()
                .anyMatch(child -> type.equals(LIST)
                        ? child.hasField(path)
                        : child.names().stream()
                                .anyMatch(field -> path.equals(field)
                                        || (path.startsWith(field + ".")
                                                && child.hasField(path.substring(field.length() + 1)))));
    }

    private void forEachBelow(String prefix, BiConsumer<String, Column> action) {
        for (Column child : children) {
            action.accept(prefix + child.name, child);
            child.forEachBelow(prefix + child.name + ".", action);
        }
    }

    /** Returns the {@link #keys} without numbers. */
    public List<String> names() {
        List<String> names =
                keys.stream().filter(NUMBERED_KEY.asMatchPredicate().negate()).toList();
        return names.isEmpty() ? keys.stream().limit(1).toList() : names;
    }

    /** Whether a table of release 0.4.0 with these columns may have values under another name, or as a struct of their parts. */
    boolean mayMisplaceValues() {
        List<String> fields =
                children.stream().flatMap(child -> child.names().stream()).toList();
        return names().size() > 1
                || keys.contains("confluent.type.Decimal#1")
                || keys.contains("google.type.Date#1")
                || Set.copyOf(fields).size() < fields.size()
                || children.stream().anyMatch(Column::mayMisplaceValues);
    }
}
