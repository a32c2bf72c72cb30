package io.barnabas.net.node;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.node.rules.PendingPartitions;
import io.barnabas.net.node.rules.PendingPartitions.State;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports to the metadata quorum when this node's replicas have all that was committed while the node was away. Only then do
 * they count as in sync, and only then may an operator stop the next node. All state belongs to the thread of its task.
 */
final class CaughtUpReport {

    private static final Logger LOG = LoggerFactory.getLogger(CaughtUpReport.class);

    /**
     * How long the report waits for replicas, so that one partition without a leader does not hold back all others; as long
     * as Kafka's replica.lag.time.max.ms.
     */
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private static final int MOST_NAMED = 100;

    private final int nodeId;
    private final UUID incarnation;
    private final MetadataQuorum quorum;
    private final PartitionHost host;
    private final ScheduledExecutorService thread;
    /** The replicas that have not caught up since this node fell behind; null while it is not behind. */
    private @Nullable PendingPartitions pending;

    private long checkedNs = System.nanoTime();
    private boolean waiting;
    private long waitingSinceNs;
    private boolean complained;
    private boolean inFlight;

    CaughtUpReport(
            int nodeId, UUID incarnation, MetadataQuorum quorum, PartitionHost host, ScheduledExecutorService thread) {
        this.nodeId = nodeId;
        this.incarnation = incarnation;
        this.quorum = quorum;
        this.host = host;
        this.thread = thread;
    }

    Task task() {
        return new Task("checking whether the replicas have caught up", Duration.ofMillis(200), this::look);
    }

    private void look() {
        MetadataImage image = quorum.image();
        Optional<NodeInfo> behind = image.node(nodeId)
                .filter(node -> node.incarnation().equals(incarnation) && !node.fenced() && !node.caughtUp());
        if (behind.isEmpty()) {
            waiting = false;
            pending = null;
            return;
        }
        if (pending == null) {
            pending = new PendingPartitions(
                    partition -> partition.members().voters().contains(nodeId));
        }
        if (!inFlight && System.nanoTime() - checkedNs >= pending.pauseNs()) {
            checkedNs = System.nanoTime();
            List<String> lacking = pending.awaited(image, (id, _) -> state(id));
            if (lacking.isEmpty() || hasTimedOut(lacking)) {
                report(behind.get().epoch());
            }
        }
    }

    private State state(UUID partitionId) {
        return host.replica(partitionId)
                        .filter(CaughtUpReport::isCaughtUpOrLost)
                        .isPresent()
                ? State.DONE
                : State.AWAITED;
    }

    /** A failed replica does not hold back the report: it is shown as failed, and waits for a repair. */
    private static boolean isCaughtUpOrLost(PartitionReplica replica) {
        return replica.isCaughtUp() || replica.status().failure().isPresent();
    }

    private boolean hasTimedOut(List<String> lacking) {
        long now = System.nanoTime();
        if (!waiting) {
            waiting = true;
            complained = false;
            waitingSinceNs = now;
        }
        boolean out = now - waitingSinceNs > TIMEOUT_NS;
        if (out && !complained) {
            complained = true;
            LOG.warn(
                    "this node now counts as in sync, although some replicas have not caught up {} s"
                            + " after startup: {}",
                    TimeUnit.NANOSECONDS.toSeconds(TIMEOUT_NS),
                    PendingPartitions.summary(lacking, MOST_NAMED));
        }
        return out;
    }

    private void report(long epoch) {
        inFlight = true;
        Callbacks.whenCompleteAsync(
                quorum.propose(new MetadataCommand.NodeCaughtUp(nodeId, epoch)),
                (result, error) -> inFlight = false,
                thread);
    }
}
