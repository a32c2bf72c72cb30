package io.barnabas.net.node.recovery;

import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.RecoveryState;
import io.barnabas.metadata.rules.image.UnfinishedRecovery;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.node.recovery.rules.Loss;
import io.barnabas.tasks.NotAvailableException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finishes a recovery of the quorum on the node that has made it, and waits for that on the others. Each step follows from the
 * metadata and can be repeated, so any later start of the node goes on where this one was stopped.
 */
public final class RecoveryFinisher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryFinisher.class);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Broker broker;
    private final RecoveryProgress progress;
    private final PartitionRecovery partitions;
    private final CompletableFuture<Void> chosen = new CompletableFuture<>();
    private final CompletableFuture<Void> finished = new CompletableFuture<>();
    private final Thread thread;
    private String awaited = "";

    /** Starts the work, on a node that has registered and has opened its replicas. */
    public RecoveryFinisher(Broker broker, RecoveryProgress progress) {
        this.broker = broker;
        this.progress = progress;
        this.partitions = new PartitionRecovery(broker, new RecoveryProgress() {
            @Override
            public void waitsFor(String what) {
                waitFor(what);
            }

            @Override
            public void did(String what) {
                tell(what);
            }
        });
        this.thread = Thread.ofVirtual().name("recovery").unstarted(this::run);
        thread.start();
    }

    /** Completes when the node may make its replicas match the metadata; fails when the node stops before. */
    public CompletableFuture<Void> chosen() {
        return chosen.acceptEither(finished, _ -> {});
    }

    /** Completes when the recovery is finished; fails when the node stops before. */
    public CompletableFuture<Void> finished() {
        return finished;
    }

    private MetadataImage image() {
        return broker.image();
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
        UnfinishedRecovery state = RecoveryState.of(image()).unfinished().orElse(null);
        if (state == null) {
            return;
        }
        if (!state.isChoosing()) {
            chosen.complete(null);
        }
        List<Integer> absent = state.survivors().keySet().stream()
                .filter(node -> !image().isLive(node))
                .toList();
        if (state.finishingNode() != broker.nodeId()) {
            waitFor("node " + state.finishingNode() + " to finish it");
        } else if (!absent.isEmpty()) {
            waitFor("the surviving nodes " + absent
                    + ". They restart automatically if they run this release; if a node has stopped, start"
                    + " it. To continue without that node, stop this node and run 'barnabas quorum"
                    + " recover' again");
        } else {
            try {
                if (state.isChoosing()) {
                    partitions.choose();

                    propose(new SafetyCommand.EndChoiceOfReplicas());
                } else {
                    finish(state);
                }
            } catch (ExecutionException e) {
                waitFor("another attempt: " + Causes.message(e));
            }
        }
    }

    private void finish(UnfinishedRecovery state) throws InterruptedException, ExecutionException {
        PartitionRecovery.Result result = partitions.await();
        for (String change : new RecoveredOffsets(broker).limitToLogs(result.ends())) {
            tell(change);
        }
        new RecoveredOffsets(broker).warning(result.losses(), state).ifPresent(this::tell);
        state.notRewound().map(RecoveredOffsets::notRewound).ifPresent(this::tell);
        propose(new MetadataCommand.SetReplicationFactors(state.replicationFactors()));
        for (int node : lostNodes()) {
            if (propose(new MetadataCommand.UnregisterNode(node)) instanceof CommandResult.Refused) {
                // A partition that is not back still names it.
                propose(new MetadataCommand.AlterConfigs(
                        new ConfigResource.Node(node), Map.of(NodeOverrides.DECOMMISSIONED, "true"), List.of()));
            }
        }
        result.failures().forEach(LOG::error);
        result.losses().stream()
                .filter(loss -> loss.extent() == Loss.Extent.HELD)
                .forEach(loss -> LOG.error(loss.sentence()));
        progress.finished(result.ends().size() + result.failures().size(), result.failures(), result.losses());
        propose(new SafetyCommand.FinishRecovery());
        LOG.info("the recovery of the metadata quorum is finished");
    }

    /** Returns the nodes that are still registered, although they were shut out and no new node has taken their ids. */
    private List<Integer> lostNodes() {
        MetadataImage image = image();
        return RecoveryState.of(image).shutOut().keySet().stream()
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
        finished.completeExceptionally(new NotAvailableException("the node is stopping"));
        thread.interrupt();
    }
}
