package io.barnabas.net.broker.api;

import io.barnabas.metadata.QuorumStatus;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.ClusterDefaults;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.common.config.StoredDefaults;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the copy of this node's file in the {@link ClusterDefaults} up to date. */
public final class DefaultsReporter {
    private static final Logger LOG = LoggerFactory.getLogger(DefaultsReporter.class);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Broker broker;
    private final ClusterDefaults.NodeFile file;

    /** The task's latest attempt; used on its thread only. */
    private CompletableFuture<Void> attempt = CompletableFuture.completedFuture(null);

    public DefaultsReporter(Broker broker) {
        this.broker = broker;
        this.file = StoredDefaults.of(broker.settings().explicit());
    }

    /** Returns the task that reports after an upgrade, a new registration, or the removal of an awaited voter. */
    public Task task() {
        return new Task("reporting the node's defaults", PAUSE, () -> {
            if (attempt.isDone()) {
                attempt = report();
            }
        });
    }

    public boolean isDue() {
        return dueReport().isPresent();
    }

    /** Proposes a report if one is due. After a failure it completes normally, when it is time to try again. */
    public CompletableFuture<Void> report() {
        return dueReport()
                .map(report -> new Proposals(broker).propose(report).thenCompose(DefaultsReporter::pauseIfFailed))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }

    private static CompletableFuture<Void> pauseIfFailed(Proposals.Answer answer) {
        if (!(answer instanceof Proposals.Answer.Failed failed)) {
            return CompletableFuture.completedFuture(null);
        }
        LOG.warn("the node's defaults are not reported yet; retrying: {}", failed.message());
        return new CompletableFuture<Void>().completeOnTimeout(null, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Optional<MetadataCommand> dueReport() {
        MetadataImage image = broker.image();
        ClusterDefaults defaults = image.defaults();
        boolean isKnown = file.equals(defaults.files().get(broker.nodeId()))
                && defaults.awaited().stream()
                        .allMatch(node -> image.node(node).isPresent() || voters().contains(node));
        return image.node(broker.nodeId())
                .filter(_ -> image.has(FeatureLevels.Feature.STORED_DEFAULTS) && !isKnown)
                .map(self -> new MetadataCommand.ReportDefaults(self.id(), self.epoch(), file, voters()));
    }

    private List<Integer> voters() {
        return broker.quorum().status().voters().stream()
                .map(QuorumStatus.Member::nodeId)
                .toList();
    }
}
