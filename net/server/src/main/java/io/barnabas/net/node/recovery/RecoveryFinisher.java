package io.barnabas.net.node.recovery;

import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.net.Causes;
import io.barnabas.net.health.HealthCheck;
import io.barnabas.net.health.rules.PartitionHealth;
import io.barnabas.net.health.rules.Verdict;
import io.barnabas.net.kafka.Broker;
import io.barnabas.net.security.access.Access;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes a recovery of the quorum on the node that has made it, and waits for that on the others. Each step follows from the
 * metadata and can be repeated, so any later start of the node goes on where this one was stopped.
 */
public final class RecoveryFinisher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryFinisher.class);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** After this time without progress the other partitions no longer wait for those that do not come back. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);

    private final Broker broker;
    private final RecoveryProgress progress;
    private final HealthCheck health;
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private final Thread thread;
    /** The partitions that are left to the operator, since a replica is in an offline log directory; each with that one. */
    private final Map<TopicPartition, String> postponed = new HashMap<>();

    private String awaited = "";

    /** Starts the work, on a node that has registered and runs its replicas. */
    public RecoveryFinisher(Broker broker, RecoveryProgress progress) {
        this.broker = broker;
        this.progress = progress;
        this.health = new HealthCheck(broker);
        this.thread = Thread.ofVirtual().name("recovery").unstarted(this::run);
        thread.start();
    }

    /** Completes when the recovery is finished; fails when the node stops before. */
    public CompletableFuture<Void> finished() {
        return finished;
    }

    private MetadataImage image() {
        return broker.quorum().image();
    }

    private void run() {
        try {
            while (RecoveryState.of(image()).isUnfinished()) {
                attempt();
                Thread.sleep(PAUSE);
            }
            finished.complete(null);
        } catch (InterruptedException | RuntimeException e) {
            finished.completeExceptionally(e);
        }
    }

    private void attempt() throws InterruptedException {
        RecoveryState state = RecoveryState.of(image());
        List<Integer> absent = state.survivors().keySet().stream()
                .filter(node -> !image().isLive(node))
                .toList();
        if (!state.finishingNode().equals(Optional.of(broker.nodeId()))) {
            state.finishingNode().ifPresent(node -> waitFor("node " + node + " to finish it"));
        } else if (!absent.isEmpty()) {
            waitFor("the surviving nodes " + absent
                    + ". They restart automatically if they run this release; if a node has stopped, start"
                    + " it. To continue without that node, stop this node and run 'barnabas quorum"
                    + " recover' again");
        } else {
            try {
                finish(state);
            } catch (ExecutionException e) {
                waitFor("another attempt: " + Causes.message(e));
            }
        }
    }

    private void finish(RecoveryState state) throws InterruptedException, ExecutionException {
        waitFor("the partitions to elect their leaders");
        Verdict verdict = bringBackPartitions(state);
        for (String change : new GroupRewind(broker).limitToLogs(verdict.unavailable())) {
            tell(change);
        }
        propose(new MetadataCommand.SetReplicationFactors(state.replicationFactors()));
        for (int node : lostNodes(state)) {
            if (propose(new MetadataCommand.UnregisterNode(node)) instanceof CommandResult.Refused) {
                // A partition that is not back still names it.
                propose(new MetadataCommand.AlterConfigs(
                        new ConfigResource.Node(node), Map.of(NodeOverrides.DECOMMISSIONED, "true"), List.of()));
            }
        }
        List<String> failures =
                verdict.unavailable().stream().map(this::failure).toList();
        failures.forEach(LOG::error);
        progress.finished(verdict.partitions().total(), failures);
        propose(new MetadataCommand.AlterConfigs(RecoveryState.RESOURCE, Map.of(), state.keysOfUnfinished()));
        LOG.info("the recovery of the metadata quorum is finished");
    }

    private String failure(PartitionHealth partition) {
        String directory = postponed.get(nameOf(partition));
        return partition.name() + " cannot commit: "
                + (directory == null
                        ? partition.cause().description()
                        : "a replica is in the offline log directory " + directory
                                + ". Restore the directory and restart the node, or abandon the replica with"
                                + " 'barnabas partition recover " + partition.name() + "'");
    }

    private static TopicPartition nameOf(PartitionHealth partition) {
        return new TopicPartition(partition.topic(), partition.partition());
    }

    /**
     * Returns the last verdict, when all partitions but the postponed ones commit without the lost nodes, or nothing has
     * changed for too long.
     */
    private Verdict bringBackPartitions(RecoveryState state) throws InterruptedException, ExecutionException {
        int fewest = Integer.MAX_VALUE;
        long changedNs = System.nanoTime();
        while (true) {
            List<Integer> lost = lostNodes(state);
            Set<UUID> shrinking = new HashSet<>(image().partitionIds(
                            partition -> partition.replicas().stream().anyMatch(lost::contains)));
            Verdict verdict = health.verdict(Access.OPEN).get();
            List<PartitionHealth> due = new ArrayList<>();
            for (PartitionHealth partition : verdict.unavailable()) {
                if (postponed.containsKey(nameOf(partition))) {
                    idOf(partition).ifPresent(shrinking::remove);
                } else {
                    due.add(partition);
                }
            }
            int left = due.size() + shrinking.size();
            if (left < fewest) {
                fewest = left;
                changedNs = System.nanoTime();
            }
            if (left == 0 || System.nanoTime() - changedNs > STALL_TIMEOUT.toNanos()) {
                return verdict;
            }
            waitFor(due.size() + " partitions to get a leader, and " + shrinking.size()
                    + " to drop their lost replicas");
            // A survivor that is away again may have the best replica.
            if (state.survivors().keySet().stream().allMatch(image()::isLive)) {
                ReplicaElection.Outcome outcome = new ReplicaElection(broker)
                        .recover(due.stream()
                                .filter(partition -> partition.cause().lacksMajority())
                                .toList());
                outcome.recovered().forEach(this::tell);
                postponed.putAll(outcome.postponed());
            } else {
                changedNs = System.nanoTime();
            }
            Thread.sleep(PAUSE);
        }
    }

    private Optional<UUID> idOf(PartitionHealth partition) {
        return image().topic(partition.topic()).map(topic -> PartitionIds.of(topic.id(), partition.partition()));
    }

    /** Returns the nodes that are still registered, although they were shut out and no new node has taken their ids. */
    private List<Integer> lostNodes(RecoveryState state) {
        MetadataImage image = image();
        return state.shutOut().keySet().stream()
                .filter(node -> image.node(node).isPresent() && !image.isLive(node))
                .toList();
    }

    private CommandResult propose(MetadataCommand command) throws InterruptedException, ExecutionException {
        return broker.quorum().propose(command).get();
    }

    private void waitFor(String what) {
        if (!what.equals(awaited)) {
            awaited = what;
            LOG.info("the recovery of the metadata quorum is waiting for {}", what);
            progress.waitsFor(what);
        }
    }

    private void tell(String what) {
        LOG.warn("{}", what);
        progress.did(what);
    }

    @Override
    public void close() {
        finished.completeExceptionally(new IllegalStateException("the node is stopping"));
        thread.interrupt();
    }
}
