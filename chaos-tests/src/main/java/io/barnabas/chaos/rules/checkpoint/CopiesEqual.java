package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.history.Write;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares copies with the primary, below their ends. A standby has the same records and the same last value of each key,
 * so also no deleted key. A restored topic is older, so only the records that compaction must keep are compared.
 */
public final class CopiesEqual extends FactChecker {

    public CopiesEqual() {
        super("a current standby and a restored topic have the records of the primary");
    }

    @Override
    public void check(Facts facts) {
        facts.log(LogContent.Role.PRIMARY).ifPresent(primary -> {
            for (LogContent copy : facts.all(LogContent.class)) {
                if (copy.role() == LogContent.Role.STANDBY || copy.role() == LogContent.Role.RESTORED) {
                    compare(primary, copy, facts);
                }
            }
        });
    }

    private void compare(LogContent primary, LogContent copy, Facts facts) {
        // Compaction may remove the rows of the next round between the two readings.
        long lastRow = facts.first(Round.class).map(Round::lastWrite).orElse(Long.MAX_VALUE);
        Predicate<Write> compared = copy.role() == LogContent.Role.RESTORED
                ? facts::isDurable
                : write -> !facts.mayBeGone(write) && (!write.isRow() || write.number() <= lastRow);
        copy.ends().forEach((partition, end) -> {
            Map<String, LogContent.Entry> original = visible(primary.entries(partition), end, compared, facts);
            Map<String, LogContent.Entry> copied = visible(copy.entries(partition), end, compared, facts);
            Set<String> names = new LinkedHashSet<>(original.keySet());
            names.addAll(copied.keySet());
            for (String name : names) {
                require(
                        Objects.equals(original.get(name), copied.get(name)),
                        () -> facts.prefix() + name + " of " + partition + " is "
                                + Objects.toString(original.get(name), "missing") + " in the primary, but "
                                + Objects.toString(copied.get(name), "missing") + " in "
                                + copy.role().text());
            }
        });
    }

    /** Returns the record at each offset, or the last value of each key, by its name in a message. */
    private static Map<String, LogContent.Entry> visible(
            Stream<LogContent.Entry> entries, long end, Predicate<Write> compared, Facts facts) {
        Map<String, LogContent.Entry> visible = new LinkedHashMap<>();
        for (LogContent.Entry entry : entries.filter(one -> one.offset() < end).toList()) {
            facts.write(entry.number()).filter(compared).ifPresent(write -> {
                String name = write.isRow() ? "the key " + write.key() : "offset " + entry.offset();
                if (write.is(Write.Kind.TOMBSTONE)) {
                    visible.remove(name);
                } else {
                    visible.put(name, entry);
                }
            });
        }
        return visible;
    }
}
