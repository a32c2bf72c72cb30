package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.ListenerSecurity;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.broker.connection.testing.ServedBrokerTest;
import io.barnabas.net.common.config.TopicConfigs;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** Kafka requests whose answers depend on a feature. */
class FeatureRequestsTest extends ServedBrokerTest {

    /** Longer than the socket waits for a byte. */
    private static final int FOR_LONG_MS = 3_600_000;

    @Override
    protected ServedBroker serve(FakeBroker fake) throws IOException {
        return AllFeatures.serve(fake, ListenerSecurity.NONE);
    }

    /** A client that closes waits for the answer to its last report, and a fetch may wait on the same connection. */
    @Test
    void theLastReportOfADepartingClientEndsTheFetchBeforeIt() throws Exception {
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

    @Test
    void aShareGroupWithAnEmptyIdIsNotDescribed() throws IOException {
        var described = client.call(
                ApiKeys.SHARE_GROUP_DESCRIBE,
                1,
                new ShareGroupDescribeRequestData().setGroupIds(List.of("")),
                ShareGroupDescribeResponseData.class);

        assertThat(described.groups().getFirst().errorCode()).isEqualTo(Errors.INVALID_GROUP_ID.code());
    }

    @Test
    void aTopicThatWasJustOpenedIsNotRefusedForGood() throws IOException {
        TopicInfo topic = broker.createTopic("flights", 1);

        broker.fake("flights", 0).configure(TopicConfigs.resolve(Map.of("follows", "other"), Map.of()));
        assertThat(produce(topic)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);

        broker.fake("flights", 0).configure(TopicConfigs.resolve(Map.of(), Map.of()));
        assertThat(produce(topic)).isEqualTo(Errors.NONE);
    }

    private Errors produce(TopicInfo topic) throws IOException {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]));
        var response = client.call(
                ApiKeys.PRODUCE, 13, Requests.produce(13, topic, 0, (short) -1, records), ProduceResponseData.class);
        return Errors.forCode(response.responses()
                .iterator()
                .next()
                .partitionResponses()
                .getFirst()
                .errorCode());
    }
}
