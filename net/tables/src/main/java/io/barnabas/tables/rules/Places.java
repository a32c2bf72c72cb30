package io.barnabas.tables.rules;

import io.barnabas.net.feature.table.shared.Column;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Numbers the columns below a column, so that all that can take the same field have the same number. {@link Columns} chooses
 * among those by the types and keys that they have at the time, so a record that is converted again can go to another of them.
 */
final class Places {
    private static final Places NONE = new Places(Column.of(0, "", ""));

    private final int[] numbers;
    private final List<Places> children;

    Places(Column column) {
        List<SortedSet<String>> related = new ArrayList<>();
        for (Column child : column.children()) {
            SortedSet<String> keys = new TreeSet<>(keysOf(child));
            List<SortedSet<String>> sharing = related.stream()
                    .filter(other -> !Collections.disjoint(other, keys))
                    .toList();
            related.removeAll(sharing);
            sharing.forEach(keys::addAll);
            related.add(keys);
        }
        this.numbers = column.children().stream()
                .mapToInt(child -> related.stream()
                        .filter(keys -> keys.containsAll(keysOf(child)))
                        .findFirst()
                        .orElseThrow()
                        .first()
                        .hashCode())
                .toArray();
        this.children = column.children().stream().map(Places::new).toList();
    }

    private static List<String> keysOf(Column column) {
        return column.keys().isEmpty()
                ? List.of(column.name())
                : Stream.concat(
                                column.keys().stream(),
                                column.sources().stream().map(source -> source.struct() + "#" + source.id()))
                        .toList();
    }

    /** A row can have more columns than the table, if its record now decodes to other fields. */
    int numberOf(int position) {
        return position < numbers.length ? numbers[position] : position;
    }

    Places at(int position) {
        return position < children.size() ? children.get(position) : NONE;
    }
}
