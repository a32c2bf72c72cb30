package io.barnabas.log;

import java.util.Optional;

/**
 * The condition of one replica.
 *
 * @param sizeInBytes bytes in segment files and their filter files
 * @param segments number of segment files
 * @param catchUp how far a learner has copied the log; empty for a voter
 * @param scrub how far the background check of the data has come
 * @param filters the key filters; empty unless the topic has them
 * @param failure why the replica stopped; empty when it has not failed
 * @param failureKind how a stopped replica comes back
 */
public record ReplicaStatus(
        long sizeInBytes,
        int segments,
        Optional<CatchUpProgress> catchUp,
        ScrubStatus scrub,
        Optional<FilterStatus> filters,
        Optional<String> failure,
        FailureKind failureKind) {

    /** Creates the status of a replica without key filters. */
    public ReplicaStatus(
            long sizeInBytes,
            int segments,
            Optional<CatchUpProgress> catchUp,
            ScrubStatus scrub,
            Optional<String> failure) {
        this(sizeInBytes, segments, catchUp, scrub, Optional.empty(), failure, FailureKind.OTHER);
    }

    /** Bytes in segment files alone. */
    public long segmentBytes() {
        return sizeInBytes - filters.map(FilterStatus::filterBytes).orElse(0L);
    }

    /**
     * The key filters on a replica's disk.
     *
     * @param filterBytes bytes in filter files
     * @param unfilteredBytes bytes of batches that have no filter, and that every search reads
     */
    public record FilterStatus(long filterBytes, long unfilteredBytes) {}

    /** Ends the failure of a replica that does not run again on its files, whatever the first cause was. */
    public static final String NEEDS_REPAIR = "its files may lack what it has acknowledged until it is repaired";

    /**
     * How far a learner has copied its leader's log.
     *
     * @param fromOffset the learner's log start offset
     * @param offset the offset up to which the log is copied
     * @param targetOffset the leader's high watermark
     * @param bytes bytes copied so far
     */
    public record CatchUpProgress(long fromOffset, long offset, long targetOffset, long bytes) {}

    /**
     * How far the background check of a replica's data has come.
     *
     * @param scrubbedAtMs when all closed segments were last found undamaged, in milliseconds since 1970; 0 when they never were
     * @param scrubbedBytes bytes read in the run that goes on, or in the last one
     * @param finding the damage that was found; empty when there was none
     */
    public record ScrubStatus(long scrubbedAtMs, long scrubbedBytes, Optional<String> finding) {

        /** The status of a replica that was not checked yet. */
        public static final ScrubStatus NEVER = new ScrubStatus(0, 0, Optional.empty());
    }
}
