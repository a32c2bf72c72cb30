package io.barnabas.net.feature.balance;

import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.admin.AdminDispatcher;
import io.barnabas.net.broker.api.config.Decommissioner;
import io.barnabas.net.feature.balance.rules.BalanceRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Serves the admin requests of the balancer. */
public final class BalanceRequests implements Decommissioner {

    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private final Broker broker;
    private final Balancer balancer;

    public BalanceRequests(Broker broker, Balancer balancer) {
        this.broker = broker;
        this.balancer = balancer;
    }

    public void register(AdminDispatcher admin) {
        admin.serve(AdminApis.BALANCE_QUERY, (_, request) -> balancer.answer(request));
        admin.serve(AdminApis.BALANCE_ORDER, (_, request) -> balancer.answer(request));
        admin.serve(AdminApis.NODE_LOAD, (_, _) -> CompletableFuture.completedFuture(Loads.measure(broker)));
    }

    @Override
    public CompletableFuture<?> decommission(int node, boolean dryRun) {
        BalanceRequest request = BalanceRequest.forNodes(BalanceRequest.Action.DECOMMISSION, List.of(node), dryRun);
        return broker.quorumLeader()
                .map(leader -> broker.peers().ask(leader, AdminApis.BALANCE_ORDER, request, TIMEOUT))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        AdminException.unavailable("the metadata quorum currently has no leader")));
    }
}
