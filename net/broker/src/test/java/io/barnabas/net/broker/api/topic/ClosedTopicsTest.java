package io.barnabas.net.broker.api.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.api.Caller;
import io.barnabas.net.broker.api.group.ConsumerGroupHeartbeatHandler;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClosedTopicsTest {

    @TempDir
    private Path directory;

    @Test
    void anExpressionStandsForTheTopicsThatOneMaySee() throws Exception {
        try (FakeBroker broker = new FakeBroker(directory);
                Caller ben = new Caller()) {
            TopicInfo open = broker.createTopic("in-open", 2);
            broker.createTopic("in-closed", 2);
            AccessRule rule = new AccessRule(
                    new ResourcePattern(ResourceKind.TOPIC, false, open.name()),
                    "User:ben",
                    AccessRule.ANY,
                    Operation.READ,
                    true);
            broker.quorum().apply(new MetadataCommand.ChangeAccessRules(List.of(rule), List.of()));
            ben.mayOnly(new AccessControl(
                            new AccessControl.Settings(true, Set.of(), false),
                            () -> broker.quorum().image().security().rules())
                    .of(Identity.of("User:ben"), new InetSocketAddress("127.0.0.1", 1)));

            var joined = ben.call(
                    new ConsumerGroupHeartbeatHandler(broker),
                    1,
                    new ConsumerGroupHeartbeatRequestData()
                            .setGroupId("readers")
                            .setMemberId("ben")
                            .setMemberEpoch(0)
                            .setRebalanceTimeoutMs(10_000)
                            .setSubscribedTopicRegex("in-.*")
                            .setTopicPartitions(List.of()));

            assertThat(joined.assignment().topicPartitions()).singleElement().satisfies(topic -> {
                assertThat(topic.topicId()).isEqualTo(TopicIds.toKafka(open.id()));
                assertThat(topic.partitions()).containsExactly(0, 1);
            });
        }
    }
}
