package io.barnabas.net.common.schedule;

/** The request that a producer makes with one record in a schedule topic. */
public sealed interface ScheduleRequest {

    /**
     * Asks for the delivery of the record.
     *
     * @param dueMs the earliest time of delivery, which may have passed
     * @param replace whether the records of its key that are waiting are cancelled first
     */
    record Deliver(long dueMs, boolean replace) implements ScheduleRequest {}

    /** Cancels the records of its key that are waiting. */
    record Cancel() implements ScheduleRequest {}

    /** A record whose headers are not a request. */
    record Invalid(String reason) implements ScheduleRequest {}
}
