package io.barnabas.net.admin.health.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.health.rules.ClusterLayout.Balancing;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The advice in a cluster that has the balancer. {@link HealthRuleTest} has that for one without it. */
class RedundancyFindingsTest {

    private final Scene scene = new Scene(3).balancing(Balancing.ON_REQUEST);

    @Test
    void healingIsAdvisedForFewVotersUnlessItIsOn() {
        scene.quorum(1);
        assertThat(scene.text()).contains("'barnabas config set nodes balance.mode=heal'");

        scene.balancing(Balancing.HEALING);
        assertThat(scene.verdict().status()).isEqualTo(Severity.WARNING);
        assertThat(scene.text())
                .contains("adds voters automatically", "balance.voters")
                .doesNotContain("config set");
    }

    @Test
    void replicasAreAddedByTheReplicationFactorAsFarAsThereAreNodes() {
        scene.topic("_schemas", 2);
        scene.topic("pairs", 2).recovered(1);
        scene.topic("wide", 3).recovered(4);

        assertThat(scene.text())
                .contains(
                        "'barnabas topic alter _schemas --replication-factor 3'",
                        "'barnabas topic alter pairs --replication-factor 3'",
                        "'barnabas topic alter wide --replication-factor 3'")
                .doesNotContain("partition move");
    }

    @Test
    void aTopicGetsOneCommandThatTakesNoReplicaFromItsOtherPartitions() {
        List<ClusterLayout.Partition> partitions =
                List.of(partition(0, List.of(1), 1), partition(1, List.of(2), 1), partition(2, List.of(1, 2, 3), 0));
        ClusterLayout layout = layout(Set.of(), ClusterLayout.Topic.of("orders", Map.of(), Map.of(), partitions));

        assertThat(RedundancyFindings.of(layout)).singleElement().satisfies(finding -> {
            assertThat(finding.partitions()).containsExactly("orders:0", "orders:1");
            assertThat(finding.advice())
                    .isEqualTo("Add replicas with 'barnabas topic alter orders --replication-factor 3'");
        });
    }

    @Test
    void topicsWithFewerReplicasThanPossibleAreOneWarning() {
        scene.topic("clicks", 1);
        scene.topic("later.clicks", 1);
        scene.topic("pairs", 1, 2);
        scene.topic("orders", 1, 2, 3);

        assertThat(scene.verdict().status()).isEqualTo(Severity.WARNING);
        assertThat(scene.verdict().findings()).singleElement().satisfies(finding -> {
            assertThat(finding.kind()).isEqualTo(Finding.Kind.FEW_REPLICAS);
            assertThat(finding.partitions()).containsExactlyInAnyOrder("clicks:0", "pairs:0");
            assertThat(finding.line())
                    .isEqualTo(
                            "2 topics have fewer than the 3 replicas that this cluster could give them: clicks, pairs."
                                    + " Add replicas with 'barnabas topic alter --all --replication-factor 3'");
        });
    }

    @Test
    void aDecommissionedNodeCanGiveNoReplica() {
        ClusterLayout.Topic pair =
                ClusterLayout.Topic.of("pair", Map.of(), Map.of(), List.of(partition(0, List.of(1, 2), 0)));

        assertThat(RedundancyFindings.of(layout(Set.of(), pair))).hasSize(1);
        assertThat(RedundancyFindings.of(layout(Set.of(3), pair))).isEmpty();
    }

    @Test
    void theAdviceOfTwoReplicasNamesTheirPrice() {
        ClusterLayout.Topic single =
                ClusterLayout.Topic.of("single", Map.of(), Map.of(), List.of(partition(0, List.of(1), 0)));

        assertThat(RedundancyFindings.of(layout(Set.of(3), single)).getFirst().advice())
                .contains("only while both run", "--replication-factor 2");
        assertThat(RedundancyFindings.of(layout(Set.of(), single)).getFirst().advice())
                .doesNotContain("both");
    }

    private static ClusterLayout layout(Set<Integer> decommissioned, ClusterLayout.Topic topic) {
        Set<Integer> nodes = Set.of(1, 2, 3);
        return new ClusterLayout(
                new TreeSet<>(nodes), Set.of(), decommissioned, nodes, true, Balancing.HEALING, List.of(topic));
    }

    private static ClusterLayout.Partition partition(int number, List<Integer> replicas, int givenUp) {
        return new ClusterLayout.Partition(
                number, replicas, replicas.size(), replicas.size(), Set.copyOf(replicas), replicas, givenUp);
    }
}
