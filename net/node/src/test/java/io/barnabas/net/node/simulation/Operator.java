package io.barnabas.net.node.simulation;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionInfo;
import java.util.List;
import java.util.Map;

/** Takes the steps of ordinary operations. It waits for each step for a while, and then goes on whatever has happened. */
final class Operator {

    private static final long STEP_TIMEOUT_MS = 15_000;

    private final SimulatedCluster cluster;

    Operator(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** The last second is a step, so that a node which restarts after a fault comes up together with the next one. */
    void pause(long durationMs) {
        cluster.time.run(durationMs - 1_000);
        if (durationMs > 1_000) {
            cluster.step(() -> "the pause ends in a second");
        }
        cluster.time.run(1_000);
    }

    void stop(int id) {
        Machine machine = cluster.machine(id);
        cluster.step(() -> "the operator stops node " + id);
        if (machine.node != null) {
            machine.node.stop();
        }
        cluster.time.runUntil(5_000, () -> machine.node == null);
        machine.kill();
    }

    void start(int id) {
        cluster.step(() -> "the operator starts node " + id);
        cluster.machine(id).start();
    }

    void startAndAwait(int id) {
        start(id);
        cluster.time.runUntil(STEP_TIMEOUT_MS, () -> cluster.quorum.image().isLive(id) && isSettled());
    }

    void reassign(Integer... target) {
        request(new MetadataCommand.ReassignPartition(SimulatedCluster.TOPIC, 0, List.of(target), true));
        cluster.time.runUntil(STEP_TIMEOUT_MS, this::isSettled);
    }

    /** Drains a node, moves its replica, and removes the node if it is empty then. */
    void decommission(int id, Integer... target) {
        request(new MetadataCommand.AlterConfigs(
                new ConfigResource.Node(id), Map.of(NodeOverrides.DECOMMISSIONED, "true"), List.of()));
        reassign(target);
        if (!cluster.partition().replicas().contains(id)) {
            stop(id);
            request(new MetadataCommand.UnregisterNode(id));
        }
    }

    private void request(MetadataCommand command) {
        if (cluster.time.runUntil(STEP_TIMEOUT_MS, cluster.quorum::isAvailable)) {
            cluster.quorum.apply(command);
        }
    }

    /** Repairs the replicas that have stopped, as {@code barnabas partition repair} does. */
    void repair() {
        for (Machine machine : cluster.machines) {
            if (needsRepair(machine)) {
                request(new MetadataCommand.RenewReplica(SimulatedCluster.TOPIC, 0, machine.id));
            }
        }
    }

    /** Whether the partition still has a replica that has stopped. */
    boolean isRepairDue() {
        return cluster.machines.stream().anyMatch(this::needsRepair);
    }

    private boolean needsRepair(Machine machine) {
        return machine.disk.needsRepair
                && machine.disk.replica != null
                && cluster.partition()
                        .members()
                        .nameOn(machine.id)
                        .filter(name -> name.incarnation() == machine.disk.replica.incarnation())
                        .isPresent();
    }

    /** Whether all wanted replicas are in the ISR, and no other. */
    boolean isSettled() {
        PartitionInfo partition = cluster.partition();
        return partition.reassignment().isEmpty()
                && partition.members().next().isEmpty()
                && partition.members().voters().size() == partition.replicas().size();
    }
}
