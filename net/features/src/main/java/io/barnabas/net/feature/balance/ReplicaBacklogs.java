package io.barnabas.net.feature.balance;

import io.barnabas.net.admin.health.NodeReports;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import io.barnabas.net.common.text.CatchUp;
import io.barnabas.net.feature.balance.rules.BacklogTrends;
import io.barnabas.tasks.RunningTask;
import io.barnabas.tasks.Task;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Measures how fast the replicas outside the ISR gain on the leaders of this node, and adds that to the node's report. */
public final class ReplicaBacklogs implements Feature {

    private final Broker broker;
    private final BacklogTrends trends = new BacklogTrends();
    private volatile Map<Integer, CatchUp.Trend> latest = Map.of();
    private @Nullable RunningTask measuring;

    public ReplicaBacklogs(Broker broker) {
        this.broker = broker;
    }

    @Override
    public void register(Extensions node) {
        node.logDirs().add((response, version, _) -> NodeReports.addBacklogs(response, latest, version));
    }

    @Override
    public void start() {
        measuring = broker.tasks()
                .start(
                        new Task("measuring how replicas catch up", Duration.ofSeconds(1), this::measure),
                        "replica-backlogs");
    }

    private void measure() {
        latest = trends.observe(
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                broker.partitions().backlogs());
    }

    @Override
    public void stop() {
        if (measuring != null) {
            var _ = measuring.interrupt();
        }
    }
}
