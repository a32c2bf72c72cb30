package io.barnabas.net.broker.gossip.rules;

import static java.util.Objects.requireNonNull;

import io.barnabas.net.admin.message.Shared;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A bounded set whose contents do not depend on the order in which entries arrive, or on how often. So nodes that pass their entries on
 * to each other end with the same set. Each change has a position, by which a sender finds what it has not sent yet. For any thread.
 */
public final class SharedEntries<T extends Shared> {

    private static final Comparator<Shared> BY_TIME =
            Comparator.comparingLong(Shared::timeMs).thenComparing(Shared::id);

    private final int mostInGroup;
    private final NavigableMap<Long, T> byPosition = new TreeMap<>();
    private final Map<String, Long> positions = new HashMap<>();
    private final Map<String, NavigableSet<T>> groups = new HashMap<>();
    private long last;

    /** Some changes, and the position after which to go on. */
    public record Changes<T>(List<T> entries, long position) {}

    public SharedEntries(int mostInGroup) {
        this.mostInGroup = mostInGroup;
    }

    /** Adds an entry, unless it is known, or older than all of a full group. */
    public synchronized void add(T entry) {
        Optional<T> known = find(entry.id());
        if (known.filter(old -> old.version() >= entry.version()).isPresent()) {
            return;
        }
        known.ifPresent(this::remove);
        NavigableSet<T> group = groups.computeIfAbsent(entry.group(), _ -> new TreeSet<>(BY_TIME));
        group.add(entry);
        positions.put(entry.id(), ++last);
        byPosition.put(last, entry);
        if (group.size() > mostInGroup) {
            remove(group.first());
        }
    }

    private void remove(T entry) {
        byPosition.remove(requireNonNull(positions.remove(entry.id())));
        NavigableSet<T> group = requireNonNull(groups.get(entry.group()));
        group.remove(entry);
        if (group.isEmpty()) {
            groups.remove(entry.group());
        }
    }

    /** Removes the entries before a time. */
    public synchronized void removeBefore(long timeMs) {
        groups.values().stream()
                .flatMap(group -> group.stream().takeWhile(entry -> entry.timeMs() < timeMs))
                .toList()
                .forEach(this::remove);
    }

    public synchronized Optional<T> find(String id) {
        return Optional.ofNullable(positions.get(id)).map(byPosition::get);
    }

    /** Returns the entries, the earliest first. */
    public synchronized List<T> all() {
        return byPosition.values().stream().sorted(BY_TIME).toList();
    }

    public synchronized int size() {
        return positions.size();
    }

    /** Returns the first entries that have changed after a position; 0 is before all. */
    public synchronized Changes<T> after(long position, int most) {
        List<Map.Entry<Long, T>> changed = byPosition.tailMap(position, false).entrySet().stream()
                .limit(most)
                .toList();
        return new Changes<>(
                changed.stream().map(Map.Entry::getValue).toList(),
                changed.isEmpty() ? position : changed.getLast().getKey());
    }
}
