package io.barnabas.cli.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.common.config.HostPort;
import org.junit.jupiter.api.Test;

class StartingNodesTest {
    @Test
    void theDefaultHttpPortIsAssumedOnlyBesideTheDefaultKafkaPort() {
        assertThat(StartingNodes.usualAddresses("node1:9092,node2:19092,[::1]:9092"))
                .containsExactly(new HostPort("node1", 9090), new HostPort("::1", 9090));
    }
}
