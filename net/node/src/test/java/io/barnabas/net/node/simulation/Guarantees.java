package io.barnabas.net.node.simulation;

import io.barnabas.log.rules.LogConfig;
import io.barnabas.net.common.config.TopicConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Watches what leaders acknowledge, and throws a {@link Violation} as soon as an acknowledged record is not safe. */
final class Guarantees {

    private static final LogConfig.Retention RETENTION =
            TopicConfigs.resolve(Map.of(), Map.of()).retention();

    private final SimulatedCluster cluster;
    private final int copies;

    /** The acknowledged records, by offset. */
    private final List<Integer> acknowledged = new ArrayList<>();

    /** The newest epoch in which a record was acknowledged. */
    private int newestEpoch;

    /** Whether a node has gone back to a snapshot that the metadata has no later mark for. */
    private boolean isSnapshotUnmarked;

    /** @param copies the number of disks that must have a record when it is acknowledged */
    Guarantees(SimulatedCluster cluster, int copies) {
        this.cluster = cluster;
        this.copies = copies;
    }

    /** The number of the newest acknowledged record, or -1. */
    int newest() {
        return acknowledged.isEmpty() ? -1 : acknowledged.getLast();
    }

    void committed(Machine leader, int epoch, List<Integer> log, int highWatermark) {
        int common = Math.min(highWatermark, acknowledged.size());
        if (common > 0 && !log.get(common - 1).equals(acknowledged.get(common - 1))) {
            throw new Violation(
                    Violation.Kind.LOSS, "node " + leader.id + " commits another record at offset " + (common - 1));
        }
        for (int offset = acknowledged.size(); offset < highWatermark; offset++) {
            acknowledged.add(log.get(offset));
            newestEpoch = Math.max(newestEpoch, epoch);
            int held = 0;
            for (Disk disk : cluster.disksEverUsed) {
                held += has(disk.records, offset) ? 1 : 0;
            }
            if (held < copies) {
                throw new Violation(Violation.Kind.TOO_FEW_COPIES, "offset " + offset + " is on " + held + " disks");
            }
        }
    }

    private boolean has(List<Integer> log, int offset) {
        return offset < log.size() && log.get(offset).equals(acknowledged.get(offset));
    }

    /** A leader of an older epoch may still be elected, but can commit nothing. */
    void elected(Machine leader, int epoch, List<Integer> log) {
        if (epoch >= newestEpoch && !acknowledged.isEmpty() && !has(log, acknowledged.size() - 1)) {
            throw loss(leader, "leads with " + log.size() + " of " + acknowledged.size() + " records");
        }
    }

    void truncates(Machine follower, List<Integer> log, int endOffset) {
        if (endOffset < acknowledged.size() && has(log, endOffset)) {
            throw new Violation(Violation.Kind.LOSS, "node " + follower.id + " truncates offset " + endOffset);
        }
    }

    private Violation loss(Machine leader, String what) {
        boolean hasWitness = cluster.machines.stream()
                .anyMatch(machine -> machine.isReachable()
                        && !machine.disk.needsRepair
                        && !machine.isDiskHung
                        && leader.node.isAlive(machine.id)
                        && has(machine.disk.records, acknowledged.size() - 1));
        return new Violation(
                isSnapshotUnmarked && !hasWitness ? Violation.Kind.HIDDEN_OLD_DISK : Violation.Kind.LOSS,
                "node " + leader.id + " " + what);
    }

    /** Notes that a node goes back to a snapshot that is only seconds old. An older one must always be recognized. */
    void reverted(Machine machine, Disk snapshot) {
        isSnapshotUnmarked |=
                cluster.quorum.image().diskMarks().of(machine.id).getOrDefault(snapshot.mark.directory(), 0L)
                        <= snapshot.mark.number();
    }

    void configured(Machine machine, LogConfig config) {
        if (!config.retention().equals(RETENTION)) {
            throw new Violation(Violation.Kind.LOSS, "node " + machine.id + " would delete by " + config.retention());
        }
    }
}
