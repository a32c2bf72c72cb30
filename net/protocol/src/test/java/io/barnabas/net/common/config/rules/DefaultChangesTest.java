package io.barnabas.net.common.config.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DefaultChangesTest {
    private static final List<String> PAIRS = List.of("orders");

    @Test
    void aClusterWithoutSettingsGetsBothNewDefaults() {
        assertThat(DefaultChanges.of(List.of(Map.of(), Map.of()), PAIRS))
                .satisfiesExactly(
                        change -> assertThat(change).contains("min.insync.replicas rises from 1 to 2"),
                        change -> assertThat(change).contains("until they have a third: orders"),
                        change -> assertThat(change).contains("one replica per node"));
    }

    @Test
    void explicitSettingsStayAndAreComparedInOneUnitAndSpelling() {
        Map<String, String> one = Map.of(
                "min.insync.replicas", "1",
                "default.replication.factor", "1",
                "log.retention.hours", "1",
                "log.cleanup.policy", "compact,delete");
        Map<String, String> other = Map.of(
                "min.insync.replicas", "01",
                "default.replication.factor.auto", "false",
                "log.retention.ms", "3600000",
                "log.cleanup.policy", "delete, compact",
                "log.flush", "SYNC");

        assertThat(DefaultChanges.of(List.of(one, other), PAIRS)).isEmpty();
    }

    @Test
    void differingNodesGetTheSafestValue() {
        assertThat(DefaultChanges.of(List.of(Map.of("log.retention.hours", "-1"), Map.of()), List.of()))
                .last()
                .asString()
                .contains("differ", "log.retention.ms=-1");
    }
}
