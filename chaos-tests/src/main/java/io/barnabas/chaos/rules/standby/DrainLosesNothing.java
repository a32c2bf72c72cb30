package io.barnabas.chaos.rules.standby;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;

/** Checks that the new primary has every record after a planned switch. {@link GroupsContinue} checks the offsets. */
final class DrainLosesNothing implements RoundChecker {

    @Override
    public String promise() {
        return "a drain loses nothing";
    }

    @Override
    public void check(Round round, Findings findings) {
        if (!round.drained()) {
            return;
        }
        RecordLookup primary = new RecordLookup(round.readings().primary());
        for (Write write : round.committed()) {
            findings.checked();
            if (write.offset() >= round.fork(write.partition()) || !primary.keeps(write)) {
                findings.broken(
                        round.says("the drain ended at offset " + round.fork(write.partition()) + " without " + write),
                        Place.of(write.partition(), write.offset()));
            }
        }
    }
}
