package io.barnabas.cli.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.health.rules.Cause;
import io.barnabas.net.admin.health.rules.PartitionHealth;
import io.barnabas.net.common.rules.SurvivorRule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A partition with replicas on the nodes 1, 2 and 3 continues on node 1. */
class ReplicationAdviceTest {

    private static final Map<String, Integer> FACTORS = Map.of("orders", 3);

    private static Optional<String> advice(Map<String, Integer> factors, Integer... live) {
        PartitionHealth health = new PartitionHealth(
                "orders", 0, PartitionHealth.State.OFFLINE, Cause.NODES_DOWN, -1, List.of(), false, List.of());
        return new ReplicationAdvice(factors, Set.of(live))
                .command(new OfflinePartition(health, new SurvivorRule(Map.of()), List.of(1, 2, 3)), 1);
    }

    @Test
    void theBalancerRestoresAWholeTopic() {
        assertThat(advice(FACTORS, 1, 2, 4)).contains("barnabas topic alter orders --replication-factor 3");
    }

    @Test
    void aPartitionIsMovedWithoutABalancerOrWithTooFewNodes() {
        assertThat(advice(Map.of(), 1, 2, 4)).contains("barnabas partition move orders:0 --to 1,2,4");
        assertThat(advice(FACTORS, 1, 2)).contains("barnabas partition move orders:0 --to 1,2");
        assertThat(advice(FACTORS, 1)).isEmpty();
    }
}
