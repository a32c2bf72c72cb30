package io.barnabas.net.broker.connection.testing;

import io.barnabas.metadata.StateBudget;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.config.NodeChecks;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.offsets.OffsetsView;
import io.barnabas.tasks.TaskRunner;
import java.util.Optional;

/** The parts that all fake brokers have: no network, no group store, and a clock that agrees with itself. */
public abstract class StandaloneBroker implements Broker {

    public static final NodeChecks.TlsCheck WITHOUT_TLS = (_, _) -> Optional.of("no listener has TLS");

    private final ClusterClock clock = new ClusterClock();
    private final TaskRunner tasks = new TaskRunner();

    protected StandaloneBroker() {
        clock.resize(1, 1);
    }

    @Override
    public ClusterClock clock() {
        return clock;
    }

    @Override
    public TaskRunner tasks() {
        return tasks;
    }

    @Override
    public EventLog events() {
        return new EventLog(nodeId(), this::nowMs);
    }

    @Override
    public StateBudget budget() {
        return new StateBudget(Runtime.getRuntime().maxMemory(), this::image);
    }

    @Override
    public NetworkState network() {
        return NetworkState.UNKNOWN;
    }

    @Override
    public Optional<OffsetsView> offsetsView() {
        return Optional.empty();
    }
}
