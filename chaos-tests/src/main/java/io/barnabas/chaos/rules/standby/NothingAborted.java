package io.barnabas.chaos.rules.standby;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that both clusters and the lost records have only what clients may have committed, and each record once. */
final class NothingAborted implements RoundChecker {

    private final Map<RecordId, Write.Outcome> outcomes = new HashMap<>();

    @Override
    public String promise() {
        return "no record appears that was aborted, never sent, or is there already";
    }

    @Override
    public void check(Round round, Findings findings) {
        round.writes().forEach(write -> outcomes.put(write.id(), write.outcome()));
        findings.checked(round.writes().size());
        check(round, "the new primary", round.readings().primary(), findings);
        check(round, "the old source", round.readings().follower(), findings);
        check(round, "the topic of lost records", round.readings().lost(), findings);
    }

    private void check(Round round, String where, Logs logs, Findings findings) {
        Set<RecordId> seen = new HashSet<>();
        logs.partitions().forEach((partition, entries) -> {
            for (Logs.Entry entry : entries) {
                Optional<String> fault =
                        seen.add(entry.id()) ? fault(round, entry.id()) : Optional.of("is a duplicate");
                fault.ifPresent(present -> findings.broken(
                        round.says(where + " has record " + entry.id() + " at " + partition + "@" + entry.offset()
                                + ", which " + present),
                        Place.of(partition, entry.offset())));
            }
        });
    }

    private Optional<String> fault(Round round, RecordId id) {
        Write.Outcome outcome = outcomes.get(id);
        if (outcome == null) {
            // The next round's clients are still writing.
            return id.round() == round.number() + 1 ? Optional.empty() : Optional.of("was never sent");
        }
        return outcome == Write.Outcome.ABORTED ? Optional.of("was aborted") : Optional.empty();
    }

    @Override
    public Optional<String> undecided() {
        return outcomes.containsValue(Write.Outcome.ABORTED)
                ? Optional.empty()
                : Optional.of("no transaction was aborted");
    }
}
