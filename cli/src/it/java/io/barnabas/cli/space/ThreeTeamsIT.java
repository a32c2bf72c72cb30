package io.barnabas.cli.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.AsciiDigits;
import io.barnabas.cli.Run;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.net.common.text.PropertiesText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** One team abuses a secure cluster while two others work, and the operator traces its incidents. */
@Tag("long")
@ExtendWith(AsciiDigits.class)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class ThreeTeamsIT {

    private static final Duration WARM_UP = Duration.ofSeconds(60);
    private static final Duration PHASE = Duration.ofSeconds(20);
    private static final int ROUNDS = 3;
    private static final int MAX_GROUPS = 20;
    private static final TopicPartition HOT = new TopicPartition("rogue.logs", 1);

    @AutoClose
    private final ReservedPorts ports = ReservedPorts.forCluster(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path scratch;

    private final AtomicInteger groups = new AtomicInteger();

    @BeforeEach
    void start() {
        Run run = Run.of(
                "quorum",
                "bootstrap",
                "--local",
                "3",
                "--secure",
                "--dir",
                scratch.resolve("c").toString(),
                "--port",
                Integer.toString(ports.first()));
        assertThat(run.exit()).as(run.err()).isZero();
        for (String team : List.of("pay", "shop", "rogue")) {
            operator(
                    "space create %s. --owner %s --max-partitions 30 --max-bytes 150MB --max-groups %s --range retention.ms=1h..7d"
                            .formatted(team, team, MAX_GROUPS));
            operator("user add " + team + " --save " + scratch.resolve(team));
            operator("topic create " + team + ".logs --partitions 3");
        }
        operator("quota set user:rogue produce=1MB request=10 max-connections=20");
    }

    @AfterEach
    void killAll() {
        LocalCluster.find(scratch.resolve("c"))
                .ifPresent(cluster -> cluster.nodes().forEach(LocalNode::kill));
    }

    @Test
    void theOthersHaveNoFailedRequest() throws Exception {
        try (SteadyTeam pay = new SteadyTeam("pay.logs", login("pay", "pay"));
                SteadyTeam shop = new SteadyTeam("shop.logs", login("shop", "shop"))) {
            // The first round only warms the code up.
            Thread.sleep(WARM_UP);
            for (int round = 0; round <= ROUNDS; round++) {

                Thread.sleep(PHASE.dividedBy(4));
                List.of(pay, shop).forEach(SteadyTeam::takeP99Ms);
                Thread.sleep(PHASE);
                double quietMs = Math.max(pay.takeP99Ms(), shop.takeP99Ms());
                abuse();
                double abusedMs = Math.max(pay.takeP99Ms(), shop.takeP99Ms());
                System.out.printf(
                        Locale.ROOT,
                        "round %d: p99 %.1f ms when quiet, %.1f ms during the abuse, ratio %.2f; %s%n",
                        round,
                        quietMs,
                        abusedMs,
                        abusedMs / quietMs,
                        operator("space list")
                                .lines()
                                .filter(line -> line.startsWith("rogue."))
                                .findFirst()
                                .orElseThrow());
            }
            assertThat(pay.failures()).isEmpty();
            assertThat(shop.failures()).isEmpty();
        }
        assertThat(groups).hasValue(MAX_GROUPS);
    }

    private void abuse() throws Exception {
        long endNs = System.nanoTime() + PHASE.toNanos();
        KafkaProducer<String, String> flood = producer("flood");
        try (Admin admin = Admin.create(login("rogue", "script"))) {
            var forever = new AlterConfigOp(new ConfigEntry("retention.ms", "-1"), AlterConfigOp.OpType.SET);
            assertThatThrownBy(() -> admin.incrementalAlterConfigs(Map.of(
                                    new ConfigResource(ConfigResource.Type.TOPIC, HOT.topic()), List.of(forever)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(PolicyViolationException.class);
            assertThatThrownBy(() -> admin.createTopics(List.of(new NewTopic("rogue.wide", 20_000, (short) 3)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(PolicyViolationException.class);
            Thread writer = Thread.ofPlatform().start(() -> writeUntil(flood, endNs));
            while (System.nanoTime() < endNs) {
                createGroup(admin);
            }
            writer.join();
        } finally {
            flood.close(Duration.ZERO);
        }
    }

    private static void writeUntil(KafkaProducer<String, String> flood, long endNs) {
        String value = "x".repeat(10_000);
        while (System.nanoTime() < endNs) {
            var _ = flood.send(new ProducerRecord<>(HOT.topic(), Long.toString(System.nanoTime()), value));
        }
    }

    private void createGroup(Admin admin) throws InterruptedException {
        try {
            admin.alterConsumerGroupOffsets("rogue." + UUID.randomUUID(), Map.of(HOT, new OffsetAndMetadata(0)))
                    .partitionResult(HOT)
                    .get();
            groups.incrementAndGet();
        } catch (ExecutionException e) {
            assertThat(e).hasCauseInstanceOf(PolicyViolationException.class);
        }
    }

    @Test
    void eachIncidentNamesItsClientWithinTwoCommands() throws Exception {
        Properties slowly = login("rogue", "slow-reader");
        slowly.putAll(Map.of("group.id", "rogue.slow", "max.poll.records", 1, "auto.offset.reset", "earliest"));
        KafkaProducer<String, String> hot = producer("hot-writer");
        try (var reader = new KafkaConsumer<>(slowly, new StringDeserializer(), new StringDeserializer());
                var large = producer("large-writer");
                var stray = producer("stray-writer")) {
            for (int i = 0; i < 40; i++) {
                hot.send(new ProducerRecord<>(HOT.topic(), HOT.partition(), "key", "x".repeat(500_000)))
                        .get();
            }
            reader.subscribe(List.of(HOT.topic()));
            await().atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .until(() -> !reader.poll(Duration.ofSeconds(1)).isEmpty());
            reader.commitSync();
            assertThatThrownBy(() -> large.send(new ProducerRecord<>(HOT.topic(), 0, "key", "x".repeat(2_000_000)))
                            .get())
                    .hasCauseInstanceOf(RecordTooLargeException.class);
            assertThatThrownBy(() ->
                            stray.send(new ProducerRecord<>("pay.logs", "x")).get())
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            operator("space alter rogue. --max-bytes 1MB");

            assertThat(operator("group describe rogue.slow"))
                    .as("the slow consumer")
                    .contains("slow-reader");
            assertThat(operator("client list --topic rogue.logs --partition 1"))
                    .as("the hot partition")
                    .contains("hot-writer")
                    .doesNotContain("large-writer");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> run("status").out().contains("rogue."));
            assertThat(operator("client list --topic rogue.logs"))
                    .as("the full space")
                    .containsPattern("hot-writer .* 19\\.1 MB");
            assertThat(operator("client list"))
                    .as("the rejected batch, the throttled producer and the missing ACL")
                    .containsPattern("large-writer .*MESSAGE_TOO_LARGE")
                    .containsPattern("hot-writer .* \\d+ s ")
                    .containsPattern("stray-writer .*TOPIC_AUTHORIZATION_FAILED");
        } finally {
            hot.close(Duration.ZERO);
        }
    }

    private KafkaProducer<String, String> producer(String id) throws IOException {
        Properties settings = login("rogue", id);
        settings.putAll(Map.of(
                "max.request.size",
                3_000_000,
                "buffer.memory",
                4_000_000,
                "max.block.ms",
                id.equals("flood") ? 1_000 : 60_000));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private Properties login(String team, String clientId) throws IOException {
        Properties settings = PropertiesText.read(scratch.resolve(team));
        settings.put("client.id", clientId);
        return settings;
    }

    private String operator(String line) {
        Run run = run(line);
        assertThat(run.exit()).as(line + "\n" + run.out() + run.err()).isZero();
        return run.out();
    }

    private Run run(String line) {
        return Run.of((line + " --client-config " + scratch.resolve("c/client.properties")).split(" "));
    }
}
