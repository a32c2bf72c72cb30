package io.barnabas.net.feature.production.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.production.rules.ProductionRule.Node;
import io.barnabas.net.feature.production.rules.ProductionRule.Topic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ProductionRuleTest {
    private static final NodeSetup.Defaults SAFE = new NodeSetup.Defaults(3, 2, true);

    private final List<Node> nodes = new ArrayList<>(List.of(node(1, "a"), node(2, "b"), node(3, "c")));
    private final List<Topic> topics = new ArrayList<>(List.of(topic(List.of(1, 2, 3), 2, true)));
    private final Map<Integer, NodeSetup> setups =
            new HashMap<>(Map.of(1, setup(SAFE, 5), 2, setup(SAFE, 5), 3, setup(SAFE, 5)));
    private List<ProductionRule.Queue> queues = List.of(new ProductionRule.Queue("q", "dlq.q", true, List.of()));
    private List<ProductionReport.Objection> storage = List.of();

    private static Node node(int id, String rack) {
        return new Node(id, "node" + id, Optional.ofNullable(rack), true);
    }

    private static Topic topic(List<Integer> replicas, int minInsync, boolean isBackedUp) {
        return new Topic("orders", List.of(replicas), OptionalInt.of(minInsync), isBackedUp);
    }

    private static NodeSetup setup(NodeSetup.Defaults defaults, long clockAheadMs) {
        return new NodeSetup(1L << 30, "", List.of(), List.of(), Map.of(1, clockAheadMs), defaults);
    }

    private static List<String> failedAfter(Consumer<ProductionRuleTest> change) {
        ProductionRuleTest cluster = new ProductionRuleTest();
        change.accept(cluster);
        ProductionReport report = ProductionRule.check(
                new ProductionRule.Cluster(cluster.nodes, cluster.topics, cluster.queues, cluster.storage, true),
                cluster.setups);
        List<String> failed = report.checks().stream()
                .filter(check -> !check.objections().isEmpty())
                .map(ProductionReport.Check::name)
                .toList();
        assertThat(report.ready()).isEqualTo(failed.isEmpty());
        return failed;
    }

    @Test
    void eachFaultFailsItsOwnCheck() {
        assertThat(failedAfter(_ -> {})).isEmpty();
        for (ProductionRule.Queue lossy : List.of(
                new ProductionRule.Queue("q", "", true, List.of()),
                new ProductionRule.Queue("q", "dlq.q", false, List.of()),
                new ProductionRule.Queue("q", "dlq.q", true, List.of("retention.ms=-1")))) {
            assertThat(failedAfter(cluster -> cluster.queues = List.of(lossy))).containsExactly("queues");
        }
        assertThat(failedAfter(cluster -> cluster.setups.remove(3))).containsExactly("nodes");
        assertThat(failedAfter(cluster -> cluster.nodes.set(2, new Node(3, "node1", Optional.of("c"), true))))
                .containsExactly("nodes");
        assertThat(failedAfter(cluster -> cluster.nodes.set(2, new Node(3, "node3", Optional.of("c"), false))))
                .containsExactly("nodes");
        assertThat(failedAfter(cluster -> cluster.topics.add(topic(List.of(1), 2, true))))
                .containsExactly("durability");
        assertThat(failedAfter(cluster -> cluster.topics.add(topic(List.of(1, 2, 3), 1, true))))
                .containsExactly("durability");
        for (NodeSetup.Defaults weak : List.of(
                new NodeSetup.Defaults(1, 2, true),
                new NodeSetup.Defaults(3, 1, true),
                new NodeSetup.Defaults(3, 2, false))) {
            assertThat(failedAfter(cluster -> cluster.setups.put(2, setup(weak, 5))))
                    .containsExactly("durability");
        }
        assertThat(failedAfter(cluster -> cluster.nodes.set(2, node(3, null)))).containsExactly("racks");
        assertThat(failedAfter(cluster -> cluster.nodes.set(2, node(3, "a")))).containsExactly("racks");
        assertThat(failedAfter(cluster -> cluster.storage = null)).containsExactly("backups");
        assertThat(failedAfter(cluster -> cluster.topics.add(topic(List.of(1, 2, 3), 2, false))))
                .containsExactly("backups");
        assertThat(failedAfter(cluster -> cluster.setups.put(2, setup(SAFE, -1_500))))
                .containsExactly("clocks");
        assertThat(failedAfter(cluster -> cluster.setups.put(
                        2, new NodeSetup(512 << 20, "low", List.of("open"), List.of("old"), Map.of(1, 0L), SAFE))))
                .containsExactly("listeners", "certificates", "heap", "file_limit");
    }
}
