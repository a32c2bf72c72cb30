package io.barnabas.net.broker.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OffsetsTopicLookupTest {

    private static final UUID ID = new UUID(3, 4);

    private final ControlledCluster cluster = new ControlledCluster(4);

    @BeforeEach
    void createTopic() {
        cluster.quorum().apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
        cluster.quorum().apply(new MetadataCommand.PrepareOffsetsTopic(ID, 50));
    }

    @Test
    void readingTakesThePermissionForTheTopicByNameAndById() {
        Access describer = allowed(Operation.DESCRIBE);
        assertThat(error(describer, Uuid.ZERO_UUID, OffsetsTopic.NAME)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(error(describer, TopicIds.toKafka(ID), "")).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);

        Access reader = allowed(Operation.READ);
        assertThat(error(reader, Uuid.ZERO_UUID, OffsetsTopic.NAME)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(error(reader, TopicIds.toKafka(ID), "")).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void onlyLiveNodesLeadAndAreListed() {
        assertThat(partitions()).extracting(PartitionInfo::leader).containsOnly(1, 2, 3, 4);

        cluster.fence(2);
        assertThat(partitions())
                .hasSize(50)
                .allSatisfy(partition -> assertThat(partition.replicas())
                        .containsExactlyInAnyOrder(1, 3, 4)
                        .startsWith(partition.leader()));
    }

    private List<PartitionInfo> partitions() {
        return cluster.image().readableTopic(ID).orElseThrow().partitions();
    }

    /** Looks up the partition after the last one, of which only a client with the permission is told. */
    private Errors error(Access access, Uuid id, String name) {
        return ((Partitions.Lookup.Not) new Partitions(cluster).leader(access, Operation.READ, id, name, 50, -1))
                .error();
    }

    private static Access allowed(Operation operation) {
        AccessRule rule = new AccessRule(
                new ResourcePattern(ResourceKind.TOPIC, false, OffsetsTopic.NAME), "User:ben", "*", operation, true);
        AccessRules rules = AccessRules.NONE.with(List.of(rule), List.of());
        return new AccessControl(new AccessControl.Settings(true, Set.of(), false), () -> rules)
                .of(Identity.of("User:ben"), new InetSocketAddress("127.0.0.1", 1));
    }
}
