package io.barnabas.net.feature.share.rules;

import io.barnabas.net.admin.message.share.GivenUp;

/**
 * The delivery state of a record in a share group.
 *
 * <pre>
 *            acquired              acknowledged, a gap
 *   Waiting ----------> Held ------------------------------> Done
 *      ^                 | |   rejected, or given up after        ^
 *      |   released, or  | |   too many deliveries                |
 *      +---- too late ---+ +--------------------------> Leaving --+
 *                                                            dead letter written, if any
 * </pre>
 */
sealed interface DeliveryState {

    /** How often the record was delivered so far. */
    int deliveries();

    /** Whether the record may be delivered now. */
    default boolean isReady(long nowMs) {
        return this instanceof Waiting waiting && waiting.fromMs() <= nowMs;
    }

    /** The record is to be delivered, from {@code fromMs} on. */
    record Waiting(int deliveries, long fromMs) implements DeliveryState {}

    /** A member holds the record, and has until {@code untilMs} to finish it. */
    record Held(int deliveries, String member, long untilMs) implements DeliveryState {}

    /** The record will not be delivered again; it may have to be written to the dead letter topic first. */
    record Leaving(int deliveries, GivenUp.Reason reason) implements DeliveryState {}

    /** The record is finished. */
    record Done() implements DeliveryState {
        /** The count no longer matters. */
        @Override
        public int deliveries() {
            return 1;
        }
    }
}
