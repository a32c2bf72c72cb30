package io.barnabas.net.delay;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.clock.ClusterClock;
import io.barnabas.net.clock.rules.ClusterTime;
import io.barnabas.net.kafka.Broker;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the {@link ClusterClock} current by asking the other nodes. Followers do so too, to be ready when they take over. */
final class ClockPoll {

    private static final Logger LOG = LoggerFactory.getLogger(ClockPoll.class);

    /** The first version of ApiVersions with tagged fields. */
    private static final short VERSION = 3;

    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long INTERVAL_MS = 5_000;
    private static final long RETRY_MS = 200;
    private static final long LOGGED_ERROR_MS = 1_000;

    private final Broker broker;
    private final ClusterClock clock;
    private long askedMs = ClusterClock.elapsedMs() - INTERVAL_MS;
    private boolean wasWrong;

    ClockPoll(Broker broker) {
        this.broker = broker;
        this.clock = broker.clock();
    }

    /** Asks the nodes if it is time to. Does not wait for their answers. */
    void run() {
        checkOwnClock();
        long sentMs = ClusterClock.elapsedMs();
        if (sentMs - askedMs < (clock.isKnown() ? INTERVAL_MS : RETRY_MS)) {
            return;
        }
        askedMs = sentMs;
        MetadataImage image = broker.quorum().image();
        List<NodeInfo> others = image.nodes().values().stream()
                .filter(node -> node.id() != broker.nodeId() && image.isLive(node.id()))
                .toList();
        // While a cluster starts, this node may be the only live one.
        int nodes =
                Math.max(others.size() + 1, broker.quorum().status().voters().size());
        AtomicInteger missing = new AtomicInteger(nodes / 2);
        if (missing.get() == 0) {
            clock.majorityAnswered();
        }
        for (NodeInfo node : others) {
            broker.peers()
                    .ask(node, VERSION, new ApiVersionsRequestData(), TIMEOUT)
                    .thenAccept(response -> {
                        clock.answered(node.id(), (ApiVersionsResponseData) response, sentMs);
                        if (missing.decrementAndGet() == 0) {
                            clock.majorityAnswered();
                        }
                    });
        }
    }

    private void checkOwnClock() {
        ClusterTime time = clock.now();
        long errorMs = System.currentTimeMillis() - time.latestMs();
        boolean isWrong = time.disagreementMs() < LOGGED_ERROR_MS && Math.abs(errorMs) >= LOGGED_ERROR_MS;
        if (isWrong && !wasWrong) {
            LOG.warn(
                    "this node's clock is {} ms {} the other nodes, whose time is used for scheduled records; synchronize the clock",
                    Math.abs(errorMs),
                    errorMs > 0 ? "ahead of" : "behind");
        }
        wasWrong = isWrong;
    }
}
