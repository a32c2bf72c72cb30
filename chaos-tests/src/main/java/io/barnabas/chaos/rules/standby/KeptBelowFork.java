package io.barnabas.chaos.rules.standby;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;

/** Checks that the new primary has all records below the reported ends, and all that it had before the faults. */
final class KeptBelowFork implements RoundChecker {

    @Override
    public String promise() {
        return "each acknowledged record below the reported end is at its offset";
    }

    @Override
    public void check(Round round, Findings findings) {
        RecordLookup primary = new RecordLookup(round.readings().primary());
        for (Write write : round.committed()) {
            if (write.offset() < round.fork(write.partition())) {
                findings.checked();
                if (!primary.keeps(write) && !round.isReplacedBeyondFork(write)) {
                    findings.broken(
                            round.says("the new primary is missing " + write + ", although the reported end is "
                                    + round.fork(write.partition())),
                            Place.of(write.partition(), write.offset()));
                }
            }
        }
        round.readings().before().partitions().forEach((partition, entries) -> {
            for (Logs.Entry entry : entries) {
                if (!primary.keeps(partition, entry.offset(), entry.id(), entry.key())) {
                    findings.broken(
                            round.says("the new primary no longer has record " + entry.id() + " at " + partition + "@"
                                    + entry.offset()),
                            Place.of(partition, entry.offset()));
                }
            }
        });
    }
}
