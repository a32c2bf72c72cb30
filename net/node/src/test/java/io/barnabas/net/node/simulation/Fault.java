package io.barnabas.net.node.simulation;

import io.barnabas.log.replication.rules.Event;
import java.util.Map;
import java.util.UUID;

/** A fault of one machine. Unless it says otherwise, it lasts until the scenario heals it. */
enum Fault {
    CRASH,
    /** The node restarts at once. */
    POWER_CUT,
    FREEZE,
    CUT_OFF,
    SLOW_SENDER,
    SLOW_RECEIVER,
    SLOW_DISK,
    HUNG_DATA_DISK,
    /** The metadata hangs too. */
    HUNG_ONLY_DISK,
    DAMAGED_REPLICA,
    /** The node restarts with a file that asks for one copy and a short retention. */
    WRONG_FILE,
    /** The node restarts on an empty disk. */
    LOST_DISK,
    /** The node restarts on a snapshot from before the operation. */
    OLD_DISK,
    /** The node restarts on a snapshot that is two seconds old. */
    RECENT_SNAPSHOT;

    boolean losesRecords() {
        return this == DAMAGED_REPLICA || this == LOST_DISK || this == OLD_DISK || this == RECENT_SNAPSHOT;
    }

    boolean isSlowness() {
        return this == SLOW_SENDER || this == SLOW_RECEIVER || this == SLOW_DISK;
    }

    /** @param snapshot the disk that {@link #OLD_DISK} and {@link #RECENT_SNAPSHOT} go back to */
    void begin(SimulatedCluster cluster, Machine machine, Disk snapshot) {
        switch (this) {
            case CRASH -> breakDown(machine);
            case POWER_CUT -> restart(cluster, machine, () -> {});
            case FREEZE -> machine.isFrozen = true;
            case CUT_OFF -> machine.isCutOff = true;
            case SLOW_SENDER -> machine.sendMsPerRecord = 2 * SimulatedCluster.RECORD_EVERY_MS;
            case SLOW_RECEIVER -> machine.receiveMsPerRecord = 4 * SimulatedCluster.RECORD_EVERY_MS;
            case SLOW_DISK -> machine.syncMs = 1_500;
            case HUNG_DATA_DISK -> machine.isDiskHung = true;
            case HUNG_ONLY_DISK -> {
                machine.isDiskHung = true;
                machine.isMetadataHung = true;
            }
            case DAMAGED_REPLICA -> {
                machine.disk.needsRepair = machine.disk.replica != null;
                if (machine.disk.needsRepair && machine.node != null && machine.node.replica != null) {
                    machine.node.replica.stop();
                }
            }
            case WRONG_FILE ->
                restart(
                        cluster,
                        machine,
                        () -> machine.file = Map.of("min.insync.replicas", "1", "log.retention.ms", "1"));
            case LOST_DISK ->
                restart(
                        cluster,
                        machine,
                        () -> cluster.replaceDisk(machine, new Disk(new UUID(cluster.time.nowMs(), machine.id))));
            case OLD_DISK -> restart(cluster, machine, () -> cluster.replaceDisk(machine, snapshot));
            case RECENT_SNAPSHOT -> {
                cluster.guarantees.reverted(machine, snapshot);
                restart(cluster, machine, () -> cluster.replaceDisk(machine, snapshot));
            }
        }
    }

    static void breakDown(Machine machine) {
        machine.kill();
        machine.isBroken = true;
    }

    /** A node that the operator has stopped stays stopped. */
    private static void restart(SimulatedCluster cluster, Machine machine, Runnable change) {
        boolean ran = machine.node != null;
        machine.kill();
        change.run();
        if (ran) {
            cluster.time.after(1_000, machine::start);
        }
    }

    /** Ends all faults of a machine, and starts its node. */
    static void heal(Machine machine) {
        if (machine.isFrozen && machine.node != null && machine.node.replica != null) {
            // As ReplicaDriver.wokeFromPause does.
            machine.node.replica.handle(new Event.StepDown());
        }
        machine.isBroken = false;
        machine.isFrozen = false;
        machine.isCutOff = false;
        machine.isDiskHung = false;
        machine.isMetadataHung = false;
        machine.syncMs = 2;
        machine.sendMsPerRecord = 0;
        machine.receiveMsPerRecord = 0;
        machine.start();
    }
}
