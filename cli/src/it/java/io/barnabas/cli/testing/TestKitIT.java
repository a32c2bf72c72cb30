package io.barnabas.cli.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.shared.FileTree;
import io.barnabas.testkit.BarnabasCluster;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.util.DefaultLocale;

/** The test kit with real nodes. {@code .ci/testkit/run} tries its artifacts in other projects. */
@Tag("cluster")
class TestKitIT {

    @Test
    void nodesHaveTheirSettingsAndTopicsAndComeBackFromEveryFault() throws Exception {
        Path directory;
        try (BarnabasCluster cluster = BarnabasCluster.builder()
                .nodes(3)
                .setting("log.retention.ms", "123456789")
                .topic("prices", 2, Map.of("cleanup.policy", "compact"))
                .start()) {
            directory = cluster.log(1).getParent().getParent();
            Map<String, Object> servers = Map.of("bootstrap.servers", cluster.bootstrapServers());
            try (Admin admin = Admin.create(servers)) {
                ConfigResource prices = new ConfigResource(ConfigResource.Type.TOPIC, "prices");
                var settings =
                        admin.describeConfigs(List.of(prices)).all().get().get(prices);
                assertThat(settings.get("cleanup.policy").value()).isEqualTo("compact");
                assertThat(settings.get("retention.ms").value()).isEqualTo("123456789");
                assertThat(admin.describeTopics(List.of("prices"))
                                .allTopicNames()
                                .get()
                                .get("prices")
                                .partitions())
                        .hasSize(2)
                        .allMatch(partition -> partition.replicas().size() == 3);
            }
            assertThatThrownBy(() -> cluster.createTopic("prices", 1)).hasMessageContaining("already exists");

            String first = cluster.schemaRegistryUrl();
            assertThat(subjects(first)).isEqualTo("[]");
            cluster.freeze(1);
            assertThatThrownBy(() -> subjects(first, 500)).hasMessageContaining("timed out");
            assertThat(cluster.schemaRegistryUrl()).isNotEqualTo(first);
            cluster.start(1);
            assertThat(subjects(first)).isEqualTo("[]");

            cluster.kill(1);
            assertThatThrownBy(() -> cluster.kill(1)).hasMessage("node 1 is not running");
            cluster.createTopic("orders", 1);
            cluster.freeze(2);
            cluster.stop(2);
            cluster.kill(3);
            // Returns although this node cannot serve alone.
            cluster.start(3);
            cluster.start();
            try (var producer = new KafkaProducer<>(servers, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("prices", "tea", "3")).get(60, TimeUnit.SECONDS);
            }
        }
        assertThat(directory).doesNotExist();
        assertThat(processesIn(directory)).isEmpty();
    }

    /** Kafka's client writes the numbers of a SCRAM login in the locale's digits. */
    @Test
    @DefaultLocale("en")
    void aUserMayDoOnlyWhatItsAclsAllow() throws Exception {
        try (BarnabasCluster cluster = BarnabasCluster.builder()
                        .topic("orders", 1)
                        .topic("orders-secret", 1)
                        .user("anna")
                        .acl("anna", "write", "topic:orders*")
                        .acl("anna", "write", "topic:orders-secret", "--deny")
                        .start();
                var producer = new KafkaProducer<>(
                        cluster.clientSettings("anna"), new StringSerializer(), new StringSerializer())) {
            assertThat(producer.send(new ProducerRecord<>("orders", "tea"))
                            .get(60, TimeUnit.SECONDS)
                            .offset())
                    .isZero();
            assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders-secret", "tea"))
                            .get(60, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThatThrownBy(() -> cluster.clientSettings("bob")).hasMessageContaining("no user 'bob'");
        }
    }

    @Test
    void anInvalidSettingFailsAtOnceWithTheNodesMessage() {
        Throwable failure = catchThrowable(() ->
                BarnabasCluster.builder().setting("num.partitions", "drei ß").start());

        assertThat(failure).hasMessageContainingAll("node 1 ended while starting", "num.partitions", "drei ß");
        Path kept = Path.of(failure.getMessage().replaceFirst("(?s).* are kept in ", ""));
        assertThat(kept.resolve("node-1/node.log")).exists();
        FileTree.delete(kept);
    }

    /** A test JVM that shares a cluster, freezes its node, and hangs. */
    static final class Hanging {
        public static void main(String[] arguments) throws IOException {
            BarnabasCluster cluster = BarnabasCluster.builder().shared();
            cluster.close();
            BarnabasCluster.builder()
                    .startingWithin(Duration.ofMinutes(5))
                    .shared()
                    .freeze(1);
            System.out.println(cluster.log(1).getParent().getParent());
            System.in.readAllBytes();
        }
    }

    @Test
    void aKilledTestJvmLeavesNeitherAFrozenNodeNorFiles() throws IOException {
        Process tests = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dbarnabas.home=" + System.getProperty("barnabas.home"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Hanging.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader output = tests.inputReader()) {
            Path directory = Path.of(output.readLine());
            // One node, its watchdog, and that of the directory.
            assertThat(processesIn(directory)).hasSize(3);

            tests.toHandle().destroyForcibly();

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> processesIn(directory).isEmpty() && Files.notExists(directory));
        } finally {
            tests.destroyForcibly();
        }
    }

    private static List<ProcessHandle> processesIn(Path directory) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains(directory.toString()))
                .toList();
    }

    private static String subjects(String registry) throws IOException {
        return subjects(registry, 60_000);
    }

    private static String subjects(String registry, int timeoutMs) throws IOException {
        var connection = URI.create(registry + "/subjects").toURL().openConnection();
        connection.setReadTimeout(timeoutMs);
        try (InputStream body = connection.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }
}
