package io.barnabas.tables.rules;

import io.barnabas.net.feature.table.shared.Column;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import java.util.List;
import java.util.Optional;
import org.apache.iceberg.Schema;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/** Relates the types of values to those of columns, and those to Iceberg's. */
public final class ColumnTypes {
    private ColumnTypes() {}

    /** Returns the type of a new column. */
    static String of(DataType type) {
        return switch (type) {
            case DataType.Struct _ -> Column.STRUCT;
            case DataType.ListOf _ -> Column.LIST;
            case DataType.MapOf _ -> Column.MAP;
            case DataType.Decimal(int precision, int scale) -> "decimal(" + precision + "," + scale + ")";
            case Scalar scalar ->
                switch (scalar) {
                    case BOOLEAN -> "boolean";
                    case INT -> "int";
                    case LONG -> "long";
                    case FLOAT -> "float";
                    // Iceberg cannot turn a column of longs into doubles when the first fraction comes.
                    case DOUBLE, WHOLE_NUMBER -> "double";
                    case STRING -> "string";
                    case JSON, NOTHING -> Column.JSON;
                    case BYTES -> "binary";
                    case DATE -> "date";
                    case TIMESTAMP -> "timestamptz";
                    case LOCAL_TIMESTAMP -> "timestamp";
                };
        };
    }

    /** Returns the type that a column needs to hold values of a type without parts too; empty if it cannot be widened to one. */
    static Optional<String> widened(String column, DataType type) {
        String wanted = of(type);
        if (wanted.equals(column) || (type == Scalar.INT && column.equals("double"))) {
            return Optional.of(column);
        } else if (type == Scalar.WHOLE_NUMBER && (column.equals("long") || column.equals("int"))) {
            return Optional.of("long");
        } else if (type instanceof DataType.Decimal decimal && column.startsWith("decimal")) {
            Types.DecimalType present = (Types.DecimalType) Types.fromPrimitiveString(column);
            return present.scale() == decimal.scale()
                    ? Optional.of(present.precision() > decimal.precision() ? column : wanted)
                    : Optional.empty();
        }
        for (List<String> pair : List.of(List.of("int", "long"), List.of("float", "double"))) {
            if (pair.contains(column) && pair.contains(wanted)) {
                return Optional.of(pair.getLast());
            }
        }
        return Optional.empty();
    }

    /** Whether a column can hold the values of a type, perhaps after it is widened. */
    static boolean fits(DataType type, ColumnNode column) {
        return switch (type) {
            // The fields of a record would otherwise stand beside the branch that has them in newer rows.
            case DataType.Struct struct ->
                column.type.equals(Column.STRUCT)
                        && column.children.stream()
                                .flatMap(child -> child.sources.stream())
                                .limit(1)
                                .allMatch(source -> isUnion(source.struct()) == isUnion(struct.name()));
            case DataType.ListOf list ->
                column.type.equals(Column.LIST) && fits(list.element(), column.children.getFirst());
            case DataType.MapOf map ->
                column.type.equals(Column.MAP)
                        && column.children.getFirst().type.equals(of(map.key()))
                        && fits(map.value(), column.children.getLast());
            default -> type == Scalar.NOTHING || widened(column.type, type).isPresent();
        };
    }

    private static boolean isUnion(String struct) {
        return struct.equals(DataType.Struct.UNION);
    }

    /** Whether a value of a type can be anything but null or empty. A column cannot be made for any other. */
    static boolean hasValues(DataType type) {
        return switch (type) {
            case DataType.Struct struct -> struct.fields().stream().anyMatch(field -> hasValues(field.type()));
            case DataType.ListOf list -> hasValues(list.element());
            case DataType.MapOf map -> hasValues(map.value());
            default -> type != Scalar.NOTHING;
        };
    }

    /** Returns Iceberg's schema. Every column is optional. */
    public static Schema schemaOf(Column root) {
        return new Schema(typeOf(root).asStructType().fields());
    }

    private static Type typeOf(Column column) {
        List<Column> children = column.children();
        return switch (column.type()) {
            case Column.STRUCT ->
                Types.StructType.of(children.stream()
                        .map(child -> Types.NestedField.optional(child.id(), child.name(), typeOf(child)))
                        .toList());
            case Column.LIST -> Types.ListType.ofOptional(children.getFirst().id(), typeOf(children.getFirst()));
            case Column.MAP ->
                Types.MapType.ofOptional(
                        children.getFirst().id(),
                        children.getLast().id(),
                        typeOf(children.getFirst()),
                        typeOf(children.getLast()));
            case Column.JSON -> Types.StringType.get();
            default -> Types.fromPrimitiveString(column.type());
        };
    }
}
