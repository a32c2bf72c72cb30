package io.barnabas.chaos.rules.everything;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Compares compacted topics with the changes that their producers made. Replicas that agree may still all be wrong. */
final class LastValuesKept {

    private LastValuesKept() {}

    static Findings of(Observations seen) {
        Findings findings =
                new Findings("a compacted topic has the last committed value of each key, and no deleted key");
        Map<String, List<RowChange>> byKey =
                seen.answers().rowChanges().stream().collect(Collectors.groupingBy(RowChange::key));
        seen.wholeState()
                .filter(FinalState::isCommitted)
                .ifPresent(state -> byKey.forEach((key, changes) -> {
                    RowChange first = changes.getFirst();
                    if (seen.excuses(first.topic(), first.sentMs()).isEmpty()) {
                        findings.checked();
                        problem(
                                        changes,
                                        state.find(key).stream()
                                                .map(FinalState.Position::offset)
                                                .toList())
                                .ifPresent(problem -> findings.broken(
                                        key + " (" + first.topic() + ") " + problem, Place.of(first.topic())));
                    }
                }));
        return findings;
    }

    /** @param read the offsets at which the key was read, in ascending order */
    private static Optional<String> problem(List<RowChange> changes, List<Long> read) {
        for (RowChange change : changes.reversed()) {
            if (change.outcome() == RowChange.Outcome.ABORTED) {
                if (read.contains(change.offset())) {
                    return Optional.of("was aborted at offset " + change.offset() + ", but is read");
                }
            } else if (change.isTombstone() && read.isEmpty()) {
                return Optional.empty();
            } else if (change.outcome() == RowChange.Outcome.COMMITTED
                    && change.offset() > (read.isEmpty() ? -1 : read.getLast())) {
                return Optional.of(
                        "was " + (change.isTombstone() ? "deleted" : "written") + " at offset " + change.offset()
                                + ", but is " + (read.isEmpty() ? "missing" : "last read at offset " + read.getLast()));
            }
        }
        return Optional.empty();
    }
}
