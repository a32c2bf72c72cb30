package io.barnabas.net.node;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link ClusterClock} current by asking the other nodes. The node must be registered, so that it knows them. */
final class ClockPoll {

    private static final Logger LOG = LoggerFactory.getLogger(ClockPoll.class);

    /** The first version of ApiVersions with tagged fields. */
    private static final short VERSION = 3;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final Duration START_PAUSE = Duration.ofMillis(50);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final long START_TIMEOUT_MS = 5_000;
    private static final long INTERVAL_MS = 5_000;
    private static final long LOGGED_ERROR_MS = 1_000;
    private static final long LOGGED_UNKNOWN_MS = 10_000;

    private final Broker broker;
    private final ClusterClock clock;
    private long askedMs;
    private long knownMs = ClusterClock.elapsedMs();
    private boolean wasWrong;
    private boolean wasUnknown;

    ClockPoll(Broker broker) {
        this.broker = broker;
        this.clock = broker.clock();
    }

    /** Waits briefly for the other clocks, so that this node's own clock does not stamp or reject the first records. */
    void awaitComparison() throws InterruptedException {
        long begunMs = ClusterClock.elapsedMs();
        while (!clock.now().isCompared() && ClusterClock.elapsedMs() - begunMs < START_TIMEOUT_MS) {
            ask();
            if (!clock.now().isCompared()) {
                Thread.sleep(START_PAUSE);
            }
        }
    }

    Task task() {
        return new Task("comparing the clocks", PAUSE, () -> {
            if (!clock.isKnown() || ClusterClock.elapsedMs() - askedMs >= INTERVAL_MS) {
                ask();
            }
            logChanges();
        });
    }

    /** Does not wait for the answers. */
    private void ask() {
        long sentMs = ClusterClock.elapsedMs();
        askedMs = sentMs;
        MetadataImage image = broker.image();
        List<NodeInfo> others = image.nodes().values().stream()
                .filter(node -> node.id() != broker.nodeId() && image.isLive(node.id()))
                .toList();
        // While a cluster starts, this node may be the only live one.
        int voters = broker.quorum().status().voters().size();
        clock.resize(Math.max(others.size() + 1, voters), image.nodes().size());
        for (NodeInfo node : others) {
            Callbacks.watch(broker.peers()
                    .ask(node, VERSION, new ApiVersionsRequestData(), TIMEOUT)
                    .thenAccept(response -> clock.answered(node.id(), (ApiVersionsResponseData) response, sentMs)));
        }
    }

    private void logChanges() {
        boolean isKnown = clock.isKnown();
        long errorMs = clock.errorMs();
        boolean isWrong = isKnown && Math.abs(errorMs) >= LOGGED_ERROR_MS;
        if (isWrong && !wasWrong) {
            LOG.warn(
                    "this node's clock is {} ms {} the cluster's time, which the node uses instead; synchronize the clock",
                    Math.abs(errorMs),
                    errorMs > 0 ? "ahead of" : "behind");
        }
        wasWrong = isWrong;

        knownMs = isKnown ? ClusterClock.elapsedMs() : knownMs;
        boolean isUnknown = ClusterClock.elapsedMs() - knownMs >= LOGGED_UNKNOWN_MS;
        if (isUnknown && !wasUnknown) {
            LOG.warn(
                    "retention by age, compaction and expiry are paused on this node: {}",
                    clock.now().description());
        } else if (wasUnknown && !isUnknown) {
            LOG.info("the cluster's time is known; retention by age, compaction and expiry resume");
        }
        wasUnknown = isUnknown;
    }
}
