package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.net.node.data.DataDirectories;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verdict, its pages and its metrics on real nodes, of which one is stopped and then gets an empty disk. */
@Tag("cluster")
class HealthClusterTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String OFFLINE = "kafka_controller_kafkacontroller_offlinepartitionscount ";

    @TempDir
    private Path directory;

    @Test
    void theVerdictFollowsWhatReplicasDo() throws Exception {
        try (TestCluster nodes = new TestCluster(
                        directory,
                        3,
                        1,
                        Map.of("balance.mode", "off", "http.listener", "127.0.0.1:" + TestCluster.PORT));
                HttpClient http = HttpClient.newHttpClient()) {
            nodes.startAll();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
                admin.createTopics(List.of(
                                new NewTopic("single", Map.of(0, List.of(3))),
                                new NewTopic("strict", Map.of(0, List.of(1, 2, 3)))
                                        .configs(Map.of("min.insync.replicas", "3")),
                                new NewTopic("usual", Map.of(0, List.of(1, 2, 3)))))
                        .all()
                        .get();
            }
            TestRecords.produce(nodes, new TopicPartition("single", 0), 0, 1);
            Site site =
                    new Site(http, URI.create("http://" + nodes.config(1).http().listener()));
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(site.kinds()).containsExactly("few_voters", "few_replicas"));
            assertThat(site.get("/health").body()).isEqualTo("warning\n");

            nodes.stop(3);
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(site.causes()).containsExactly("nodes_down", "min_insync_replicas"));
            assertThat(site.kinds()).contains("node_down", "under_replicated");

            Utils.delete(nodes.config(3).metadataDir().toFile());
            DataDirectories.format(nodes.config(3), nodes.clusterId());
            nodes.start(3);
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(site.causes()).containsExactly("replicas_lost");
                assertThat(site.get("/metrics").body()).contains(OFFLINE + "1.0");
            });
            assertThat(site.get("/health").statusCode()).isEqualTo(503);
            assertThat(site.get("/health/ready").statusCode()).isEqualTo(200);

            Site withoutVote =
                    new Site(http, URI.create("http://" + nodes.config(2).http().listener()));
            assertThat(withoutVote.kinds()).doesNotContain("no_quorum");
            nodes.stop(1);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(withoutVote.kinds()).contains("no_quorum"));
        }
    }

    private record Site(HttpClient http, URI base) {

        HttpResponse<String> get(String path) throws Exception {
            return http.send(HttpRequest.newBuilder(base.resolve(path)).build(), HttpResponse.BodyHandlers.ofString());
        }

        List<String> kinds() throws Exception {
            return verdict().path("findings").findValuesAsText("kind");
        }

        List<String> causes() throws Exception {
            return verdict().path("unavailable").findValuesAsText("cause");
        }

        private JsonNode verdict() throws Exception {
            return new ObjectMapper().readTree(get("/api/v1/health").body());
        }
    }
}
