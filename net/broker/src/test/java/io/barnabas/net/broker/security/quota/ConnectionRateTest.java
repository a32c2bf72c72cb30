package io.barnabas.net.broker.security.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.access.QuotaEntity;
import io.barnabas.metadata.rules.access.Quotas;
import java.net.InetAddress;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ConnectionRateTest {
    @Test
    void refusedConnectionsDoNotProlongTheWait() {
        ClientQuotas quotas = new ClientQuotas(
                () -> Quotas.NONE.with(
                        new QuotaEntity(Map.of("ip", Optional.empty())), "connection_creation_rate", Optional.of(0.1)),
                1);

        LongSummaryStatistics waitsMs = LongStream.generate(() -> quotas.connect(InetAddress.getLoopbackAddress()))
                .limit(100)
                .summaryStatistics();

        assertThat(waitsMs.getMin()).isZero();
        assertThat(waitsMs.getMax()).isBetween(1L, 10_000L);
    }
}
