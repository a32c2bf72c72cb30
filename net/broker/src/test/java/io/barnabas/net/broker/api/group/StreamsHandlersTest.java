package io.barnabas.net.broker.api.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.broker.connection.ListenerSecurity;
import io.barnabas.net.broker.connection.testing.AuditLines;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.GroupRequests;
import io.barnabas.net.broker.connection.testing.KafkaSocket;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StreamsHandlersTest {

    @TempDir
    private Path directory;

    private final StreamsGroupHeartbeatRequestData join = GroupRequests.joinStreams("app", "m", "orders");
    private final Subtopology part = join.topology().subtopologies().getFirst();
    private FakeBroker broker;
    private ServedBroker served;
    private KafkaSocket client;

    @BeforeEach
    void serve() throws IOException {
        broker = new FakeBroker(directory);
        broker.quorum().apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
        broker.createTopic("orders", 3);
        AccessControl control = new AccessControl(
                new AccessControl.Settings(true, Set.of(), false),
                () -> broker.quorum().image().security().rules());
        served = new ServedBroker(
                broker, new ListenerSecurity(Optional.empty(), Optional.empty(), control, ClientQuotas.NONE));
        client = served.connect();
        rule(ResourceKind.GROUP, "app", Operation.READ, true);
        rule(ResourceKind.TOPIC, AccessRule.ANY, Operation.DESCRIBE, true);
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        served.close();
    }

    private void rule(ResourceKind kind, String name, Operation operation, boolean allows) {
        AccessRule rule = new AccessRule(
                new ResourcePattern(kind, false, name), AccessRule.ANYBODY, AccessRule.ANY, operation, allows);
        broker.quorum().apply(new MetadataCommand.ChangeAccessRules(List.of(rule), List.of()));
    }

    private StreamsGroupHeartbeatResponseData send() throws IOException {
        return client.call(ApiKeys.STREAMS_GROUP_HEARTBEAT, 0, join, StreamsGroupHeartbeatResponseData.class);
    }

    private Errors error() throws IOException {
        return Errors.forCode(send().errorCode());
    }

    @Test
    void internalTopicsAreCreatedWithThePermissionsOfTheMember() throws IOException {
        var compact = new StreamsGroupHeartbeatRequestData.KeyValue()
                .setKey("cleanup.policy")
                .setValue("compact");
        part.stateChangelogTopics()
                .add(new StreamsGroupHeartbeatRequestData.TopicInfo()
                        .setName("app-log")
                        .setTopicConfigs(List.of(compact)));
        assertThat(send().status().getFirst().statusDetail()).contains("you may not create topic 'app-log'");
        assertThat(broker.quorum().image().topic("app-log")).isEmpty();
        rule(ResourceKind.TOPIC, "app-log", Operation.CREATE, true);
        try (AuditLines lines = new AuditLines()) {
            send();
            assertThat(lines.all())
                    .singleElement()
                    .asString()
                    .endsWith("STREAMS_GROUP_HEARTBEAT created topic app-log");
        }
        var created = broker.quorum().image().topic("app-log").orElseThrow();
        assertThat(created.partitions()).hasSize(3);
        assertThat(created.configs()).containsEntry("cleanup.policy", "compact");
    }

    @Test
    void aTopologyIsClosedToThoseWhoMayNotDescribeItsTopics() throws IOException {
        assertThat(error()).isEqualTo(Errors.NONE);
        rule(ResourceKind.TOPIC, "orders", Operation.DESCRIBE, false);
        assertThat(error()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        var described = client.call(
                ApiKeys.STREAMS_GROUP_DESCRIBE,
                0,
                new StreamsGroupDescribeRequestData().setGroupIds(List.of("app")),
                StreamsGroupDescribeResponseData.class);
        assertThat(described.groups().getFirst().errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    @Test
    void invalidHeartbeatsLeaveNoGroup() throws IOException {
        part.copartitionGroups()
                .add(new StreamsGroupHeartbeatRequestData.CopartitionGroup().setSourceTopics(List.of((short) 1)));
        assertThat(error()).isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY);
        part.setCopartitionGroups(List.of()).setSourceTopics(List.of("__consumer_offsets"));
        assertThat(error()).isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY);
        part.setSourceTopicRegex(List.of("or.*"));
        assertThat(send().errorMessage()).contains("by pattern");
        join.setTopology(null);
        assertThat(send().errorMessage()).contains("must send its topology");
        join.setStandbyTasks(null);
        assertThat(error()).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(broker.groups().list().join().groups()).isEmpty();
    }

    @Test
    void theDescriptionOfATopologyIsRefusedWithAnErrorCode() throws IOException {
        assertThat(describeTopology("app")).isEqualTo(Errors.UNSUPPORTED_VERSION);
        assertThat(describeTopology("other")).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
    }

    private Errors describeTopology(String group) throws IOException {
        var request = new StreamsGroupTopologyDescriptionUpdateRequestData()
                .setGroupId(group)
                .setMemberId("m");
        return Errors.forCode(client.call(
                        ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                        0,
                        request,
                        StreamsGroupTopologyDescriptionUpdateResponseData.class)
                .errorCode());
    }
}
