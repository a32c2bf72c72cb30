package io.barnabas.net.feature.table.shared;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A column of a table, from which Iceberg's schema is made.
 *
 * @param id Iceberg's field id
 * @param type Iceberg's name of a type without parts, or one of the constants here
 * @param keys identify the fields of records whose values the column takes
 * @param children the fields of a struct, the element of a list, or the key and value of a map
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
public record Column(int id, String name, String type, List<String> keys, List<Column> children) {
    public static final String STRUCT = "struct";
    public static final String LIST = "list";
    public static final String MAP = "map";

    /** A string that holds JSON text. */
    public static final String JSON = "json";

    public Column {
        keys = Objects.requireNonNullElse(keys, List.of());
        children = Objects.requireNonNullElse(children, List.of());
    }

    /** Returns the types of all columns below this one, by their paths. */
    public Map<String, String> typesByPath() {
        Map<String, String> types = new LinkedHashMap<>();
        children.forEach(child -> child.collect("", types));
        return types;
    }

    private void collect(String prefix, Map<String, String> types) {
        if (!type.equals(STRUCT)) {
            types.put(prefix + name, type);
        }
        children.forEach(child -> child.collect(prefix + name + ".", types));
    }
}
