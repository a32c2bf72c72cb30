package io.barnabas.net.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupConfigsTest {

    @ParameterizedTest
    @CsvSource({
        "consumer.session.timeout.ms, 45000, 44999, group.consumer.min.session.timeout.ms",
        "consumer.heartbeat.interval.ms, 15000, 15001, group.consumer.max.heartbeat.interval.ms",
        "streams.session.timeout.ms, 60000, 60001, group.streams.max.session.timeout.ms",
        "streams.num.standby.replicas, 2, 3, group.streams.max.standby.replicas"
    })
    void theNodeBoundsWhatAGroupIsGiven(String key, String last, String beyond, String bound) {
        assertThat(GroupConfigs.validationError(Map.of(key, last), Map.of(), Map.of()))
                .isEmpty();
        assertThat(GroupConfigs.validationError(Map.of(key, beyond), Map.of(), Map.of())
                        .orElseThrow())
                .contains(bound);
        assertThat(GroupConfigs.validationError(Map.of(key, beyond), Map.of(), Map.of(bound, beyond)))
                .isEmpty();
    }

    @Test
    void heartbeatsMustComeWithinTheSession() {
        assertThat(GroupConfigs.validationError(
                                Map.of("consumer.heartbeat.interval.ms", "9000"),
                                Map.of("consumer.session.timeout.ms", "9000"),
                                Map.of())
                        .orElseThrow())
                .contains("must be below");
    }
}
