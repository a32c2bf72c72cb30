package io.barnabas.cli.follow;

import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.feature.copy.mirror.MirrorPartition;
import io.barnabas.net.feature.copy.mirror.MirrorProblem;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** One partition of the other cluster as the command last saw it, and the progress of its copy. */
final class FollowedPartition {

    private final MirrorPartition copy;
    private Place place;
    private MirrorPartition.Progress atReset;

    /**
     * The offsets of the partition in the other cluster.
     *
     * @param start the first offset in the other cluster
     * @param end the end offset in the other cluster
     */
    record Place(long start, long end) {}

    FollowedPartition(MirrorPartition copy, Place place) {
        this.copy = copy;
        this.place = place;
        this.atReset = copy.progress();
    }

    MirrorPartition copy() {
        return copy;
    }

    TopicPartition id() {
        return copy.id();
    }

    Place place() {
        return place;
    }

    void seen(Place now) {
        place = now;
    }

    /** The end offset of the copy. */
    long end() {
        return copy.progress().end();
    }

    /** Returns what was copied since {@link #resetWork}, of all that there is to copy. Deleted records do not count. */
    Work work() {
        MirrorPartition.Progress now = copy.progress();
        long done = now.copiedOffsets() - atReset.copiedOffsets();
        long missing = mismatch().isEmpty() ? Math.max(0, place.end() - Math.max(now.end(), place.start())) : 0;
        return Work.ofOffsets(done, done + missing, now.copiedBytes() - atReset.copiedBytes());
    }

    void resetWork() {
        atReset = copy.progress();
    }

    /** The number of offsets that the copy lacks, with and without a record. */
    long behind() {
        return Math.max(0, place.end() - end());
    }

    /** Whether the copy agrees with the original, and is being continued. */
    boolean isVerified() {
        return copy.progress().isVerified();
    }

    /** The reason why the original is not the log that was copied so far. */
    Optional<String> mismatch() {
        return copy.progress().problem().filter(MirrorProblem::isMismatch).map(MirrorProblem::reason);
    }

    /** Whether the copy agrees with the original and has its end offset. */
    boolean isComplete() {
        return isVerified() && end() == place.end();
    }

    Optional<String> trouble() {
        return copy.progress().problem().map(MirrorProblem::reason);
    }

    @Override
    public String toString() {
        return PartitionRef.name(id());
    }
}
