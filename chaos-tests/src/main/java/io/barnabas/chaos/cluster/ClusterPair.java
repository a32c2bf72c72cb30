package io.barnabas.chaos.cluster;

import io.barnabas.cli.conditions.DelayLine;
import io.barnabas.cli.conditions.HostCommandException;
import io.barnabas.cli.conditions.Namespaces;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Two clusters in networks of their own, with a delayed line between them. Clients reach both without a delay. On a
 * host without network namespaces or TAP devices both are on the loopback address, and there is no line.
 */
public final class ClusterPair implements AutoCloseable {

    private final List<ChaosCluster> clusters = new ArrayList<>();
    private Optional<DelayLine> line = Optional.empty();
    private String description = "";

    private ClusterPair() {}

    /**
     * Starts both clusters, and waits until they serve.
     *
     * @param delay the delay of the line in each direction
     */
    public static ClusterPair start(
            ChaosCluster.Options first, ChaosCluster.Options second, Duration delay, Consumer<String> tell) {
        ClusterPair pair = new ClusterPair();
        try {
            pair.build(List.of(first, second), delay, tell);
            return pair;
        } catch (RuntimeException e) {
            pair.close();
            throw e;
        }
    }

    private void build(List<ChaosCluster.Options> options, Duration delay, Consumer<String> tell) {
        String whyNoLine = "as requested";
        if (options.getFirst().namespaces()) {
            try {
                line = Optional.of(new DelayLine(delay));
                whyNoLine = "no network namespaces";
            } catch (HostCommandException e) {
                whyNoLine = e.getMessage();
            }
        }
        for (ChaosCluster.Options one : options) {
            clusters.add(ChaosCluster.start(line.isPresent() ? one : one.onLoopback(), tell));
        }
        if (first().network() instanceof Namespaces near && second().network() instanceof Namespaces far) {
            line.orElseThrow().connect(near, far);
            description = "each node in its own network namespace, and a delay of " + delay.toMillis()
                    + " ms in each direction between the clusters";
        } else {
            line.ifPresent(DelayLine::close);
            line = Optional.empty();
            description = "all nodes on 127.0.0.1, so no delay and no cuts between the clusters (" + whyNoLine + ")";
        }
    }

    public ChaosCluster first() {
        return clusters.getFirst();
    }

    public ChaosCluster second() {
        return clusters.getLast();
    }

    public boolean hasLine() {
        return line.isPresent();
    }

    /** Cuts or restores the line, if there is one. */
    public void setCut(boolean cut) {
        line.ifPresent(present -> present.setCut(cut));
    }

    /** Returns a description of the network. */
    public String description() {
        return description;
    }

    @Override
    public void close() {
        line.ifPresent(DelayLine::close);
        clusters.forEach(ChaosCluster::close);
    }
}
