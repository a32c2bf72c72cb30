package io.barnabas.chaos.rules.everything;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.chaos.rules.check.Success;
import java.util.List;
import java.util.Optional;

/** Compares the successes that the cluster and its commands have reported with the facts. */
final class ReportsAreTrue {

    private ReportsAreTrue() {}

    static Findings of(Observations seen) {
        Findings findings = Success.check(seen.answers().successes());
        for (Answers.Lookup lookup : seen.answers().lookups()) {
            if (seen.excuses(lookup.write()).isEmpty()) {
                findings.checked();
                if (!lookup.found().equals(Optional.of(lookup.write().position()))) {
                    lookup.write()
                            .report(
                                    findings,
                                    lookup.found()
                                            .map(place -> "was found at " + place)
                                            .orElse("was not found by its key"));
                }
            }
        }
        seen.state().ifPresent(state -> {
            findings.checked(state.inSync().size());
            state.failures().forEach(failure -> findings.broken(failure, Place.of("cluster")));
            state.copies().forEach(copy -> nothingAdded(seen.writes(), copy, findings));
            for (Write write : seen.acknowledged()) {
                for (FinalState.Position position : state.find(write.key())) {
                    replicated(write, state.inSync().getOrDefault(position.partition(), 0), seen.copies(), findings);
                    state.copies().forEach(copy -> copied(write, position, copy, findings));
                }
            }
        });
        return findings;
    }

    private static void replicated(Write write, int inSync, Observations.Copies copies, Findings findings) {
        findings.checked();
        int disks = copies.counts().getOrDefault(write.key(), 0);
        if (disks < inSync && !copies.uploaded().contains(write.key())) {
            write.report(findings, "is on " + disks + " disks, but the ISR has " + inSync + " replicas");
        }
    }

    private static void nothingAdded(List<Write> writes, FinalState.Copy copy, Findings findings) {
        for (Write write : writes) {
            if (write.isAborted() && copy.records().containsKey(write.key())) {
                write.report(findings, "was aborted, but is in " + copy.name());
            }
        }
    }

    private static void copied(Write write, FinalState.Position position, FinalState.Copy copy, Findings findings) {
        if (position.offset() < copy.ends().getOrDefault(position.partition(), 0L)) {
            findings.checked();
            if (!copy.records().getOrDefault(write.key(), List.of()).contains(position)) {
                write.report(findings, "is not at its offset in " + copy.name());
            }
        }
    }
}
