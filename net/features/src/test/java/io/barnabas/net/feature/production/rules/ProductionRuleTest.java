package io.barnabas.net.feature.production.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.replication.rules.Members;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.net.admin.message.NodeSetup;
import io.barnabas.net.admin.message.ProductionReport;
import io.barnabas.net.feature.production.rules.ProductionRule.Node;
import io.barnabas.net.feature.production.rules.ProductionRule.Topic;
import io.barnabas.seeds.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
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
        return new NodeSetup(1L << 30, "", List.of(), List.of(), Map.of(1, clockAheadMs), defaults, List.of());
    }

    private List<List<List<Integer>>> newTopics() {
        return setups.values().stream()
                .map(setup -> setup.defaults().replicationFactor())
                .map(factor -> factor > nodes.size()
                        ? List.<List<Integer>>of()
                        : List.of(nodes.stream().map(Node::id).limit(factor).toList()))
                .toList();
    }

    private static List<String> failedAfter(Consumer<ProductionRuleTest> change) {
        ProductionRuleTest cluster = new ProductionRuleTest();
        change.accept(cluster);
        ProductionReport report = ProductionRule.check(
                new ProductionRule.Cluster(
                        cluster.nodes, cluster.topics, cluster.newTopics(), cluster.queues, cluster.storage, true),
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
                .containsExactly("nodes", "availability");
        assertThat(failedAfter(cluster -> cluster.nodes.set(2, new Node(3, "node3", Optional.of("c"), false))))
                .containsExactly("nodes");
        assertThat(failedAfter(cluster -> cluster.topics.add(topic(List.of(1), 2, true))))
                .containsExactly("durability", "availability");
        assertThat(failedAfter(cluster -> cluster.topics.add(topic(List.of(1, 2, 3), 1, true))))
                .containsExactly("durability");
        for (NodeSetup.Defaults weak :
                List.of(new NodeSetup.Defaults(3, 1, true), new NodeSetup.Defaults(3, 2, false))) {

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
                        2,
                        new NodeSetup(
                                512 << 20,
                                "low",
                                List.of("open"),
                                List.of("old"),
                                Map.of(1, 0L),
                                SAFE,
                                List.of(new ProductionReport.Objection("risk", "fix"))))))
                .containsExactly("listeners", "certificates", "tokens", "heap", "file_limit");
    }

    @Test
    void theDefaultsOfAnyOneNodeCanStopNewTopics() {
        for (NodeSetup.Defaults stopping : List.of(
                new NodeSetup.Defaults(3, 3, true),
                new NodeSetup.Defaults(2, 2, true),
                new NodeSetup.Defaults(4, 2, true))) {
            assertThat(failedAfter(cluster -> cluster.setups.put(2, setup(stopping, 5))))
                    .as("%s", stopping)
                    .containsExactly("availability");
        }
        assertThat(failedAfter(cluster -> cluster.setups.put(2, setup(new NodeSetup.Defaults(1, 2, true), 5))))
                .containsExactly("durability", "availability");
    }

    @Test
    void itObjectsExactlyWhenTheLogsOwnRuleWouldNotCommit() {
        Random random = new Random(Seeds.draw());
        for (int round = 0; round < 500; round++) {
            List<Node> all = new ArrayList<>(nodes);
            for (int id = 4; id <= 7; id++) {
                all.add(new Node(
                        id,
                        "node" + random.nextInt(1, 8),
                        Optional.of(List.of("a", "b", "c", "d").get(random.nextInt(4))),
                        false));
            }
            List<Node> replicas = new ArrayList<>(all);
            Collections.shuffle(replicas, random);
            replicas.subList(random.nextInt(1, 8), 7).clear();
            int minInsync = random.nextInt(2, 6);

            List<String> failed = failedAfter(cluster -> {
                cluster.nodes.addAll(all.subList(3, 7));
                all.forEach(node -> cluster.setups.put(node.id(), setup(SAFE, 5)));
                cluster.topics.add(topic(replicas.stream().map(Node::id).toList(), minInsync, true));
            });

            boolean machineStops = stops(replicas, minInsync, Node::machine);
            assertThat(failed.contains("availability"))
                    .as("%s, %s", replicas, minInsync)
                    .isEqualTo(machineStops);
            assertThat(failed.isEmpty())
                    .as("%s, %s", replicas, minInsync)
                    .isEqualTo(!machineStops && !stops(replicas, minInsync, Node::rack));
        }
    }

    private static boolean stops(List<Node> replicas, int minInsync, Function<Node, Object> place) {
        Map<ReplicaId, Object> places =
                replicas.stream().collect(Collectors.toMap(node -> new ReplicaId(node.id(), 1), place));
        Members members = Members.of(1, places.keySet().toArray(ReplicaId[]::new));
        return places.values().stream()
                .anyMatch(lost -> members.quorumOffset(
                                Math.min(minInsync, replicas.size()),
                                replica -> places.get(replica).equals(lost) ? -1 : 0)
                        < 0);
    }
}
