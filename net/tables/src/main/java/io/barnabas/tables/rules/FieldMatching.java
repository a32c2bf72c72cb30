package io.barnabas.tables.rules;

import io.barnabas.net.feature.table.shared.Column.Source;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Field;
import io.barnabas.net.schema.format.typed.DataType.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the columns for the fields of one struct. A column that has the name of a current field holds that field:
 *
 * <ul>
 *   <li>A field follows Protobuf's number or Avro's aliases, and its column gets the name that the newest schema gives it.
 *   <li>A column that other fields share is not renamed. The renamed field leaves it.
 *   <li>Of the columns for the types of one field, that of the newest declared type has the name.
 * </ul>
 */
final class FieldMatching {
    private final DataType.Struct struct;
    private final List<Field> fields;
    private final ColumnNode parent;
    private final long rank;
    private final @Nullable ColumnNode[] columns;
    private final Set<ColumnNode> taken = new HashSet<>();
    private final Map<String, List<ColumnNode>> byId = new HashMap<>();
    private final Map<String, List<ColumnNode>> byField = new HashMap<>();
    private boolean needsNames;

    /** @param rank that of the struct's schema */
    FieldMatching(DataType.Struct struct, ColumnNode parent, long rank) {
        this.struct = struct;
        this.fields = struct.fields();
        this.parent = parent;
        this.rank = rank;
        this.columns = new ColumnNode[fields.size()];
        for (ColumnNode child : parent.children) {
            byField.computeIfAbsent(child.field, _ -> new ArrayList<>(1)).add(child);
            for (Source source : child.sources) {
                if (source.struct().equals(struct.name()) && (source.until() == 0 || rank < source.until())) {
                    byId.computeIfAbsent(source.id(), _ -> new ArrayList<>(1)).add(child);
                }
            }
        }
        matchAll(field -> withId(field, field.id()).filter(column -> holds(column, field) && !isLeftByAlias(column)));
        for (int found = -1; found < taken.size(); ) {
            found = taken.size();
            matchAll(this::byAlias);
        }
        matchAll(field -> withId(field, field.id()).filter(column -> follow(field, column, field.id())));
        matchAll(this::byName);
    }

    /** Returns the column of the field at a position; null if it has none. */
    @Nullable
    ColumnNode columnOf(int position) {
        return columns[position];
    }

    /** Gives a field a new column. */
    void assign(int position, ColumnNode column) {
        rename(column, fields.get(position));
        columns[position] = column;
        taken.add(column);
    }

    private void matchAll(Function<Field, Optional<ColumnNode>> search) {
        for (int i = 0; i < columns.length; i++) {
            if (columns[i] == null && search.apply(fields.get(i)).orElse(null) instanceof ColumnNode found) {
                columns[i] = found;
                taken.add(found);
            }
        }
    }

    /** Two branches of a union can have one name. */
    private String nameOf(Field field) {
        return struct.name().equals(DataType.Struct.UNION) ? field.id() : field.name();
    }

    private boolean holds(ColumnNode column, Field field) {
        return nameOf(field).equals(column.field);
    }

    private Stream<ColumnNode> free(Map<String, List<ColumnNode>> index, String key, Field field) {
        return index.getOrDefault(key, List.of()).stream()
                .filter(column -> !taken.contains(column) && ColumnTypes.fits(field.type(), column));
    }

    /** Of several columns that an id has meant, the first that it stopped meaning is that of an old schema. */
    private Optional<ColumnNode> withId(Field field, String id) {
        Function<ColumnNode, Source> source =
                column -> column.source(struct.name(), id).orElseThrow();
        return free(byId, id, field)
                .min(Comparator.<ColumnNode, Long>comparing(
                                column -> source.apply(column).until() - 1, Long::compareUnsigned)
                        .thenComparing(column -> !holds(column, field))
                        .thenComparing(column -> column.isSecondary)
                        .thenComparing(column -> -source.apply(column).rank()));
    }

    private Optional<ColumnNode> byName(Field field) {
        return free(byField, nameOf(field), field).min(Comparator.comparing(column -> column.isSecondary));
    }

    /** Whether another field may have an alias for a column, and so has the first choice. */
    private boolean isLeftByAlias(ColumnNode column) {
        return rank > column.rankIn(struct.name())
                && fields.stream()
                        .anyMatch(field ->
                                !holds(column, field) && field.aliases().contains(column.field));
    }

    /** An alias counts only while its field has no column, because it often stays in later schemas. */
    private Optional<ColumnNode> byAlias(Field field) {
        if (field.aliases().isEmpty()
                || withId(field, field.id()).or(() -> byName(field)).isPresent()) {
            return Optional.empty();
        }
        for (String alias : field.aliases()) {
            Optional<ColumnNode> found = withId(field, alias)
                    .or(() -> free(byField, alias, field)
                            .filter(column -> column.sources.isEmpty())
                            .findFirst())
                    .filter(column -> rank > column.rankIn(struct.name()) && follow(field, column, alias));
            if (found.isPresent()) {
                found.get().remember(new Source(struct.name(), alias, rank, rank));
                return found;
            }
        }
        return Optional.empty();
    }

    /** Returns whether a field stays in the column that an id has led to, and renames that for a newer schema. */
    private boolean follow(Field field, ColumnNode column, String id) {
        if (holds(column, field) || rank <= column.rankIn(struct.name())) {
            return true;
        }
        boolean isShared = column.sources.stream()
                        .anyMatch(source -> !source.struct().equals(struct.name())
                                || (source.id().equals(id) ? source.until() != 0 : source.until() == 0))
                || byField.getOrDefault(nameOf(field), List.of()).stream().anyMatch(this::hasOtherStructs);
        if (isShared) {
            column.source(struct.name(), id)
                    .ifPresent(source -> column.remember(new Source(struct.name(), id, source.rank(), rank)));
        } else {
            rename(column, field);
        }
        return !isShared;
    }

    private boolean hasOtherStructs(ColumnNode column) {
        return column.sources.stream()
                .anyMatch(source -> source.rank() > 0 && !source.struct().equals(struct.name()));
    }

    private void rename(ColumnNode column, Field field) {
        column.hold(nameOf(field), field.name());
        needsNames = true;
    }

    /** Whether {@link #finish} changes Iceberg's schema. */
    boolean changesNames() {
        return needsNames;
    }

    /** Stores the result in the columns, and returns whether values are now, or go, in a column without their field's name. */
    boolean finish() {
        boolean isSplit = false;
        for (int i = 0; i < columns.length; i++) {
            if (columns[i] instanceof ColumnNode column) {
                isSplit |= column.isSecondary && claimName(fields.get(i), column);
                remember(fields.get(i), column);
            }
        }
        return (needsNames && parent.nameChildren()) || isSplit;
    }

    /** Returns whether another column has the field too. */
    private boolean claimName(Field field, ColumnNode column) {
        Optional<ColumnNode> primary = parent.children.stream()
                .filter(other -> !other.isSecondary && Objects.equals(other.field, column.field))
                .findFirst();
        if (primary.isEmpty()) {
            column.isSecondary = false;
            return false;
        }
        ColumnNode other = primary.get();
        boolean isNewer =
                field.origin() == Origin.SCHEMA && rank > other.rankIn(struct.name()) && !hasOtherStructs(other);
        if (holds(column, field) && !taken.contains(other) && (isNewer || field.origin() == Origin.SETTING)) {
            column.displace(other);
            needsNames = true;
        }
        return true;
    }

    private void remember(Field field, ColumnNode column) {
        Optional<Source> known = column.source(struct.name(), field.id());
        long declared = field.origin() == Origin.VALUE ? 0 : rank;
        column.remember(new Source(
                struct.name(),
                field.id(),
                Math.max(declared, known.map(Source::rank).orElse(0L)),
                known.map(Source::until).filter(until -> rank < until).orElse(0L)));
        for (String alias : field.aliases()) {
            // Records of an older schema may still come.
            if (parent.children.stream().allMatch(other -> !alias.equals(other.field) || taken.contains(other))
                    && parent.children.stream()
                            .allMatch(other -> other.source(struct.name(), alias)
                                    .filter(source -> source.rank() < rank || source.until() != 0)
                                    .isEmpty())) {
                column.remember(new Source(struct.name(), alias, rank, rank));
            }
        }
    }
}
