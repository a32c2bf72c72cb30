package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.history.Write;

/**
 * Checks that a {@code read_committed} consumer never gets a record of an open or aborted transaction. Takes linear
 * time.
 */
public final class OnlyCommittedRead implements Checker {

    private long aborted;
    private boolean needsAborts;

    @Override
    public String promise() {
        return "read_committed consumers see only committed records";
    }

    @Override
    public void check(Facts facts) {
        aborted = facts.writes().stream().filter(Write::isAborted).count();
        needsAborts = facts.first(Round.class).isPresent();
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        findings.checked(log.transactions().read() + aborted);
        if (needsAborts && aborted == 0) {
            findings.undecided("no transaction was aborted");
        }
        for (TransactionRecords.Uncommitted shown : log.transactions().uncommitted()) {
            findings.broken(
                    "client " + shown.client() + " was shown value " + shown.value() + " at offset " + shown.offset()
                            + " of " + shown.partition()
                            + (shown.isGivenUp()
                                    ? ", whose transaction was aborted"
                                    : ", whose transaction nobody had ended"),
                    Place.of(shown.partition(), shown.offset(), shown.value()));
        }
        return findings.judgement();
    }
}
