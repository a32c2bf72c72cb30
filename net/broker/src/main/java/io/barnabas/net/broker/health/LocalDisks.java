package io.barnabas.net.broker.health;

import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.net.admin.health.rules.Disk;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Applies the rule for full disks to the log directories of this node, without asking other nodes. */
public final class LocalDisks {

    private final PartitionHost host;
    private final Map<Path, Disk> disks = new HashMap<>();

    /** Reads the free space of this moment. */
    public LocalDisks(PartitionHost host) {
        this.host = host;
        for (LogDirectoryStatus status : host.directories()) {
            disks.put(
                    status.path(),
                    Disk.of(
                            status.path().toString(),
                            status.offline().isPresent(),
                            status.totalBytes(),
                            status.usableBytes(),
                            status.stage(),
                            status.limits().resumeBytes()));
        }
    }

    /** Whether a disk has so little room that its replicas do not follow their leaders. */
    public boolean isAnyExhausted() {
        return disks.values().stream().anyMatch(disk -> disk.stage() == SpaceStage.EXHAUSTED);
    }

    /** Returns the number of replicas that have stopped for lack of space. */
    public long outOfSpaceReplicas() {
        return host.replicas().stream()
                .filter(replica -> Optional.of(replica.status())
                        .filter(status -> status.failure().isPresent())
                        .flatMap(status -> host.directoryOf(replica.partitionId())
                                .map(disks::get)
                                .filter(disk -> disk.explains(status.failureKind())))
                        .isPresent())
                .count();
    }
}
