package io.barnabas.net.feature.balance.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.feature.balance.rules.ModelCluster.Figures;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReporterTest {

    private final ModelCluster cluster = new ModelCluster().nodes(1, 2, 3);
    private final TopicInfo topic = cluster.topic(
            "orders", 3, 3, List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2)), () -> Figures.NONE);

    private List<BalanceReport.Node> nodes() {
        return Reporter.report(cluster.input(), cluster.plan(), Set.of(1), 10).nodes();
    }

    @Test
    void theLoadHasThePresentLeadersAndThePlannedLoadThePreferredOnes() {
        cluster.apply(
                new MetadataCommand.LeadersElected(List.of(new MetadataCommand.ElectedLeader(topic.id(), 2, 1, 9))));

        assertThat(nodes()).extracting(node -> node.load().leaders()).containsExactly(2L, 1L, 0L);
        assertThat(nodes()).extracting(node -> node.plannedLoad().leaders()).containsExactly(1L, 1L, 1L);
    }

    @Test
    void aFencedNodeLeadsNothing() {
        cluster.kill(3);

        assertThat(nodes()).extracting(node -> node.load().leaders()).containsExactly(1L, 1L, 0L);
    }
}
