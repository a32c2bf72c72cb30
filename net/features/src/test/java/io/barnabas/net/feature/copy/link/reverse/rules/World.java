package io.barnabas.net.feature.copy.link.reverse.rules;

import io.barnabas.log.TruncationPoint;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One partition on both clusters, with its lost topic, its metadata and a group. A log is a string with a character for each
 * offset: a small letter for a committed record, a capital for one of an open transaction, and a dot for none.
 */
final class World {

    /** The generation in which the topic is closed. */
    static final long SEALED = 1;

    String old;
    String primary;

    /** The new primary's log without compaction. */
    String everOnPrimary;

    /** All records that were committed on the old cluster. */
    String acknowledged;

    List<LogRecord> lost = List.of();
    long generation = SEALED;

    /** The generation that the partition's leader knows. */
    long leaderGeneration;

    /** The truncation that the metadata have, and that the leader has yet to carry out; -1 for none. */
    int truncateTo = -1;

    boolean isActive;
    boolean isAborting;
    long groupOffset;

    /** The number of faults that have happened. */
    int faults;

    World(String old, String primary) {
        this.old = old;
        this.primary = primary;
        this.everOnPrimary = primary;
        this.acknowledged = old.replaceAll("[A-Z]", ".");
        this.groupOffset = old.length();
    }

    private World() {}

    World with(Consumer<World> change) {
        World next = new World();
        next.old = old;
        next.primary = primary;
        next.everOnPrimary = everOnPrimary;
        next.acknowledged = acknowledged;
        next.lost = lost;
        next.generation = generation;
        next.leaderGeneration = leaderGeneration;
        next.truncateTo = truncateTo;
        next.isActive = isActive;
        next.isAborting = isAborting;
        next.groupOffset = groupOffset;
        next.faults = faults;
        change.accept(next);
        return next;
    }

    static LogRecord record(long offset, char value) {
        return new LogRecord(offset, 0, null, StandardCharsets.US_ASCII.encode(String.valueOf(value)), List.of());
    }

    static Log.Chunk read(String log, long from) {
        int end = 0;
        while (end < log.length() && !Character.isUpperCase(log.charAt(end))) {
            end++;
        }
        List<LogRecord> records = new ArrayList<>();
        for (long offset = from; offset < end; offset++) {
            if (log.charAt((int) offset) != '.') {
                records.add(record(offset, log.charAt((int) offset)));
            }
        }
        return new Log.Chunk(records, Math.max(from, end), 0, end);
    }

    boolean hasOpenTransaction() {
        return !old.equals(old.toLowerCase(Locale.ROOT));
    }

    /** A leader with old metadata answers too, as if an earlier command had closed the topic and a later one had opened it. */
    TruncationPoint point(long offset, boolean beginsAnew) {
        if (hasOpenTransaction()) {
            return new TruncationPoint.NotReady("a transaction is open");
        }
        long safe = offset >= old.length() ? old.length() : beginsAnew ? 0 : offset;
        return new TruncationPoint.Found(leaderGeneration, old.length(), safe);
    }

    void append(List<LogRecord> records) {
        List<LogRecord> all = new ArrayList<>(lost);
        all.addAll(records);
        lost = all;
    }

    /** The original offsets and values in the lost topic, such as {@code 2c}. */
    List<String> saved() {
        return lost.stream()
                .map(record -> record.original().orElseThrow())
                .map(record -> record.offset() + text(record.value()))
                .toList();
    }

    private static String text(ByteBuffer value) {
        return StandardCharsets.US_ASCII.decode(value.duplicate()).toString();
    }

    /** Returns the invariant that this state violates. */
    Optional<String> violation() {
        String kept = truncateTo < 0 ? old : old.substring(0, truncateTo);
        List<String> saved = saved();
        List<String> needed = new ArrayList<>();
        for (int offset = 0; offset < acknowledged.length(); offset++) {
            char value = acknowledged.charAt(offset);
            if (value != '.' && !has(everOnPrimary, offset, value)) {
                needed.add(offset + "" + value);
                if (!has(kept, offset, value) && !saved.contains(needed.getLast())) {
                    return Optional.of("an acknowledged record is gone");
                }
            }
        }
        if (saved.stream().distinct().count() < saved.size()) {
            return Optional.of("a record is saved twice");
        }
        if (!needed.containsAll(saved)) {
            return Optional.of("a record is saved that was not lost");
        }
        if (isActive && (truncateTo >= 0 || !everOnPrimary.startsWith(old))) {
            return Optional.of("the link follows with other records than the new primary's");
        }
        return isActive && groupOffset > old.length() ? Optional.of("a group would skip records") : Optional.empty();
    }

    private static boolean has(String log, int offset, char value) {
        return offset < log.length() && log.charAt(offset) == value;
    }

    /** Lists the whole state, and so identifies it. */
    @Override
    public String toString() {
        return "old=" + old + " primary=" + primary + "/" + everOnPrimary + " acknowledged=" + acknowledged + " lost="
                + saved() + " generation=" + leaderGeneration + "/" + generation + " truncateTo=" + truncateTo
                + " active=" + isActive + " aborting=" + isAborting + " group=" + groupOffset + " faults=" + faults;
    }
}
