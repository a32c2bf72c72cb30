package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.history.Write;
import java.util.Set;

/** Checks that a reverse saves no record that the new primary has. {@link Losses} excuses only saved records. */
public final class OnlyLostRecordsSaved extends FactChecker {

    private boolean hasRounds;
    private boolean anyLost;

    public OnlyLostRecordsSaved() {
        super("lost.TOPIC has only records that the new primary lacks");
    }

    @Override
    public void check(Facts facts) {
        for (Round round : facts.all(Round.class)) {
            hasRounds = true;
            Set<Long> kept = facts.numbers(LogContent.Role.PRIMARY);
            Set<Long> saved = facts.numbers(LogContent.Role.SAVED);
            for (Write write : facts.committed(round)) {
                if (!write.isRow()) {
                    boolean isKept = kept.contains(write.number());
                    anyLost |= round.isBeyondFork(write) && !isKept;
                    require(
                            !isKept || !saved.contains(write.number()),
                            () -> facts.prefix() + write + " is among the lost records, but the new primary has it");
                }
            }
        }
    }

    @Override
    public void ended(long timeNs) {
        if (hasRounds && !anyLost) {
            findings.undecided("no failover lost an acknowledged record");
        }
    }
}
