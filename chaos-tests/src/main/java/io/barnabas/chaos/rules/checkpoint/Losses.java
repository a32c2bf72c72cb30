package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.history.Write;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides which records the primary must have at a checkpoint, by the losses that the manual allows. */
final class Losses {

    private final Facts facts;
    private final Map<Long, List<LogContent.Entry>> found;
    private final Set<Long> saved;
    private final Map<Long, Long> required = new HashMap<>();

    private Losses(Facts facts, LogContent primary) {
        this.facts = facts;
        this.found = primary.byNumber();
        this.saved = facts.numbers(LogContent.Role.SAVED);
    }

    /** Returns the offset of each required record by its number, or -1 if any will do. A later row may replace a row. */
    static Map<Long, Long> required(Facts facts, LogContent primary) {
        Losses losses = new Losses(facts, primary);
        facts.first(Round.class).ifPresentOrElse(losses::applyForks, () -> {
            facts.writes().stream().filter(facts::isDurable).forEach(losses::applyExcuses);
            if (primary.isCommitted()) {
                rowsByKey(facts.writes()).forEach(losses::applyTombstone);
            }
        });
        return losses.required;
    }

    private void applyForks(Round round) {
        facts.earlierStandby().stream()
                .flatMap(LogContent::entries)
                .forEach(entry -> required.put(entry.number(), entry.offset()));
        // The source may have compacted a row away because of a later one that the standby lacks.
        Set<String> replaced = new HashSet<>();
        for (Write write : facts.writes(round).reversed()) {
            boolean mayBeLost = (write.isRow() && replaced.contains(write.key()))
                    || (round.isBeyondFork(write) && saved.contains(write.number()));
            if (write.isCommitted() && (round.drained() || !mayBeLost)) {
                required.put(write.number(), write.offset());
            }
            if (write.isRow() && round.isBeyondFork(write)) {
                replaced.add(write.key());
            }
        }
    }

    private void applyExcuses(Write write) {
        Set<Excuse.Kind> kinds = facts.excuses(write);
        List<Excuse> excuses = facts.all(Excuse.class);
        boolean isSaved = kinds.contains(Excuse.Kind.FAILOVER) && saved.contains(write.number());
        List<LogContent.Entry> places = found.get(write.number());
        if (places != null) {
            // A record that a failover has lost may have been sent again.
            required.put(
                    write.number(),
                    write.hasOffset() && !isSaved
                            ? write.offset()
                            : places.getFirst().offset());
            return;
        }
        Set<String> reduced =
                facts.first(Fact.Stored.class).map(Fact.Stored::reduced).orElse(Set.of());
        // A failover may have announced only later losses.
        boolean isExcused = isSaved
                ? kinds.stream().anyMatch(Excuse.Kind::isDamage)
                        || excuses.stream().noneMatch(excuse -> excuse.kept().contains(write.key()))
                : excuses.stream().anyMatch(excuse -> excuse.allowsLossOf(write, reduced));
        if (!isExcused) {
            required.put(write.number(), write.offset());
        }
    }

    /** Compaction may remove a tombstone only with all values of its key, so a deleted key that returns has lost it. */
    private void applyTombstone(List<Write> rows) {
        boolean isDeleted = rows.stream().anyMatch(row -> row.is(Write.Kind.TOMBSTONE) && !row.isAborted())
                && rows.stream().noneMatch(row -> found.containsKey(row.number()));
        rows.stream()
                .filter(row ->
                        !isDeleted && row.isCommitted() && facts.excuses(row).isEmpty())
                .forEach(row -> required.put(row.number(), row.offset()));
    }

    private static Collection<List<Write>> rowsByKey(List<Write> writes) {
        return writes.stream()
                .filter(Write::isRow)
                .collect(Collectors.groupingBy(Write::key))
                .values();
    }
}
