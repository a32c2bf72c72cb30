package io.barnabas.log.tier;

import java.util.Optional;

/** The failures of a partition's compaction in the store. They hold up that of the local logs too, whose disks then fill. */
final class CompactionFailures {
    /** The cleaner tries again within minutes, as long as the partition needs it. */
    private static final long SHOWN_MS = 3_600_000;

    private String reason = "";
    private long cleanedTo = -1;
    private long lastMs;
    private int count;

    /** @param cleanedTo the offset up to which earlier compactions have come */
    synchronized void note(String reason, long cleanedTo, long nowMs) {
        this.count = this.cleanedTo == cleanedTo ? count + 1 : 1;
        this.reason = reason;
        this.cleanedTo = cleanedTo;
        this.lastMs = nowMs;
    }

    /** Describes a failure that has repeated itself without progress since; empty when there is none. */
    synchronized Optional<String> lasting(long cleanedTo, long nowMs) {
        return count > 1 && this.cleanedTo == cleanedTo && nowMs - lastMs < SHOWN_MS
                ? Optional.of("compaction is failing, so the partition keeps growing: " + reason)
                : Optional.empty();
    }
}
