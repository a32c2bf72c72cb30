package io.barnabas.chaos.rules.standby;

import io.barnabas.chaos.rules.check.Findings;
import java.util.Optional;

/** The checker of one promise. It sees the rounds of one run in their order. */
interface RoundChecker {

    /** Returns the promise as a short sentence. */
    String promise();

    void check(Round round, Findings findings);

    /** Returns the reason why the rounds so far could not have broken the promise, if that makes the run worthless. */
    default Optional<String> undecided() {
        return Optional.empty();
    }
}
