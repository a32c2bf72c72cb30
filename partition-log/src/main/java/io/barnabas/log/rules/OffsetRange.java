package io.barnabas.log.rules;

/** The offsets from {@code from} on and below {@code to}. */
public record OffsetRange(long from, long to) {
    @Override
    public String toString() {
        return "offsets " + from + " to " + (to - 1);
    }
}
