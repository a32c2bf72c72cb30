package io.barnabas.net.feature.balance;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminDispatcher;
import io.barnabas.net.broker.extension.Extensions;
import io.barnabas.net.broker.extension.Feature;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The balancer, which places replicas, leaders and votes. */
public final class BalanceFeature implements Feature {

    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private final Broker broker;
    private final Balancer balancer;

    public BalanceFeature(Broker broker) {
        this.broker = broker;
        this.balancer = new Balancer(broker);
    }

    @Override
    public void register(Extensions node) {
        AdminDispatcher admin = node.admin();
        admin.serve(AdminApis.BALANCE_QUERY, (_, request) -> balancer.answer(request));
        admin.serve(AdminApis.BALANCE_ORDER, (_, request) -> balancer.answer(request));
        admin.serve(AdminApis.NODE_LOAD, (_, _) -> CompletableFuture.completedFuture(Loads.measure(broker)));
        node.addPage(BalancePage.PATH, new BalancePage(broker));
        node.addMetrics(() -> broker.leadsQuorum()
                ? BalanceMetrics.ofLeader(
                        SettingsInForce.of(broker).mode(),
                        balancer.lastReport(),
                        broker.image().balance().history())
                : BalanceMetrics.zeros());
    }

    @Override
    public void start() {
        balancer.start();
    }

    @Override
    public void close() {
        balancer.close();
    }

    /** Checks and begins the removal of a node. Fails with an {@link AdminException} if it cannot be removed. */
    public CompletableFuture<?> decommission(int node, boolean dryRun) {
        BalanceRequest request = BalanceRequest.forNodes(BalanceRequest.Action.DECOMMISSION, List.of(node), dryRun);
        return broker.quorumLeader()
                .map(leader -> broker.peers().ask(leader, AdminApis.BALANCE_ORDER, request, TIMEOUT))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        AdminException.unavailable("the metadata quorum currently has no leader")));
    }
}
