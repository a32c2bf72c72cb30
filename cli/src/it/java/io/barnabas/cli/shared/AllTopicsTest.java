package io.barnabas.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ClusterFixture;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsResult;
import org.apache.kafka.clients.admin.ForwardingAdmin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicCollection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("cluster")
class AllTopicsTest {
    @RegisterExtension
    static final ClusterFixture NODE = ClusterFixture.ofOneNode();

    @Test
    void aTopicThatIsDeletedAfterTheListingIsLeftOut() {
        ClusterClient cluster = new ClusterClient(NODE.bootstrap());
        try (Admin admin = new ForwardingAdmin(Map.of("bootstrap.servers", NODE.bootstrap())) {
            @Override
            public DescribeTopicsResult describeTopics(TopicCollection topics, DescribeTopicsOptions options) {
                cluster.get(deleteTopics(List.of("deleted")).all());
                return super.describeTopics(topics, options);
            }
        }) {
            cluster.get(admin.createTopics(
                            List.of(new NewTopic("deleted", 1, (short) 1), new NewTopic("kept", 1, (short) 1)))
                    .all());

            assertThat(cluster.allTopics(admin)).containsKey("kept").doesNotContainKey("deleted");
        }
    }
}
