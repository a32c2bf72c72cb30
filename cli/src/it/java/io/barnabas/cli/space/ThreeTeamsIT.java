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
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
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

    private static final Duration PHASE = Duration.ofSeconds(6);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int WARM_UP_ROUNDS = 2;
    private static final int ROUNDS = 5;

    /** What a flood writes in about half of its phase. */
    private static final int ROOM_MB = 3;

    private static final int MAX_GROUPS = 20;
    private static final TopicPartition HOT = RogueTeam.HOT;

    @AutoClose
    private final ReservedPorts ports = ReservedPorts.forCluster(3);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path scratch;

    private int limitMb;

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
        operator("quota set user:rogue produce=1MB request=10 max-connections=" + RogueTeam.MAX_CONNECTIONS);
    }

    @AfterEach
    void killAll() {
        LocalCluster.find(scratch.resolve("c"))
                .ifPresent(cluster -> cluster.nodes().forEach(LocalNode::kill));
    }

    @Test
    void theOthersHaveNoFailedRequest() throws Exception {
        Map<RogueTeam.Phase, List<Long>> latenciesNs = new EnumMap<>(RogueTeam.Phase.class);
        String groups = "";
        // The nodes share two cores, of which the steady teams take half. These quotas fit the rest.
        operator("quota set user:rogue produce=100KB request=5");
        operator("quota set address:127.0.0.1 connections=3");
        Process rogue = startRogue();
        try (SteadyTeam pay = new SteadyTeam("pay.logs", login("pay", "pay"));
                SteadyTeam shop = new SteadyTeam("shop.logs", login("shop", "shop"));
                PrintWriter orders = new PrintWriter(rogue.outputWriter(), true)) {
            // Short phases take turns, because the machine's own noise changes from minute to minute.
            for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                makeRoom();
                for (RogueTeam.Phase phase : RogueTeam.Phase.values()) {
                    Thread.sleep(PAUSE);
                    List.of(pay, shop).forEach(SteadyTeam::takeLatenciesNs);
                    orders.println(phase + " " + PHASE.toMillis());
                    groups = rogue.inputReader().readLine();
                    assertThat(groups)
                            .as(Files.readString(scratch.resolve("rogue.log")))
                            .isNotNull();
                    if (round >= 0) {
                        List<Long> all = latenciesNs.computeIfAbsent(phase, _ -> new ArrayList<>());
                        List.of(pay, shop).forEach(team -> all.addAll(team.takeLatenciesNs()));
                    }
                }
            }
            assertThat(pay.failures()).isEmpty();
            assertThat(shop.failures()).isEmpty();
        } finally {
            rogue.destroyForcibly();
        }
        latenciesNs.forEach(ThreeTeamsIT::report);
        assertThat(groups).isEqualTo(Integer.toString(MAX_GROUPS));
        assertThat(operator("client list"))
                .containsPattern("flood .*KAFKA_STORAGE_ERROR")
                .containsPattern("leak .*max_connections");
    }

    /** The team's clients would run on its own machines, so here they get only the CPU time that the nodes and the others leave. */
    private Process startRogue() throws IOException {
        return new ProcessBuilder(
                        "nice",
                        "-n",
                        "19",
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx256m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        RogueTeam.class.getName(),
                        scratch.resolve("rogue").toString())
                .redirectError(scratch.resolve("rogue.log").toFile())
                .start();
    }

    /** Lets the next flood write as much as the first. */
    private void makeRoom() {
        limitMb += ROOM_MB;
        operator("space alter rogue. --max-bytes " + limitMb + "MB");
    }

    private static void report(RogueTeam.Phase phase, List<Long> latenciesNs) {
        List<Long> sorted = latenciesNs.stream().sorted().toList();
        System.out.printf(
                Locale.ROOT,
                "phase %s: median %.1f ms, p99 %.1f ms of %d records%n",
                phase,
                sorted.get(sorted.size() / 2) / 1e6,
                sorted.get(sorted.size() * 99 / 100) / 1e6,
                sorted.size());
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
        return new RogueTeam(login("rogue", id)).producer(id, Duration.ofMinutes(1));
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
