package io.barnabas.metadata.rules.group;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/** The deadlines of all groups in a shard; each deadline has one time, or none. */
final class Deadlines {

    /** The purpose of a deadline. */
    enum Kind {
        /** A member must have shown that it is alive. */
        SESSION,
        /** A member that was given an id must join with it. */
        PENDING_JOIN,
        /** The members of a classic group must have joined again, or the initial delay of a Streams group ends. */
        JOIN,
        /** The members of a classic group must have fetched their assignment. */
        SYNC,
        /** A member must have given up the partitions or tasks that it was told to. */
        REVOCATION,
        /** The regular expressions that members of a consumer group subscribe to must be resolved again. */
        REGEX
    }

    /**
     * Names a deadline. Comparable, since clients choose names: a map stays fast even when many have one hash code.
     *
     * @param member the member that the deadline is for, empty for the whole group
     */
    record Deadline(String group, Kind kind, String member) implements Comparable<Deadline> {

        private static final Comparator<Deadline> ORDER = Comparator.comparing(Deadline::group)
                .thenComparing(Deadline::kind)
                .thenComparing(Deadline::member);

        @Override
        public int compareTo(Deadline other) {
            return ORDER.compare(this, other);
        }
    }

    private record Entry(long atMs, long sequence, Deadline deadline) {}

    private final Map<Deadline, Entry> entries = new HashMap<>();
    private final TreeSet<Entry> byTime =
            new TreeSet<>(Comparator.comparingLong(Entry::atMs).thenComparingLong(Entry::sequence));
    private long sequence;

    /** Sets the time of a deadline, in place of the one that it had. */
    void set(String group, Kind kind, String member, long atMs) {
        Deadline deadline = new Deadline(group, kind, member);
        cancel(deadline);
        Entry entry = new Entry(atMs, sequence++, deadline);
        entries.put(deadline, entry);
        byTime.add(entry);
    }

    /** Removes the deadline, if it is set. */
    void cancel(String group, Kind kind, String member) {
        cancel(new Deadline(group, kind, member));
    }

    boolean isSet(String group, Kind kind, String member) {
        return entries.containsKey(new Deadline(group, kind, member));
    }

    /** Removes and returns the earliest deadline that has passed. */
    Optional<Deadline> nextPassed(long nowMs) {
        if (byTime.isEmpty() || byTime.first().atMs() > nowMs) {
            return Optional.empty();
        }
        Deadline passed = byTime.first().deadline();
        cancel(passed);
        return Optional.of(passed);
    }

    /** The earliest time of a deadline. */
    OptionalLong earliestMs() {
        return byTime.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(byTime.first().atMs());
    }

    private void cancel(Deadline deadline) {
        Entry entry = entries.remove(deadline);
        if (entry != null) {
            byTime.remove(entry);
        }
    }
}
