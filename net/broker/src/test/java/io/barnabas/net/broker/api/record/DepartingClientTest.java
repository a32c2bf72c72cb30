package io.barnabas.net.broker.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.net.broker.connection.testing.ServedBrokerTest;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/** A client that closes waits for the answer to its last report, and a fetch may wait on the same connection. */
class DepartingClientTest extends ServedBrokerTest {

    /** Longer than the socket waits for a byte. */
    private static final int FOR_LONG_MS = 3_600_000;

    @Test
    void theLastReportEndsTheFetchBeforeIt() throws Exception {
        TopicInfo topic = broker.createTopic("flights", 1);
        int fetch = client.send(
                ApiKeys.FETCH,
                12,
                Requests.fetch(12, topic, Requests.wanted(0, 0)).setMaxWaitMs(FOR_LONG_MS));
        int push = client.send(
                ApiKeys.PUSH_TELEMETRY,
                0,
                new PushTelemetryRequestData()
                        .setClientInstanceId(Uuid.randomUuid())
                        .setTerminating(true));

        FetchResponseData answer = client.receive(ApiKeys.FETCH, 12, fetch, FetchResponseData.class);
        assertThat(answer.responses().getFirst().partitions().getFirst().errorCode())
                .isZero();
        assertThat(client.receive(ApiKeys.PUSH_TELEMETRY, 0, push, PushTelemetryResponseData.class)
                        .errorCode())
                .isZero();
        assertThat(broker.fake("flights", 0).waiting()).isZero();
    }
}
