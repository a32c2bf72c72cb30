package io.barnabas.net.feature.balance.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.feature.balance.rules.ModelCluster.Figures;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReplicaAdviceTest {

    private final ModelCluster cluster = new ModelCluster().nodes(1, 2);

    private TopicInfo topic(String name, int replicas) {
        return cluster.topic(name, 2, replicas, () -> Figures.NONE);
    }

    private List<String> advice() {
        return Reporter.report(cluster.input(), cluster.plan(), Set.of(1), 1).advice();
    }

    @Test
    void topicsAreNamedIfTheStayingNodesCouldGiveThemMoreReplicas() {
        topic("clicks", 1);
        topic("pairs", 2);
        assertThat(advice())
                .singleElement()
                .asString()
                .contains("'barnabas topic alter clicks --replication-factor 2'");

        cluster.nodes(3);
        assertThat(advice())
                .singleElement()
                .asString()
                .contains("2 topics have", "clicks", "pairs", "'barnabas topic alter --all --replication-factor 3'");

        cluster.set(3, NodeOverrides.DECOMMISSIONED, "true");
        assertThat(advice()).singleElement().asString().doesNotContain("pairs");
    }

    @Test
    void theAdviceShrinksNoTopicAndEndsWhenItIsFollowed() {
        cluster.nodes(3, 4);
        TopicInfo clicks = topic("clicks", 1);
        topic("payments", 4);
        assertThat(advice())
                .singleElement()
                .asString()
                .contains("1 topic has", "topic alter clicks")
                .doesNotContain("--all");

        cluster.apply(new MetadataCommand.SetReplicationFactors(Map.of(clicks.id(), 3)));
        assertThat(advice()).isEmpty();
    }
}
