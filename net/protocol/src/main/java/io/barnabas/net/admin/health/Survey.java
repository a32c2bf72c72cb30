package io.barnabas.net.admin.health;

import io.barnabas.net.admin.health.rules.ClusterLayout;
import io.barnabas.net.admin.health.rules.NodeReport;
import io.barnabas.net.admin.health.rules.Observation;
import io.barnabas.net.admin.report.StorageReport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Asks all live nodes at the same time what their replicas do. It costs each node one DescribeLogDirs request.
 */
public final class Survey {

    /** The first version with the sizes of the volumes. */
    public static final short LOG_DIRS_VERSION = 4;

    /** The time that partitions get to finish an election before they are reported as offline. */
    private static final Duration SETTLING_TIME = Duration.ofSeconds(4);

    private static final Duration PAUSE = Duration.ofMillis(400);

    /** A way to send a request to a node. */
    public interface Transport {
        /** Returns the response; fails when none arrives within a few seconds. */
        CompletableFuture<ApiMessage> ask(int node, short version, ApiMessage request);
    }

    private final Supplier<ClusterLayout> layouts;
    private final Transport transport;

    public Survey(Supplier<ClusterLayout> layouts, Transport transport) {
        this.layouts = layouts;
        this.transport = transport;
    }

    /** Observes the cluster, and again for a few seconds while partitions are in transition. Blocks the calling thread. */
    public Observation observe() throws InterruptedException {
        long deadline = System.nanoTime() + SETTLING_TIME.toNanos();
        Observation seen = look();
        while (!seen.inTransition().isEmpty() && System.nanoTime() - deadline < 0) {
            Thread.sleep(PAUSE);
            seen = look().after(seen);
        }
        return seen;
    }

    private Observation look() {
        ClusterLayout layout = layouts.get();
        Map<Integer, CompletableFuture<ApiMessage>> asked = new TreeMap<>();
        for (int node : layout.nodes()) {
            if (!layout.fenced().contains(node)) {
                asked.put(
                        node, transport.ask(node, LOG_DIRS_VERSION, new DescribeLogDirsRequestData().setTopics(null)));
            }
        }
        Map<Integer, DescribeLogDirsResponseData> responses = new TreeMap<>();
        Map<Integer, NodeReport> reports = new TreeMap<>();
        asked.forEach((node, future) -> await(future)
                .map(DescribeLogDirsResponseData.class::cast)
                // Every node has a log directory, so a response without one has failed.
                .filter(response -> !response.results().isEmpty())
                .ifPresent(response -> {
                    responses.put(node, response);
                    reports.put(node, NodeReports.read(response));
                }));
        return Observation.of(layout, reports, StorageReport.of(responses));
    }

    private static Optional<ApiMessage> await(CompletableFuture<ApiMessage> response) {
        return response.thenApply(Optional::of)
                .exceptionally(error -> Optional.empty())
                .join();
    }
}
