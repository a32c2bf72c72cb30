package io.barnabas.net.admin.message.share;

/** Neighbouring records that are given up: they are not delivered to members again. */
public record GivenUp(long firstOffset, long lastOffset, int deliveries, Reason reason) {

    /** Why the records are given up. */
    public enum Reason {
        /** A member rejected them as impossible to process. */
        REJECTED,
        /** They were delivered as often as the group allows. */
        DELIVERED_TOO_OFTEN
    }
}
