package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.tasks.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The topics of {@code create.topics}, in a cluster of three registered nodes. */
class ListedTopicsTest {

    private FakeBroker broker;

    @BeforeEach
    void open(@TempDir Path directory) {
        broker = new FakeBroker(directory);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private ListedTopics start(String list) {
        ListedTopics topics =
                new ListedTopics(broker.quorum(), NodeKeys.CREATE_TOPICS.in(Map.of("create.topics", list)));
        topics.createAtStart().join();
        return topics;
    }

    private Optional<TopicInfo> topic(String name) {
        return broker.quorum().image().topic(name);
    }

    @Test
    void topicsExistWhenTheStartGoesOn() {
        start("orders:3:2, prices:1:1:compact,delete,compact:1:1:,orders:3:2,");

        assertThat(topic("orders").orElseThrow().partitions())
                .hasSize(3)
                .allSatisfy(partition -> assertThat(partition.wanted()).hasSize(2));
        assertThat(topic("prices").orElseThrow().configs()).isEqualTo(Map.of("cleanup.policy", "compact,delete"));
        assertThat(topic("compact").orElseThrow().configs()).isEmpty();
    }

    @Test
    void anotherStartLeavesExistingTopicsAsTheyAre() {
        start("orders:3:1");
        TopicInfo first = topic("orders").orElseThrow();

        start("orders:5:1:compact,prices:1:1");

        assertThat(topic("orders")).contains(first);
        assertThat(topic("prices")).isPresent();
    }

    @Test
    void aTopicWaitsForItsNodesAndADeletedOneStaysAway() {
        Task task = start("wide:1:4,narrow:1:1").task();
        assertThatCode(task.step()::run).doesNotThrowAnyException();
        assertThat(topic("wide")).isEmpty();
        broker.quorum()
                .apply(new MetadataCommand.DeleteTopic(
                        topic("narrow").orElseThrow().id()));

        broker.register(4, 9094);

        await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
            assertThatCode(task.step()::run).doesNotThrowAnyException();
            return topic("wide").isPresent();
        });
        assertThat(topic("narrow")).isEmpty();
    }

    @Test
    void aTopicThatTheQuorumRefusesStopsTheStart() {
        assertThatThrownBy(() -> start("big:999999:1")).hasMessageContaining("topic 'big' cannot be created");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "orders",
                "orders:3",
                "orders:0:1",
                "orders:1:0",
                "orders:-1:1",
                "or ders:1:1",
                "\"orders:1:1\"",
                "orders:1:1:compacted",
                "orders:1:1,compact",
                "orders:1:1:delete --config=retention.ms=1",
                "orders:1:1 prices:1:1",
                "orders:1:1,orders:2:1"
            })
    void aMalformedListIsRefused(String list) {
        assertThat(NodeKeys.CREATE_TOPICS.validationError(list))
                .get()
                .asString()
                .contains("NAME:PARTITIONS:REPLICAS");
    }
}
