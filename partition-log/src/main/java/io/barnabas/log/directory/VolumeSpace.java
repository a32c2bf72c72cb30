package io.barnabas.log.directory;

import io.barnabas.log.TopicSize;
import io.barnabas.log.rules.SpaceLimits;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.log.segment.Inodes;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The free space of a volume from one measurement to the next, shared by all log directories on it. Writers subtract their
 * bytes beforehand, so the stage changes in time at any rate of writes, without a system call.
 */
public final class VolumeSpace {

    static final VolumeSpace UNKNOWN =
            new VolumeSpace(SpaceLimits.NONE, SpaceStage.AMPLE, 0, SpaceStage.AMPLE, Inodes.UNKNOWN, List.of());

    /** Two directories, the file with the partition's name, and a segment. */
    private static final int FILES_OF_NEW_REPLICA = 4;

    /** The least that a file takes on most file systems. */
    private static final int BLOCK_BYTES = 4096;

    private final SpaceLimits limits;
    private final SpaceStage measured;
    private final SpaceStage ofFiles;
    private final AtomicLong freeBytes;
    private final SpaceLimits inodeLimits;
    private final AtomicLong freeInodes;
    private final List<TopicSize> largestTopics;

    /**
     * @param before the stage until this measurement
     * @param ofFiles the stage that inodes or a quota impose, however many bytes are free
     */
    VolumeSpace(
            SpaceLimits limits,
            SpaceStage before,
            long freeBytes,
            SpaceStage ofFiles,
            Inodes inodes,
            List<TopicSize> largestTopics) {
        this.limits = limits;
        this.measured = limits.stage(before, freeBytes);
        this.ofFiles = ofFiles;
        this.freeBytes = new AtomicLong(freeBytes);
        // Some network file systems always report that no inode is free.
        this.inodeLimits = inodes.free() > 0 ? SpaceLimits.ofInodes(inodes.total()) : SpaceLimits.NONE;
        this.freeInodes = new AtomicLong(inodes.free() > 0 ? inodes.free() : Long.MAX_VALUE);
        this.largestTopics = largestTopics;
    }

    public SpaceStage stage() {
        return worse(limits.stage(measured, freeBytes.get()), ofFiles());
    }

    private SpaceStage ofFiles() {
        return worse(ofFiles, inodeLimits.stage(SpaceStage.AMPLE, freeInodes.get()));
    }

    private static SpaceStage worse(SpaceStage one, SpaceStage other) {
        return one.isAtLeast(other) ? one : other;
    }

    /** Whether the stage is due to a lack of inodes or to a quota, which the free bytes do not show. */
    public boolean lacksFiles() {
        return !limits.stage(measured, freeBytes.get()).isAtLeast(ofFiles());
    }

    public SpaceLimits limits() {
        return limits;
    }

    /** The topics that take the most space, the largest first; may be empty while space is ample. */
    public List<TopicSize> largestTopics() {
        return largestTopics;
    }

    /** The bytes that can be written before the volume is full; unlimited when its size is not known. */
    public long roomBytes() {
        if (limits.equals(SpaceLimits.NONE)) {
            return Long.MAX_VALUE;
        }
        return stage().isFull() ? 0 : freeBytes.get() - limits.reserveBytes();
    }

    /** The number of further replicas whose first files fit without using a reserve. */
    public long roomForReplicas() {
        long inodes = Math.max(0, freeInodes.get() - inodeLimits.reserveBytes());
        return Math.min(roomBytes() / BLOCK_BYTES, inodes) / FILES_OF_NEW_REPLICA;
    }

    /** Counts the first files of replicas, which are yet to be created. */
    void takeNewReplicas(long count) {
        freeInodes.addAndGet(-count * FILES_OF_NEW_REPLICA);
        take(count * FILES_OF_NEW_REPLICA * BLOCK_BYTES);
    }

    /** Counts files that can be done without. Returns false, and counts none, when they would use the reserve of inodes. */
    public boolean takeOptionalFiles(int count) {
        long leastFree = inodeLimits.reserveBytes() + count;
        return freeInodes.getAndUpdate(free -> free < leastFree ? free : free - count) >= leastFree;
    }

    /** Counts bytes that are about to be written. */
    public void take(long bytes) {
        freeBytes.addAndGet(-bytes);
    }

    /**
     * Counts bytes of work that can be given up.
     *
     * @throws IOException when the volume has reached the stage at which the work stops
     */
    public void takeBefore(SpaceStage stop, long bytes) throws IOException {
        if (stage().isAtLeast(stop)) {
            throw new IOException("the disk is full, and the rest of its space is reserved");
        }
        take(bytes);
    }
}
