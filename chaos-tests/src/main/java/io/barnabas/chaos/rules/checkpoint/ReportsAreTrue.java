package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.history.Write;

/** Compares the results of searches, the ends of a drain and the sizes of ISRs with the records. */
public final class ReportsAreTrue extends FactChecker {

    public ReportsAreTrue() {
        super(Inspection.REPORTS.promise());
    }

    @Override
    public void check(Facts facts) {
        for (Fact.Lookup lookup : facts.all(Fact.Lookup.class)) {
            Write write = lookup.write();
            if (facts.excuses(write).isEmpty()) {
                require(
                        lookup.found().equals(write.partition() + ":" + write.offset()),
                        () -> write
                                + (lookup.found().isEmpty()
                                        ? " was not found by its key"
                                        : " was found at " + lookup.found()));
            }
        }
        facts.first(Round.class).filter(Round::drained).ifPresent(drain -> {
            for (Write write : facts.committed(drain)) {
                require(!drain.isBeyondFork(write), () -> facts.prefix() + "the drain ended without " + write);
            }
        });
        for (Fact.FinalState state : facts.all(Fact.FinalState.class)) {
            facts.first(Fact.Stored.class).ifPresent(stored -> checkReplication(state, stored, facts));
        }
    }

    private void checkReplication(Fact.FinalState state, Fact.Stored stored, Facts facts) {
        for (LogContent.Entry entry : facts.log(LogContent.Role.PRIMARY).stream()
                .flatMap(LogContent::entries)
                .toList()) {
            facts.write(entry.number()).filter(facts::isDurable).ifPresent(write -> {
                int disks = stored.counts().getOrDefault(write.key(), 0);
                int inSync = state.inSync().getOrDefault(entry.partition(), 0);
                require(
                        disks >= inSync || stored.uploaded().contains(write.key()),
                        () -> write + " is on " + disks + " disks, but the ISR has " + inSync + " replicas");
            });
        }
    }
}
