package io.barnabas.log;

/** The time of day on which the nodes agree, in milliseconds since 1970. One wrong system clock does not move it. For any thread. */
public interface TimeOfDay {

    /** A time at which nothing has expired. */
    long UNKNOWN = 0;

    /** Returns the time for timestamps. While the time is unknown, this is the latest estimate, which may jump afterwards. */
    long nowMs();

    /** Returns the time by which data expires, or {@link #UNKNOWN}. */
    long expiryMs();

    default boolean isKnown() {
        return expiryMs() != UNKNOWN;
    }
}
