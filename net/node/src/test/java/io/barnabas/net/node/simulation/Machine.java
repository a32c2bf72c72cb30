package io.barnabas.net.node.simulation;

import io.barnabas.metadata.rules.image.ClusterDefaults;
import io.barnabas.net.common.config.StoredDefaults;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/** A machine, whose disk and link have a rate. Its fields are what faults change. */
final class Machine {

    private static final ClusterDefaults.NodeFile EMPTY_FILE = StoredDefaults.of(Map.of());

    final int id;
    private final SimulatedCluster cluster;
    private final Timeline time;

    Disk disk;

    /** The contents of {@code node.properties}. */
    Map<String, String> file = Map.of();

    /** The running process, or null. */
    SimulatedNode node;

    /** Whether the machine has failed, so that no operator can start its node. */
    boolean isBroken;

    boolean isFrozen;
    boolean isCutOff;
    boolean isDiskHung;

    /** Whether the node's metadata is on a disk that hangs. */
    boolean isMetadataHung;

    long syncMs = 2;
    long sendMsPerRecord;
    long receiveMsPerRecord;

    private final Deque<Runnable> writes = new ArrayDeque<>();
    private long finishedWrites;
    private long sendsUntilMs;

    Machine(int id, SimulatedCluster cluster) {
        this.id = id;
        this.cluster = cluster;
        this.time = cluster.time;
        this.disk = new Disk(new UUID(0, id));
    }

    void start() {
        if (node == null && !isBroken) {
            node = new SimulatedNode(this, cluster);
            node.start();
        }
    }

    /** Ends the process. Writes that are not durable yet are lost, as after a power cut. */
    void kill() {
        if (node != null) {
            boolean isNoticed = isReachable();
            node = null;
            writes.clear();
            if (isNoticed) {
                time.after(1, () -> cluster.processEnded(id));
            }
        }
    }

    ClusterDefaults.NodeFile reportedFile() {
        return file.isEmpty() ? EMPTY_FILE : StoredDefaults.of(file);
    }

    boolean isReachable() {
        return node != null && !isFrozen && !isCutOff;
    }

    /** Changes the disk when all earlier writes and this one are durable. */
    void write(Runnable durable) {
        writes.add(durable);
        if (writes.size() == 1) {
            beginWrite(durable);
        }
    }

    private void beginWrite(Runnable write) {
        time.after(isDiskHung || isFrozen ? 500 : syncMs, () -> {
            if (!write.equals(writes.peek())) {
                return;
            }
            if (isDiskHung || isFrozen) {
                beginWrite(write);
                return;
            }
            finishedWrites++;
            writes.remove();
            if (!writes.isEmpty()) {
                beginWrite(writes.peek());
            }
            write.run();
        });
    }

    /** The number of the write that is under way. A node probes its disk, so a hung one always has one. */
    OptionalLong pendingWrite() {
        return writes.isEmpty() && !isDiskHung ? OptionalLong.empty() : OptionalLong.of(finishedWrites);
    }

    /** Takes the link for some records, and returns after how long they have arrived. */
    long transmit(int records, Machine to) {
        sendsUntilMs = Math.max(sendsUntilMs, time.nowMs()) + records * sendMsPerRecord;
        return sendsUntilMs - time.nowMs() + records * to.receiveMsPerRecord + latencyMs(to);
    }

    /** The delay of a small message, which waits only in the queues of a slow link. */
    long latencyMs(Machine to) {
        return sendMsPerRecord > 0 || to.receiveMsPerRecord > 0 ? 50 : 1;
    }
}
