package io.barnabas.log.compact;

/**
 * The round of compaction that is under way. A round cleans each log once that was due when it began.
 *
 * @param dirtyBytes the uncompacted bytes of those logs
 * @param earlierBytes the same for the round before; 0 if the cleaner has rested in between
 * @param earlierMs the duration of that round
 */
public record CompactionBacklog(long dirtyBytes, long elapsedMs, long earlierBytes, long earlierMs) {

    /** The backlog of a cleaner that rests. */
    public static final CompactionBacklog NONE = new CompactionBacklog(0, 0, 0, 0);

    /** The time for which a log that is due may have to wait. */
    public long delayMs() {
        return Math.max(elapsedMs, earlierMs);
    }
}
