package io.barnabas.net.feature.share.rules;

/** A member's acknowledgement of neighbouring records. */
public record Acknowledgement(long firstOffset, long lastOffset, Kind kind) {

    /** Kafka's acknowledgement types, in the order of their numbers. */
    public enum Kind {
        /** There is no record at this offset. */
        GAP,
        /** The record is processed. */
        ACCEPT,
        /** The record is to be delivered again. */
        RELEASE,
        /** The record cannot be processed, and is not delivered again. */
        REJECT,
        /** The member needs more time: its acquisition lock is renewed. */
        RENEW
    }
}
