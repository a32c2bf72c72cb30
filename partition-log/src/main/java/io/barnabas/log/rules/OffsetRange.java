package io.barnabas.log.rules;

/** The offsets from {@code from} on and below {@code to}. */
public record OffsetRange(long from, long to) {
    public boolean isEmpty() {
        return from >= to;
    }

    /** Returns the part of this range between two offsets; when there is none, the empty range nearest to them. */
    public OffsetRange between(long lower, long upper) {
        return new OffsetRange(Math.clamp(lower, from, to), Math.clamp(upper, from, to));
    }

    @Override
    public String toString() {
        return "offsets " + from + " to " + (to - 1);
    }
}
