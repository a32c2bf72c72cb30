package io.barnabas.net.admin.message.balance;

import io.barnabas.metadata.rules.codec.Tag;
import java.util.List;
import java.util.UUID;

/**
 * The figures that one node reports to the balancer. Empty and idle partitions are left out, so that they cost nothing.
 *
 * @param volumes the volumes of the log directories that are online
 * @param replicas the replicas that have records, have failed or are moving
 * @param traffic the partitions that clients have lately used on this node
 * @param copies the replicas that are being copied to another log directory
 * @param catchUpBytesPerSecond {@code replica.catchup.bytes.per.second}; 0 for no limit
 */
public record NodeLoad(
        @Tag(1) List<Volume> volumes,
        @Tag(2) List<Replica> replicas,
        @Tag(3) List<Traffic> traffic,
        @Tag(4) List<Copy> copies,
        @Tag(5) long catchUpBytesPerSecond) {

    /**
     * A file system.
     *
     * @param directory the first log directory on it
     * @param reservedBytes the free space that moves leave untouched
     */
    public record Volume(
            @Tag(1) String directory,
            @Tag(2) long totalBytes,
            @Tag(3) long usableBytes,
            @Tag(4) long reservedBytes) {

        public long usedBytes() {
            return totalBytes - usableBytes;
        }

        /** The bytes that may still be written. */
        public long roomBytes() {
            return Math.max(0, usableBytes - reservedBytes);
        }
    }

    /** @param volume the index in {@link #volumes}; -1 when its log directory is offline */
    public record Replica(
            @Tag(1) UUID partitionId,
            @Tag(2) int volume,
            @Tag(3) long bytes,
            @Tag(4) boolean hasFailed) {}

    /** This node's part of a partition's average traffic, in bytes per second. The parts of all nodes add up to the whole. */
    public record Traffic(
            @Tag(1) UUID partitionId,
            @Tag(2) long in,
            @Tag(3) long out) {}

    /** A replica on its way to another log directory. */
    public record Copy(@Tag(1) UUID partitionId, @Tag(2) long copiedBytes) {}
}
