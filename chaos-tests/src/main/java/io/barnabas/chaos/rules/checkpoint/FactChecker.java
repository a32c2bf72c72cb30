package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.check.Checker;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.LogRecords;
import io.barnabas.chaos.rules.check.Place;
import java.util.function.Supplier;

/** The base of the checkers that use only facts. */
abstract class FactChecker implements Checker {

    final Findings findings;
    private final String promise;

    FactChecker(String promise) {
        this.promise = promise;
        this.findings = new Findings(promise);
    }

    @Override
    public String promise() {
        return promise;
    }

    /** Counts one check, and a violation unless it holds. */
    final void require(boolean holds, Supplier<String> violation) {
        findings.checked();
        if (!holds) {
            findings.broken(violation.get(), Place.of("cluster"));
        }
    }

    @Override
    public Judgement judge(LogRecords log) {
        return findings.judgement();
    }
}
