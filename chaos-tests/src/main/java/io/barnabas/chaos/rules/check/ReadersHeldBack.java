package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.check.TransactionRecords.LastReading;

/** Checks that each {@code read_committed} consumer reaches the end of each partition in its final reading. */
public final class ReadersHeldBack implements Checker {

    @Override
    public String promise() {
        return "no transaction blocks consumers permanently";
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        for (LastReading reading : log.transactions().lastReadings()) {
            // A reading without a known end could not fail.
            findings.checked(reading.end() < 0 ? 0 : 1);
            if (!reading.isWhole()) {
                findings.broken(
                        "client " + reading.client() + " came to offset " + reading.next() + " of "
                                + reading.partition() + ", which ends at " + reading.end(),
                        Place.of(reading.partition(), reading.next()));
            }
        }
        return findings.judgement();
    }
}
