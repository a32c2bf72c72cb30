package io.barnabas.metadata.rules.claim;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The renewals that a cluster knows as its own. By these it judges the record that it finds in the store.
 *
 * @param pending stays until the store shows its outcome, because a write without a response may still take effect
 * @param earlierRuns the runs before that of {@code last}, oldest first
 */
public record Renewals(
        @Tag(1) OwnerRecord last,
        @Tag(2) Optional<OwnerRecord> pending,
        @Tag(3) List<Run> earlierRuns) {

    static final Renewals NONE = new Renewals(OwnerRecord.NONE, Optional.empty(), List.of());

    /** A record of an older run counts as foreign, which an operator can overrule. */
    static final int MAX_RUNS = 16;

    /** The part of a run that belongs to this cluster's history. The copy that has continued the run has later counters. */
    public record Run(@Tag(1) String id, @Tag(2) long lastCounter) {}

    /** The meaning of the record that is in the store. */
    public enum Standing {
        /** It is the pending one. */
        RENEWED,
        /** It is the last one. */
        UNCHANGED,
        /** It is an earlier one of this cluster, as in a copy of the bucket. */
        ANCESTOR,
        /** There is none, or it is damaged. */
        MISSING,
        /** Another copy of the cluster wrote it, whatever its counter. */
        FOREIGN
    }

    public Renewals {
        earlierRuns = List.copyOf(earlierRuns);
    }

    public Standing standing(OwnerRecord found) {
        if (pending.filter(next -> next.token().equals(found.token())).isPresent()) {
            return Standing.RENEWED;
        } else if (found.token().equals(last.token())) {
            return Standing.UNCHANGED;
        } else if (!found.exists()) {
            return Standing.MISSING;
        }
        return runs().anyMatch(run -> found.run().equals(Optional.of(run.id())) && found.counter() <= run.lastCounter())
                ? Standing.ANCESTOR
                : Standing.FOREIGN;
    }

    private Stream<Run> runs() {
        return Stream.concat(earlierRuns.stream(), last.run().map(id -> new Run(id, last.counter())).stream());
    }

    /** Returns the undo periods that cover all writes of other owners since this cluster's last renewal; none if some are not covered. */
    List<Long> undoable(OwnerRecord found) {
        return standing(found) == Standing.FOREIGN
                ? found.undoPeriods().stream()
                        .dropWhile(undoPeriod -> !followsOwnRecord(undoPeriod, found))
                        .toList()
                : List.of();
    }

    private boolean followsOwnRecord(long undoPeriod, OwnerRecord found) {
        String replaced = found.replaced().get(undoPeriod);
        return Stream.concat(Stream.of(last), pending.stream())
                // Release 0.4.0 has stored only the counter, and a missing record has no token.
                .anyMatch(own -> replaced == null || !own.exists()
                        ? undoPeriod == own.counter() + 1
                        : replaced.equals(own.token()));
    }

    /** Returns the pending record if it was drawn for the one that is in the store, and so may be written again. */
    Optional<OwnerRecord> repeatableOver(OwnerRecord found) {
        return pending.filter(next -> found.token()
                .equals(next.descent() == null ? last.token() : next.descent().previous()));
    }

    Renewals withPending(OwnerRecord next) {
        return new Renewals(last, Optional.of(next), earlierRuns);
    }

    /** Returns the renewals after a record has become this cluster's last one. */
    Renewals after(OwnerRecord next) {
        List<Run> runs =
                runs().filter(run -> !next.run().equals(Optional.of(run.id()))).toList();
        return new Renewals(next, Optional.empty(), runs.subList(Math.max(0, runs.size() - MAX_RUNS), runs.size()));
    }
}
