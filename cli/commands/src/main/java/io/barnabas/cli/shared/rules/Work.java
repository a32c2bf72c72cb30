package io.barnabas.cli.shared.rules;

import io.barnabas.net.common.text.Words;

/**
 * The amount of some work, and the part of it that is done. Both are in bytes, or in offsets when the size of the rest is
 * unknown.
 *
 * @param bytes the bytes that have been handled
 */
public record Work(long done, long total, long bytes, boolean isInBytes) {

    /** Limits {@code done} to the total: logs grow and shrink while they are copied. */
    public Work {
        total = Math.max(0, total);
        done = Math.clamp(done, 0, total);
    }

    public static Work ofBytes(long done, long total) {
        return new Work(done, total, done, true);
    }

    public static Work ofOffsets(long done, long total, long bytes) {
        return new Work(done, total, bytes, false);
    }

    /** Returns the sum with other work in the same unit. */
    public Work plus(Work other) {
        return new Work(done + other.done, total + other.total, bytes + other.bytes, isInBytes);
    }

    public long remaining() {
        return total - done;
    }

    /** Returns the percentage, which is 100 only when nothing remains. */
    public int percent() {
        return remaining() == 0 ? 100 : (int) Math.min(99, 100.0 * done / total);
    }

    /** Returns, for example, "40 %, 1.2 GB of 3.0 GB". A total in offsets is converted with the average size so far. */
    public String inWords() {
        String size;
        if (isInBytes) {
            size = Words.size(done) + " of " + Words.size(total);
        } else if (done == 0) {
            size = Words.size(bytes);
        } else if (bytes == 0) {
            return percent() + " %";
        } else {
            size = Words.size(bytes) + " of about " + Words.size(Math.round((double) bytes / done * total));
        }
        return percent() + " %, " + size;
    }
}
