package io.barnabas.net.node;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.metadata.MetadataDisk;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.health.LocalDisks;
import io.barnabas.net.node.rules.PendingPartitions;
import io.barnabas.net.node.rules.ReadinessRule;
import io.barnabas.net.node.rules.ReadinessRule.Progress;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The answer of {@code /health/ready}: whether this node takes clients, has working disks with room, and its replicas have caught up since its start.
 * Offline partitions and stopped replicas do not count: a restart of the next node may be their cure, and a rolling update would wait for ever.
 */
final class Readiness {

    static final String FETCHING = "this node is fetching the metadata; 'barnabas status' shows the time left";

    private static final int MOST_NAMED = 5;

    private final Broker broker;
    private final PartitionHost host;
    /** Belongs to the thread of the task. */
    private final ReadinessRule rule;

    private long checkedNs = System.nanoTime();
    private volatile Optional<String> catchingUp = Optional.of("the node's replicas are not in sync yet");

    Readiness(Broker broker, PartitionHost host) {
        this.broker = broker;
        this.host = host;
        this.rule = new ReadinessRule(broker.nodeId());
    }

    /** The periodic check of the replicas; it must not begin before the node has registered. */
    Task task() {
        return new Task("checking whether the node is ready", Duration.ofMillis(200), this::check);
    }

    private void check() {
        long now = System.nanoTime();
        if (now - checkedNs < rule.pauseNs()) {
            return;
        }
        checkedNs = now;
        MetadataImage image = broker.image();
        List<String> awaited = rule.awaited(image, id -> progress(image, id), now);
        catchingUp = awaited.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the node's replicas are not in sync yet: " + PendingPartitions.summary(awaited, MOST_NAMED));
    }

    private Progress progress(MetadataImage image, UUID id) {
        Optional<PartitionReplica> found = host.replica(id);
        if (found.isEmpty()) {
            return Progress.LEADERLESS;
        }
        PartitionReplica replica = found.get();
        if (replica.status().failure().isPresent()) {
            return Progress.FAILED;
        }
        if (!image.isLive(replica.leadership().leader())) {
            return Progress.LEADERLESS;
        }
        return replica.isCaughtUp() ? Progress.CAUGHT_UP : Progress.BEHIND;
    }

    /** Returns why the node is not ready; empty when it is. From any thread. */
    Optional<String> obstacle() {
        if (broker.quorum().disk() != MetadataDisk.WORKING) {
            return Optional.of("the metadata disk of node " + broker.nodeId()
                    + " hangs or is very slow, or the node has stopped applying metadata");
        }
        if (broker.quorum().isFetching()) {
            return Optional.of(FETCHING);
        }
        if (broker.isCutOff()) {
            return Optional.of("this node does not know a leader of the metadata quorum");
        }
        Optional<NodeInfo> self = broker.image().node(broker.nodeId());
        if (self.isEmpty() || self.get().fenced()) {
            return Optional.of("this node is not registered yet");
        }
        return host.hungDirectories().stream()
                .findFirst()
                .map(_ -> "a data disk of node " + broker.nodeId() + " hangs; run 'barnabas status' for advice")
                .or(this::fullDisk)
                .or(() -> catchingUp)
                .or(() -> self.get().caughtUp()
                        ? Optional.empty()
                        : Optional.of("the node's replicas are not in sync yet"));
    }

    /** A node that only refuses producers stays ready: consumers, and the commands that make room, have to reach it. */
    private Optional<String> fullDisk() {
        return new LocalDisks(host).isAnyExhausted()
                ? Optional.of("the disk of a log directory is full; run 'barnabas status' for advice")
                : Optional.empty();
    }
}
