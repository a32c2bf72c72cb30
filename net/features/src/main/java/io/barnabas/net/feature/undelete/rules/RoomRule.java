package io.barnabas.net.feature.undelete.rules;

import io.barnabas.log.StoppedReplica;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.metadata.rules.image.PartitionIds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** Chooses the replicas of deleted topics that a disk gives up. It does so well before anything else is restricted. */
public final class RoomRule {

    private RoomRule() {}

    /** Returns the partition ids of the largest topics that make enough room, and those of the replicas that have failed. */
    public static List<UUID> toGiveUp(LogDirectoryStatus disk, Collection<StoppedReplica> replicas) {
        long lacking = lackingBytes(disk);
        List<List<StoppedReplica>> topics = replicas.stream()
                .collect(Collectors.groupingBy(
                        replica -> PartitionIds.of(replica.partitionId(), 0), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparingLong(RoomRule::bytes).reversed())
                .toList();
        List<UUID> ids = new ArrayList<>();
        for (List<StoppedReplica> topic : topics) {
            boolean makesRoom = lacking > 0;
            // The journal of a disk is not reused while a failed replica has entries in it.
            topic.stream()
                    .filter(replica -> makesRoom || replica.failure().isPresent())
                    .forEach(replica -> ids.add(replica.partitionId()));
            lacking -= bytes(topic);
        }
        return ids;
    }

    /** Half as much again is kept free as the disk needs to be {@link SpaceStage#AMPLE}. */
    private static long lackingBytes(LogDirectoryStatus disk) {
        if (disk.lacksFiles()) {
            return Long.MAX_VALUE;
        }
        return disk.usableBytes() < 0 ? 0 : disk.limits().lowBytes() * 3 / 2 - disk.usableBytes();
    }

    private static long bytes(List<StoppedReplica> replicas) {
        return replicas.stream().mapToLong(StoppedReplica::sizeInBytes).sum();
    }
}
