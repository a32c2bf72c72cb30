package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.Observer;

/** The checker of one promise. For one run and one thread. */
public interface Checker extends Observer {

    /** Returns the promise as a short sentence, which names the checker in reports. */
    String promise();

    /** Called at each checkpoint. */
    default void check(Facts facts) {}

    /**
     * Returns the result, after the checker has observed the whole history.
     *
     * @param log all records that were sent and read
     */
    Judgement judge(LogRecords log);
}
