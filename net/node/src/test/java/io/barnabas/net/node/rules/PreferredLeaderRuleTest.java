package io.barnabas.net.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.log.replication.rules.LedPartition.Follower;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.broker.network.rules.NetworkState;
import io.barnabas.net.broker.network.rules.Route;
import io.barnabas.net.broker.network.rules.RouteState;
import io.barnabas.net.broker.network.rules.RouteTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PreferredLeaderRuleTest {

    private static final Follower WELL = new Follower(true, true, false, 0, 0);
    private static final Follower SILENT = new Follower(false, true, false, 0, 0);
    private static final PartitionInfo PARTITION = new PartitionInfo(0, List.of(1, 2, 3), 2, 5);

    private MetadataImage image = MetadataImage.EMPTY;

    @BeforeEach
    void register() {
        apply(new MetadataCommand.InitCluster("c"));
        for (int id = 1; id <= 3; id++) {
            apply(new MetadataCommand.RegisterNode(
                    "c", id, new UUID(0, id), List.of(), "m:" + id, "p:" + id, Optional.empty(), new UUID(0, 0)));
        }
    }

    private void apply(MetadataCommand command) {
        image = ((Outcome.Changed) MetadataRules.apply(image, command, image.index() + 1)).image();
    }

    private void drain(int node) {
        apply(new MetadataCommand.AlterConfigs(
                new ConfigResource.Node(node), Map.of(NodeOverrides.DRAINED, "true"), List.of()));
    }

    private static LedPartition ledBy2(Follower first, Follower third) {
        return new LedPartition(5, 0, false, Map.of(1, first, 3, third));
    }

    private Optional<Integer> handOver(LedPartition led, boolean balance) {
        return PreferredLeaderRule.handOver(image, PARTITION, 2, led, balance, NetworkState.UNKNOWN);
    }

    @Test
    void thePreferredReplicaGetsItsLeadBackOnlyWhenItIsTimeAndItKeepsUp() {
        assertThat(handOver(ledBy2(WELL, WELL), false)).isEmpty();
        assertThat(handOver(ledBy2(WELL, WELL), true)).contains(1);
        assertThat(handOver(ledBy2(SILENT, WELL), true)).isEmpty();
        apply(new MetadataCommand.FenceNode(1, image.node(1).orElseThrow().epoch()));
        assertThat(handOver(ledBy2(WELL, WELL), true)).isEmpty();
    }

    @Test
    void aReplicaOnAFullDiskDoesNotGetTheLeadBack() {
        Follower full = new Follower(true, true, true, 0, 0);
        assertThat(handOver(ledBy2(full, WELL), true)).isEmpty();
        drain(2);
        assertThat(handOver(ledBy2(full, WELL), false)).contains(3);
    }

    @Test
    void aDrainedNodeHandsOverToTheFirstThatCanAndGetsNothingBack() {
        drain(2);
        assertThat(handOver(ledBy2(WELL, WELL), false)).contains(1);
        assertThat(handOver(ledBy2(SILENT, WELL), false)).contains(3);
        assertThat(handOver(ledBy2(SILENT, SILENT), false)).isEmpty();
        drain(1);
        assertThat(handOver(ledBy2(WELL, WELL), false)).contains(3);
        drain(3);
        assertThat(handOver(ledBy2(WELL, WELL), false)).isEmpty();
    }

    @Test
    void leadsDoNotGoBackToADrainedNode() {
        drain(1);
        assertThat(handOver(ledBy2(WELL, WELL), true)).isEmpty();
    }

    /** The image of a node that is cut off may show another fenced node as live, which would hand the partition back. */
    @Test
    void aFencedNodeHandsOverOnlyToANodeThatSaysSo() {
        NetworkState fenced = new NetworkState(RouteTable.EMPTY, Map.of(), Set.of(3), true);
        drain(3);
        assertThat(PreferredLeaderRule.handOver(image, PARTITION, 2, ledBy2(WELL, WELL), false, fenced))
                .contains(3);
        assertThat(PreferredLeaderRule.handOver(image, PARTITION, 2, ledBy2(WELL, SILENT), true, fenced))
                .isEmpty();
    }

    @Test
    void aReplicaWhoseLargePacketsAreLostIsNotPreferred() {
        Route small = new Route(RouteState.GOOD, RouteState.GOOD, RouteState.BAD);
        RouteTable routes = new RouteTable(2, Set.of(1, 2, 3), Map.of(2, Map.of(), 1, Map.of(2, small, 3, small)));
        NetworkState network = new NetworkState(routes, Map.of(), Set.of(), true);
        assertThat(PreferredLeaderRule.handOver(image, PARTITION, 2, ledBy2(WELL, WELL), true, network))
                .isEmpty();
    }
}
