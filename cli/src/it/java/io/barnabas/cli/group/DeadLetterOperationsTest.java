package io.barnabas.cli.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.AsciiDigits;
import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Dead letters that cannot be written, and the permissions of a redrive. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
@ExtendWith(AsciiDigits.class)
class DeadLetterOperationsTest {

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.withLogins(1);

    @RegisterExtension
    static final ClusterFixture STANDBY = ClusterFixture.withLogins(1);

    @Test
    void aHoldIsReportedAndMirroredSurvivesARestartAndEndsWithItsCause() throws Exception {
        List<String> held = List.of("deleted", "dropped", "fixed", "unset");
        for (String queue : held) {
            CLUSTER.succeed("topic create dlq." + queue + " --partitions 1 --config max.message.bytes=100"
                    + " --config errors.deadletterqueue.group.enable=true");
            rejectOne(queue);
        }
        STANDBY.succeed("link create paris --topic fixed --from " + CLUSTER.bootstrap());
        eventually(() ->
                assertThat(status()).contains("compaction are paused for 4 topics", "cannot be written to dlq.fixed"));
        CLUSTER.nodes().stopAll();
        CLUSTER.nodes().change(1, Map.of("log.retention.check.interval.ms", "100"));
        CLUSTER.nodes().startAll();

        held.forEach(queue -> CLUSTER.succeed("config set topic:" + queue + " retention.ms=1 --yes"));
        CLUSTER.succeed("topic create free --partitions 1 --config retention.ms=1");
        CLUSTER.write(new TopicPartition("free", 0), 0, 1);
        eventually(() -> assertThat(read("free")).isEmpty());
        assertThat(held).allSatisfy(queue -> assertThat(read(queue)).containsExactly("0=0"));

        eventually(() -> assertThat(STANDBY.run("status").out()).contains("compaction are paused for 1 topic"));

        eventually(() -> CLUSTER.succeed("group delete deleted --yes"));
        CLUSTER.succeed("topic delete dropped --yes");
        CLUSTER.succeed("config unset topic:dlq.fixed max.message.bytes");
        CLUSTER.succeed("config unset group:unset errors.deadletterqueue.topic.name");

        eventually(() -> assertThat(status()).doesNotContain("dead letter"));
        eventually(() ->
                assertThat(held).allSatisfy(queue -> assertThat(read(queue)).isEmpty()));
        assertThat(read("dlq.fixed")).containsExactly("0=0");
        eventually(() -> assertThat(STANDBY.succeed("status")).doesNotContain("dead letter"));
        STANDBY.succeed("link delete paris --yes");
    }

    @Test
    void aRedriveNeedsNoPermissionOnTheClusterOrToReadItsDestination(@TempDir Path directory) throws Exception {
        CLUSTER.succeed("topic create dlq.jobs --partitions 1 --config errors.deadletterqueue.group.enable=true");
        rejectOne("jobs");
        eventually(() -> assertThat(read("dlq.jobs")).hasSize(1));
        CLUSTER.succeed(
                "user add anna --password-file " + Files.writeString(directory.resolve("password"), "annas-Secret"));
        List.of(
                        "describe group:jobs",
                        "describe-configs group:jobs",
                        "read group:jobs.redriven",
                        "read topic:dlq.jobs",
                        "write topic:jobs")
                .forEach(rule -> CLUSTER.succeed("acl add anna " + rule));
        Path login = Files.writeString(directory.resolve("anna.properties"), """
                security.protocol=SASL_SSL
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="anna" password="annas-Secret";
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                """.formatted(CLUSTER.authority()));

        Run run = Run.of(
                "group",
                "redrive",
                "jobs",
                "--bootstrap-server",
                CLUSTER.secureAddress(),
                "--client-config",
                login.toString());

        assertThat(run.exit()).as(run.err()).isZero();
        assertThat(read("jobs")).containsExactly("0=0", "1=0");
    }

    /** Creates a topic and a share group of one name, which rejects the topic's only record. */
    private static void rejectOne(String queue) throws Exception {
        CLUSTER.succeed("topic create " + queue + " --partitions 1");
        CLUSTER.write(new TopicPartition(queue, 0), 0, 1);
        CLUSTER.succeed("config set group:" + queue
                + " share.auto.offset.reset=earliest errors.deadletterqueue.topic.name=dlq." + queue);
        CLUSTER.succeed("take " + queue + " --group " + queue + " --max 1 --then reject");
    }

    private static List<String> read(String topic) {
        return CLUSTER.read(new TopicPartition(topic, 0));
    }

    private static String status() {
        return CLUSTER.run("status").out();
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptions()
                .untilAsserted(check);
    }
}
