package io.barnabas.net.feature.balance;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminDispatcher;
import io.barnabas.net.broker.api.config.NodeChecks;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import java.util.concurrent.CompletableFuture;

/** The balancer, which places replicas, leaders and votes. */
public final class BalanceFeature implements Feature {

    private final Broker broker;
    private final Balancer balancer;

    public BalanceFeature(Broker broker) {
        this.broker = broker;
        this.balancer = new Balancer(broker, broker.quorum(), broker.traffic());
    }

    @Override
    public void register(Extensions node) {
        AdminDispatcher admin = node.admin();
        admin.serve(AdminApis.BALANCE_QUERY, (_, request) -> balancer.answer(request));
        admin.serve(AdminApis.BALANCE_ORDER, (_, request) -> balancer.answer(request));
        admin.serve(
                AdminApis.NODE_LOAD,
                (_, _) -> CompletableFuture.completedFuture(Loads.measure(
                        broker, broker.partitions(), broker.traffic().partitions())));
        node.addPage(BalancePage.PATH, new BalancePage(broker));
        node.addMetrics(() -> broker.leadsQuorum()
                ? BalanceMetrics.ofLeader(
                        BalanceSettingsReader.of(broker).mode(),
                        balancer.lastReport(),
                        broker.image().balance().history())
                : BalanceMetrics.zeros());
    }

    @Override
    public void start() {
        balancer.start(broker.tasks());
    }

    @Override
    public void close() {
        balancer.close();
    }

    public NodeChecks.Decommissioner decommissioner() {
        return balancer::decommission;
    }
}
