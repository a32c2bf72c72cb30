package io.barnabas.net.feature.balance.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Some partitions of a node. Each search goes on where the last one has stopped, so that all get their turn. A partition that
 * has left is removed only when a search meets it, which makes a move cost nothing here.
 */
final class Ring {

    private final Predicate<Placed> belongs;
    private final List<Placed> entries = new ArrayList<>();
    private int cursor;

    Ring(Predicate<Placed> belongs) {
        this.belongs = belongs;
    }

    void add(Placed partition) {
        entries.add(partition);
    }

    /** The number of calls of {@link #next} that meet every partition. */
    int size() {
        return entries.size();
    }

    /** Returns the next entry; null for one that has left. */
    @Nullable
    Placed next() {
        if (entries.isEmpty()) {
            return null;
        }
        if (cursor >= entries.size()) {
            cursor = 0;
        }
        Placed partition = entries.get(cursor);
        if (belongs.test(partition)) {
            cursor++;
            return partition;
        }
        entries.set(cursor, entries.getLast());
        entries.removeLast();
        return null;
    }

    Stream<Placed> stream() {
        return entries.stream().filter(belongs);
    }
}
