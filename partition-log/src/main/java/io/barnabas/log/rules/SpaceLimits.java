package io.barnabas.log.rules;

/**
 * The amounts of free space at which a volume changes its {@link SpaceStage}. Free space includes the reserve files, so that
 * writing or releasing one changes no stage.
 *
 * @param lowBytes the volume is {@link SpaceStage#LOW} below this
 * @param reserveBytes the space that is kept for the metadata, for elections, transaction markers and deletions
 */
public record SpaceLimits(long lowBytes, long reserveBytes) {

    /** The value of {@code log.disk.reserve.bytes} with which the size of the volume decides. */
    public static final long AUTOMATIC = -1;

    /** The limits of a volume whose size is not known. */
    public static final SpaceLimits NONE = new SpaceLimits(0, 0);

    private static final long LARGEST_AUTOMATIC_RESERVE = 512L << 20;
    private static final long LARGEST_INODE_RESERVE = 1_000;
    private static final int RESERVE_SHARE = 8;
    private static final int LOW_SHARE = 10;

    /** A volume on which the logs could grow to this many times their size is not low, however much other programs use. */
    private static final int LOG_GROWTH = 10;

    /** A stage ends only when its limit is exceeded by this share, so that stages do not alternate. */
    private static final int HYSTERESIS_SHARE = 4;

    /**
     * Returns the limits of a volume.
     *
     * @param configuredReserve {@code log.disk.reserve.bytes}
     * @param logBytes the size of the replicas on the volume
     */
    public static SpaceLimits of(long totalBytes, long configuredReserve, long logBytes) {
        if (totalBytes <= 0) {
            return NONE;
        }
        long reserve = configuredReserve == AUTOMATIC
                ? Math.min(totalBytes / RESERVE_SHARE, LARGEST_AUTOMATIC_RESERVE)
                : configuredReserve;
        return new SpaceLimits(Math.max(2 * reserve, Math.min(totalBytes / LOW_SHARE, LOG_GROWTH * logBytes)), reserve);
    }

    /** Returns limits that count inodes instead of bytes. */
    public static SpaceLimits ofInodes(long total) {
        long reserve = Math.min(total / RESERVE_SHARE, LARGEST_INODE_RESERVE);
        return new SpaceLimits(2 * reserve, reserve);
    }

    /** Returns the stage that follows another one at an amount of free space. */
    public SpaceStage stage(SpaceStage before, long freeBytes) {
        if (isBelow(reserveBytes / 2, freeBytes, before == SpaceStage.EXHAUSTED)) {
            return SpaceStage.EXHAUSTED;
        } else if (isBelow(reserveBytes, freeBytes, before.isFull())) {
            return SpaceStage.FULL;
        }
        return isBelow(lowBytes, freeBytes, before != SpaceStage.AMPLE) ? SpaceStage.LOW : SpaceStage.AMPLE;
    }

    private static boolean isBelow(long limit, long freeBytes, boolean wasBelow) {
        return limit > 0 && freeBytes < (wasBelow ? endOf(limit) : limit);
    }

    private static long endOf(long limit) {
        return limit + limit / HYSTERESIS_SHARE;
    }

    /**
     * Whether the new copy of a replica pauses, on a volume that also keeps the replica's old files. It goes on until the volume
     * is low, and beyond that only if its rest leaves as much room for the other partitions as the reserve has. The size of the
     * old files is the estimate for that of the copy.
     *
     * @param roomBytes the free space beyond the reserve
     */
    public boolean pausesCopy(SpaceStage stage, long roomBytes, long oldBytes, long copiedBytes) {
        return stage != SpaceStage.AMPLE && roomBytes - Math.max(0, oldBytes - copiedBytes) < reserveBytes;
    }

    /** The free space at which a full volume takes producers again. */
    public long resumeBytes() {
        return endOf(reserveBytes);
    }

    /**
     * Whether the message of a failure names a lack of space. Java has no error code for it, so this finds nothing on a system
     * that reports errors in another language.
     */
    public static boolean isLackOfSpace(String failure) {
        return failure.contains("No space left on device") || failure.contains("Disk quota exceeded");
    }
}
