package io.barnabas.net.admin.health.rules;

import io.barnabas.log.FailureKind;
import io.barnabas.log.rules.SpaceStage;

/**
 * A log directory and its volume.
 *
 * @param totalBytes the size of the volume; negative when it is not known
 * @param stage the stage that the node has decided
 * @param resumeBytes the free space at which a full volume takes records again; 0 when the node keeps no reserve
 * @param isSlow whether it hangs, or has held up writes for seconds of late
 * @param lacksFiles whether the stage is due to a lack of inodes or to a quota
 */
public record Disk(
        String path,
        boolean isOffline,
        long totalBytes,
        long usableBytes,
        SpaceStage stage,
        long resumeBytes,
        boolean isSlow,
        boolean lacksFiles) {

    /** A write fails before the last byte is used, and frees what it has written. A busy node fills this much at once. */
    private static final long LAST_BYTES = 32 << 20;

    private static final int LAST_SHARE = 20;

    /** Creates the disk of a node that keeps no reserve, as earlier releases do: it is full only when writes fail. */
    public Disk(String path, boolean isOffline, long totalBytes, long usableBytes) {
        this(
                path,
                isOffline,
                totalBytes,
                usableBytes,
                hasNoSpace(totalBytes, usableBytes) ? SpaceStage.EXHAUSTED : SpaceStage.AMPLE,
                0,
                false,
                false);
    }

    /** Returns a disk as its node reports it. */
    public static Disk of(
            String path, boolean isOffline, long totalBytes, long usableBytes, SpaceStage stage, long resumeBytes) {
        return resumeBytes > 0
                ? new Disk(path, isOffline, totalBytes, usableBytes, stage, resumeBytes, false, false)
                : new Disk(path, isOffline, totalBytes, usableBytes);
    }

    public Disk withSlow(boolean slow) {
        return new Disk(path, isOffline, totalBytes, usableBytes, stage, resumeBytes, slow, lacksFiles);
    }

    public Disk withLackOfFiles(boolean lacks) {
        return new Disk(path, isOffline, totalBytes, usableBytes, stage, resumeBytes, isSlow, lacks);
    }

    private static boolean hasNoSpace(long totalBytes, long usableBytes) {
        return totalBytes > 0 && usableBytes < Math.min(LAST_BYTES, totalBytes / LAST_SHARE);
    }

    public boolean isFull() {
        return stage.isFull();
    }

    /** Whether the node refuses producers for this disk, before writes fail. */
    boolean refusesProducers() {
        return isFull() && resumeBytes > 0;
    }

    /** Whether a replica in this directory that has failed did so for lack of space, and needs nothing but room. */
    public boolean explains(FailureKind failure) {
        return failure == FailureKind.OUT_OF_SPACE
                || (failure == FailureKind.OTHER && hasNoSpace(totalBytes, usableBytes));
    }
}
