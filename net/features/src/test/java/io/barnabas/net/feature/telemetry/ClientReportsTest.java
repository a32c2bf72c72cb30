package io.barnabas.net.feature.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.HeapSize;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.MetricsData;
import org.apache.kafka.shaded.io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientReportsTest {

    private static final int MAX_BYTES = 50_000;

    private final ClientReports reports = new ClientReports(MAX_BYTES);

    @ParameterizedTest
    @ValueSource(ints = {0, 20, 200})
    void reportsStayWithinTheirMemoryAndKnownClientsStillReport(int values) throws Exception {
        for (int client = 0; client < 300; client++) {
            take(client, "c" + client, values);
        }
        assertThat(HeapSize.of(reports)).isLessThan(MAX_BYTES);

        take(0, "d0", values);
        assertThat(reports.recent().get(new Uuid(1, 0)).clientId()).isEqualTo("d0");
    }

    private void take(int client, String clientId, int values) throws Exception {
        MetricsData.Builder data = MetricsData.newBuilder();
        ScopeMetrics.Builder scope = data.addResourceMetricsBuilder().addScopeMetricsBuilder();
        for (int i = 0; i < values; i++) {
            scope.addMetricsBuilder()
                    .setName("org.apache.kafka." + client + "." + i)
                    .getGaugeBuilder()
                    .addDataPointsBuilder()
                    .setAsDouble(i);
        }
        reports.take(
                new Uuid(1, client),
                clientId,
                "User:" + client,
                "10.0.0." + client,
                data.build().toByteArray(),
                1_000);
    }
}
