package io.barnabas.net.feature.balance.rules;

import static io.barnabas.net.feature.balance.rules.ModelCluster.GB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import io.barnabas.net.admin.message.balance.BalanceRequest.Action;
import io.barnabas.net.feature.balance.rules.ModelCluster.Figures;
import io.barnabas.net.feature.balance.rules.Orders.RefusedOrderException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OrdersTest {

    private final ModelCluster cluster = new ModelCluster();
    private Set<Integer> voters = Set.of(1);

    private Orders.Accepted check(BalanceRequest order) throws RefusedOrderException {
        return new Orders(cluster.input(), voters).check(order);
    }

    private void isRefused(BalanceRequest order, String reason) {
        assertThatThrownBy(() -> check(order))
                .isInstanceOf(RefusedOrderException.class)
                .hasMessageContaining(reason);
    }

    private static BalanceRequest factor(String topic, int factor, boolean sharesRacks) {
        return new BalanceRequest(Action.SET_REPLICATION_FACTOR, List.of(topic), factor, sharesRacks, List.of(), false);
    }

    private static BalanceRequest decommission(Integer... nodes) {
        return BalanceRequest.forNodes(Action.DECOMMISSION, List.of(nodes), false);
    }

    @Test
    void aReplicationFactorNeedsNodesRacksAndRoom() throws Exception {
        cluster.node(1, Optional.of("a"), 100 * GB).topic("large", 2, 1, () -> new Figures(30 * GB, 0, 0));
        cluster.topic("small", 2, 1, () -> new Figures(GB, 0, 0));
        cluster.node(2, Optional.of("a"), 100 * GB).node(3, Optional.of("b"), 50 * GB);
        cluster.topic("pair", 1, 2, () -> Figures.NONE);

        isRefused(factor("small", 0, false), "at least 1");
        isRefused(factor("smal", 2, false), "no topic 'smal'");
        isRefused(factor("small", 4, true), "the cluster has 3");
        isRefused(factor("small", 3, false), "--share-racks");
        isRefused(factor("large", 3, true), "no other node has enough disk space");
        assertThat(check(factor("pair", 1, false)).commands()).hasSize(1);
        assertThat(check(factor("small", 3, true)).plan().bytes()).isEqualTo(4 * GB);

        cluster.kill(3);
        isRefused(factor("small", 3, true), "down, drained or unreachable (node 3)");
    }

    @Test
    void nodesAreDecommissionedOnlyIfTheirReplicasAndVotesCanGoElsewhere() throws Exception {
        cluster.nodes(1, 2, 3).topic("a", 3, 2, () -> Figures.NONE);

        isRefused(decommission(9), "no node 9");
        isRefused(decommission(1, 2, 3), "no node would be left");
        isRefused(decommission(1, 2), "every other node already has a replica");
        assertThat(check(decommission(1)).plan().steps()).hasSize(2);
    }

    @Test
    void aDecommissionCanBeUndoneAfterItsNodeWasUnregistered() throws Exception {
        cluster.nodes(1, 2);
        check(decommission(2)).commands().forEach(cluster::apply);
        cluster.kill(2);
        cluster.settle();
        assertThat(cluster.image.nodes()).containsOnlyKeys(1);

        check(BalanceRequest.forNodes(Action.UNDO_DECOMMISSION, List.of(1, 2, 3), false))
                .commands()
                .forEach(cluster::apply);

        assertThat(cluster.image.configs()).isEmpty();
        assertThat(cluster.nodes(2).input().stateOf(2)).isEqualTo(BalanceReport.NodeState.OPEN);
    }

    @Test
    void aVoterStaysWhileTheOthersWouldHaveNoMajority() throws Exception {
        voters = Set.of(1, 2, 3);
        cluster.nodes(1, 2, 3).kill(3);

        isRefused(decommission(2), "no majority");
        assertThat(check(decommission(3)).commands()).hasSize(1);
    }

    @Test
    void anUpgradeHasToBeFinishedFirst() {
        cluster.nodes(1).image = cluster.image.withFeatureLevel(6);
        isRefused(BalanceRequest.of(Action.APPLY), "upgrade finish");
    }
}
