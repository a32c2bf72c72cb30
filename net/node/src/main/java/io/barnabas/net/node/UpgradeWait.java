package io.barnabas.net.node;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.health.rules.UpgradeFindings;
import io.barnabas.net.node.data.DataDirectory;
import io.barnabas.net.node.data.DataDirectoryException;
import io.barnabas.net.node.recovery.OldData;
import io.barnabas.net.node.settings.NodeConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the start of a node back while its cluster's feature level is below {@link FeatureLevels#PREVIOUS}. Until then the node
 * runs only the metadata quorum and the {@link UpgradeApis}, opens neither logs nor the remote storage, and connects only with nodes
 * of its own release.
 */
final class UpgradeWait {

    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration CHECK_EVERY = Duration.ofSeconds(2);
    private static final int CHECKS_PER_REMINDER = 5;

    /** The time for the response to the request that has raised the level. */
    private static final Duration LAST_RESPONSE = Duration.ofSeconds(1);

    private final NodeConfig config;
    private final StopSteps stopSteps;
    private final MetadataImage stored;
    private volatile OldData data;
    private long checkedNs = System.nanoTime();
    private int checks;

    /** Opens the client ports with the {@link UpgradeApis}, and adds the steps that close them. */
    interface Ports {
        void open(StopSteps closing) throws IOException, NodeStartException;
    }

    /** @throws IOException when the node must not start, because an older release runs beside it */
    UpgradeWait(NodeConfig config, StopSteps stopSteps) throws IOException, DataDirectoryException {
        this.config = config;
        this.stopSteps = stopSteps;
        this.data = OldData.find(config);
        this.stored = data.image();
        data.requireNoOlderNode();
    }

    /** Returns the feature level that other nodes must support. */
    int requiredLevel(DataDirectory directory) {
        return data.image().awaitsUpgrade() ? FeatureLevels.NEWEST : directory.featureLevel();
    }

    /** Whether every release that may have run on this node's logs has kept their recovery points up to date. */
    boolean hasCurrentRecoveryPoints() {
        return !stored.awaitsUpgrade() || stored.has(FeatureLevels.Feature.RECOVERY_POINTS);
    }

    /** Returns what the node waits for, if it knows that the level is too low. */
    Optional<String> obstacle() {
        return Optional.of(data.image())
                .filter(MetadataImage::awaitsUpgrade)
                .map(image -> UpgradeFindings.unfinished(image.featureLevel()).line());
    }

    /**
     * Waits for the quorum, and then until the level is high enough. The level in the node's own files does not decide, because it may
     * have been raised while the node was down.
     *
     */
    void await(MetadataQuorum quorum, DataDirectory directory, Ports ports)
            throws IOException, NodeStartException, InterruptedException {
        CompletableFuture<?> fetched = quorum.fetchMetadata();
        while (fetched.state() != Future.State.SUCCESS) {
            pause();
            fetched = fetched.isCompletedExceptionally() ? quorum.fetchMetadata() : fetched;
        }
        MetadataImage image = quorum.image();
        if (!image.awaitsUpgrade()) {
            end(quorum, directory);
            return;
        }
        data = new OldData(config, image);
        data.requireNoOlderNode();
        obstacle().ifPresent(LOG::warn);
        StopSteps closing = new StopSteps();
        try {
            ports.open(closing);
            while (quorum.image().awaitsUpgrade()) {
                pause();
            }
            Thread.sleep(LAST_RESPONSE);
        } finally {
            closing.run();
        }
        LOG.info(
                "the feature level was raised from {} to {}",
                image.featureLevel(),
                quorum.image().featureLevel());
        end(quorum, directory);
    }

    /** Ends the wait. The directory records the level first, so that older releases are refused without a gap. */
    private void end(MetadataQuorum quorum, DataDirectory directory) throws IOException {
        directory.requireLevel(quorum.image());
        data = new OldData(config, MetadataImage.EMPTY);
    }

    private void pause() throws IOException, NodeStartException, InterruptedException {
        Thread.sleep(POLL);
        stopSteps.requireStarting();
        if (System.nanoTime() - checkedNs > CHECK_EVERY.toNanos()) {
            data.requireNoOlderNode();
            checkedNs = System.nanoTime();
            if (++checks % CHECKS_PER_REMINDER == 0) {
                obstacle().ifPresent(LOG::warn);
            }
        }
    }
}
