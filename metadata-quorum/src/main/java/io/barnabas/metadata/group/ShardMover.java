package io.barnabas.metadata.group;

import io.barnabas.metadata.GroupRecords;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.ShardMove;
import io.barnabas.metadata.rules.ShardMoves;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proposes the {@link ShardMoves} while this node leads the quorum. It runs on the coordinator's thread, and measures that. */
final class ShardMover {

    static final Duration INTERVAL = Duration.ofMillis(100);

    private static final Logger LOG = LoggerFactory.getLogger(ShardMover.class);
    private static final long CPU_PERIOD_NS = TimeUnit.SECONDS.toNanos(5);

    private final int nodeId;
    private final MetadataQuorum quorum;
    private final GroupRecords records;
    private final DoubleSupplier otherLoad;
    private CompletableFuture<?> proposal = CompletableFuture.completedFuture(null);

    /** Present while this node leads. */
    private @Nullable ShardMoves moves;

    private long measuredNs;
    private long measuredCpuNs;
    private double cpuLoad;

    /** @param otherLoad the largest share that this node uses of anything but processor time that limits a coordinator */
    ShardMover(int nodeId, MetadataQuorum quorum, DoubleSupplier otherLoad) {
        this.nodeId = nodeId;
        this.quorum = quorum;
        this.records = quorum.groupRecords();
        this.otherLoad = otherLoad;
    }

    void tick() {
        if (!quorum.isLeader()) {
            moves = null;
            return;
        }
        long nowNs = System.nanoTime();
        long nowMs = TimeUnit.NANOSECONDS.toMillis(nowNs);
        if (moves == null) {
            moves = new ShardMoves(nodeId, nowMs);
            measuredNs = nowNs;
            measuredCpuNs = cpuNs();
            cpuLoad = 0;
        } else if (nowNs - measuredNs >= CPU_PERIOD_NS) {
            long cpuNs = cpuNs();
            cpuLoad = (cpuNs - measuredCpuNs) / (double) (nowNs - measuredNs);
            measuredNs = nowNs;
            measuredCpuNs = cpuNs;
        }
        if (!proposal.isDone()) {
            return;
        }
        double load = Math.max(cpuLoad, otherLoad.getAsDouble());
        List<ShardMove> due = moves.next(quorum.image(), load, records::isEmpty, nowMs);
        if (!due.isEmpty()) {
            LOG.info(
                    "moving {} of the group shards to the nodes {}; this node's coordinator has a load of {}%",
                    due.size(),
                    due.stream().map(ShardMove::nodeId).distinct().sorted().toList(),
                    Math.round(100 * load));
            // Moves that fail are planned again.
            proposal = quorum.propose(new MetadataCommand.MoveShards(due));
        }
    }

    private static long cpuNs() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }
}
