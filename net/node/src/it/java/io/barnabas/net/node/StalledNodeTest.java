package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.MetadataQuorum;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that answers, but does not store or apply the metadata. */
@Tag("cluster")
class StalledNodeTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    private Path directory;

    /** The test holds a monitor of the state machine: one that each sync needs, or one that each offset commit needs. */
    @Test
    void isFencedAndNamedUntilItRecovers() throws Exception {
        try (TestCluster nodes =
                new TestCluster(directory, 3, Map.of("http.listener", "127.0.0.1:" + TestCluster.PORT))) {
            nodes.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
                admin.createTopics(List.of(new NewTopic("orders", 1, (short) 3)))
                        .all()
                        .get();
            }
            commitOffsets(nodes, 1);

            stall(nodes, "segmentNames", true);
            stall(nodes, "groups.log", true);
            stall(nodes, "groups.log", false);
        }
    }

    private static void stall(TestCluster nodes, String monitor, boolean isLeader) throws Exception {
        int leader =
                await().atMost(TIMEOUT).until(() -> quorum(nodes, 1).status().leader(), id -> id > 0);
        int stalled = isLeader ? leader : leader % 3 + 1;
        int other = stalled % 3 + 1;
        String named = "metadata disk of node " + stalled + " hangs";

        synchronized (field(quorum(nodes, stalled), "stateMachine." + monitor)) {
            commitOffsets(nodes, other);
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(quorum(nodes, other).image().isLive(stalled)).isFalse();
                assertThat(get(nodes, stalled, "/health/ready"))
                        .startsWith("503")
                        .contains(named);
                assertThat(get(nodes, other, "/api/v1/health")).contains(named, "Other nodes have taken over");
                assertThat(get(nodes, other, "/health/ready")).startsWith("200");
            });
        }

        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(quorum(nodes, other).image().isLive(stalled)).isTrue();
            assertThat(get(nodes, stalled, "/health/ready")).startsWith("200");
            assertThat(get(nodes, other, "/api/v1/health")).doesNotContain(named);
        });
    }

    /** Commits for so many groups that each node coordinates some. */
    private static void commitOffsets(TestCluster nodes, int via) {
        String address = nodes.config(via).listeners().getFirst().address().toString();
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            try (Admin admin = Admin.create(Map.of(
                    "bootstrap.servers", address, "request.timeout.ms", 3_000, "default.api.timeout.ms", 3_000))) {
                KafkaFuture.allOf(IntStream.range(0, 24)
                                .mapToObj(i -> admin.alterConsumerGroupOffsets(
                                                "group-" + i,
                                                Map.of(ORDERS, new OffsetAndMetadata(System.currentTimeMillis())))
                                        .all())
                                .toArray(KafkaFuture[]::new))
                        .get();
            }
        });
    }

    private static MetadataQuorum quorum(TestCluster nodes, int id) throws ReflectiveOperationException {
        return (MetadataQuorum) field(nodes.node(id), "startup.cluster.membership.quorum");
    }

    private static Object field(Object owner, String path) throws ReflectiveOperationException {
        Object value = owner;
        for (String name : path.split("\\.", -1)) {
            Field field = value.getClass().getDeclaredField(name);
            field.setAccessible(true);
            value = field.get(value);
        }
        return value;
    }

    private static String get(TestCluster nodes, int id, String path) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create(
                                    "http://" + nodes.config(id).http().listener() + path))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body();
        }
    }
}
