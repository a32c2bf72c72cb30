package io.barnabas.tables.rules;

import io.barnabas.net.feature.table.shared.Column;
import io.barnabas.net.feature.table.shared.Column.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A {@link Column} while records change it. */
final class ColumnNode {
    /** Names and sources are stored with every commit. */
    static final int MAX_NAME_LENGTH = 256;

    private static final int MAX_SOURCES = 8;

    final int id;
    final @Nullable ColumnNode parent;
    final List<ColumnNode> children = new ArrayList<>();
    final List<Source> sources;
    String type;
    boolean isSecondary;

    /** The name of its field; null if it holds none. */
    @Nullable
    String field;

    private String name;

    /** The text from which it gets a name; null while it has one. */
    private @Nullable String wantedName;

    /** The number of columns that it consists of. */
    private int size = 1;

    ColumnNode(Column column, @Nullable ColumnNode parent) {
        this.id = column.id();
        this.parent = parent;
        this.name = column.name();
        this.type = column.type();
        this.field = column.keys().isEmpty() ? null : column.keys().getFirst();
        this.sources = new ArrayList<>(column.sources());
        this.isSecondary = column.isSecondary();
        for (Column child : column.children()) {
            children.add(new ColumnNode(child, this));
            size += children.getLast().size;
        }
    }

    Column column() {
        return new Column(
                id,
                name,
                type,
                field == null ? List.of() : List.of(field),
                List.copyOf(sources),
                isSecondary,
                children.stream().map(ColumnNode::column).toList());
    }

    String name() {
        return name;
    }

    int highestId() {
        return children.stream().mapToInt(ColumnNode::highestId).reduce(id, Math::max);
    }

    ColumnNode add(int childId, String childName, String childType) {
        children.add(new ColumnNode(Column.of(childId, childName, childType), this));
        for (ColumnNode above = this; above != null; above = above.parent) {
            above.size++;
        }
        return children.getLast();
    }

    /** Returns its columns without those of its largest child, so that a struct does not answer for one wide field. */
    int ownSize() {
        return size - children.stream().mapToInt(child -> child.size).max().orElse(0);
    }

    /** Makes it a secondary column of another field. {@link #nameChildren} then names it. */
    void hold(String newField, String fieldName) {
        field = newField;
        wantedName = fieldName;
        isSecondary = true;
    }

    /** Makes it the column that has its field's name, in place of another. */
    void displace(ColumnNode primary) {
        isSecondary = false;
        wantedName = null;
        name = primary.name;
        primary.isSecondary = true;
        primary.wantedName = name;
    }

    /** Returns the rank of the newest schema of a struct that has declared its field. */
    long rankIn(String struct) {
        return sources.stream()
                .filter(source -> source.struct().equals(struct))
                .mapToLong(Source::rank)
                .max()
                .orElse(0);
    }

    private long rank() {
        return sources.stream().mapToLong(Source::rank).max().orElse(0);
    }

    Optional<Source> source(String struct, String fieldId) {
        return sources.stream()
                .filter(source -> source.struct().equals(struct) && source.id().equals(fieldId))
                .findFirst();
    }

    /** Adds or replaces a source. Without room for it, its field is still found by name. */
    void remember(Source source) {
        Optional<Source> known = source(source.struct(), source.id());
        if (known.isPresent()) {
            sources.set(sources.indexOf(known.get()), source);
        } else if (sources.size() < MAX_SOURCES
                && Math.max(source.struct().length(), source.id().length()) <= MAX_NAME_LENGTH) {
            sources.add(source);
        }
    }

    /**
     * Names the columns of this struct. A field whose name is valid gets a column of that name, the newest field first. The other
     * columns keep their names if those are still free.
     *
     * @return whether a column has lost its name to another field
     */
    boolean nameChildren() {
        ColumnNames names = new ColumnNames();
        Set<String> withPrimary = new HashSet<>();
        List<ColumnNode> unnamed = new ArrayList<>();
        for (ColumnNode child : children) {
            if (child.field == null) {
                names.take(child.name);
            } else {
                unnamed.add(child);
                if (!child.isSecondary) {
                    withPrimary.add(child.field);
                }
            }
        }
        unnamed.forEach(child -> child.isSecondary &= !withPrimary.add(child.field));
        for (ColumnNode child : unnamed.stream()
                .sorted(Comparator.comparingLong(ColumnNode::rank).reversed())
                .toList()) {
            String wanted = Objects.requireNonNull(child.field);
            if (!child.isSecondary && ColumnNames.plain(wanted).equals(wanted) && names.take(wanted)) {
                child.name = wanted;
                child.wantedName = null;
                unnamed.remove(child);
            }
        }
        unnamed.removeIf(child -> child.wantedName == null && names.take(child.name));
        boolean hasDisplaced = unnamed.stream().anyMatch(child -> child.wantedName == null);
        for (ColumnNode child : unnamed) {
            child.name = names.takeAny(Objects.requireNonNullElse(child.wantedName, child.field));
            child.wantedName = null;
        }
        return hasDisplaced;
    }
}
