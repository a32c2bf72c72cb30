package io.barnabas.cli.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.metadata.rules.image.RedriveIntent;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.share.GivenUp;
import io.barnabas.net.admin.message.share.LetterNotes;
import io.barnabas.net.admin.message.share.RedriveBatch;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command and the HTTP API redrive the same dead letters, and leave the same ones. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class RedriveTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int COUNT = 1_200;

    @RegisterExtension
    static final ClusterFixture CLUSTER = ClusterFixture.ofOneNode();

    private static Run run(String line) {
        return Run.with("", (line + " --bootstrap-server " + CLUSTER.bootstrap()).split(" "));
    }

    private static String done(String line) {
        Run run = run(line);
        assertThat(run.exit()).as(line + ": " + run.err()).isZero();
        return run.out();
    }

    private static JsonNode redrive(String group) throws Exception {
        if (group.startsWith("command")) {
            Run run = run("group redrive " + group + " --output json");
            assertThat(run.exit()).as(run.err()).isEqualTo(1);
            assertThat(run.err()).contains("cannot be redriven");
            return JSON.readTree(run.out());
        }
        String address = JSON.readTree(done("config describe node:1 --all --output json"))
                .valueStream()
                .filter(row -> row.valueStream().anyMatch(cell -> cell.asText().equals("http.listener")))
                .findFirst()
                .orElseThrow()
                .path("value")
                .asText();
        HttpRequest post = HttpRequest.newBuilder(
                        URI.create("http://" + address + "/api/v1/dead-letters?group=" + group))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(post, HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            return JSON.readTree(response.body());
        }
    }

    private static ProducerRecord<String, String> letter(String group, String source, String key, String value) {
        return letter(group, new TopicPartition(source, 0), key, value);
    }

    private static ProducerRecord<String, String> letter(
            String group, TopicPartition source, String key, String value) {
        return new ProducerRecord<>(
                "dlq." + group,
                0,
                key,
                value,
                LetterNotes.add(List.of(), source, 1_000_000, group, new GivenUp(0, 0, 1, GivenUp.Reason.REJECTED)));
    }

    private static String incompressible(int bytes) {
        byte[] random = new byte[bytes];
        new SplittableRandom(1).nextBytes(random);
        return Base64.getEncoder().encodeToString(random);
    }

    /** Creates a queue's topics, and returns a batch with its first letter. */
    private static RedriveBatch firstLetterOf(String name, int bytes) {
        done("topic create " + name + " --partitions 1 --config max.message.bytes=" + (16 << 20));
        done("topic create dlq." + name + " --partitions 1");
        return new RedriveBatch(
                new RedriveBatch.Letters(name, "dlq." + name, 0, List.of(new RedriveIntent.Range(0, 0)), name, 0),
                MemoryRecords.withRecords(
                                Compression.NONE, new SimpleRecord(System.currentTimeMillis(), new byte[bytes]))
                        .buffer());
    }

    private static void failsOnce(ClusterClient cluster, RedriveBatch batch, String reason) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThatThrownBy(() -> AdminApiClient.send(
                                cluster,
                                cluster.bootstrapNodes().getFirst(),
                                AdminApis.REDRIVE,
                                batch,
                                Duration.ofMinutes(1)))
                        .hasMessageContaining(reason));
    }

    @Test
    void aBatchWhoseProgressWasNotCommittedIsNotWrittenAgain() {
        RedriveBatch batch = firstLetterOf("uncommitted", 16_000_000);
        ClusterClient cluster = new ClusterClient(CLUSTER.bootstrap());
        try (Admin admin = cluster.admin();
                RedriveConnection coordinator = new RedriveConnection(cluster, admin)) {
            // A group with a member refuses the commit.
            try (var member = cluster.consumer(Map.of(
                    "group.id",
                    "uncommitted.redriven",
                    "enable.auto.commit",
                    false,
                    "auto.offset.reset",
                    "earliest"))) {
                member.subscribe(List.of("dlq.uncommitted"));
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> member.poll(Duration.ofMillis(50)).isEmpty()
                                && !member.assignment().isEmpty());
                failsOnce(cluster, batch, "cannot be used");
                assertThat(cluster.offsets(admin, List.of(new TopicPartition("uncommitted", 0)), OffsetSpec.latest()))
                        .containsValue(1L);
            }

            assertThat(coordinator.send(batch)).isEqualTo(new RedriveBatch.Outcome(false, "", 1, "", List.of()));
        }
    }

    @Test
    void aFailedWriteIsFencedAndRepeated() {
        RedriveBatch batch = firstLetterOf("unwritten", 10);
        TopicPartition destination = new TopicPartition("unwritten", 0);
        ClusterClient cluster = new ClusterClient(CLUSTER.bootstrap());
        try (Admin admin = cluster.admin();
                RedriveConnection coordinator = new RedriveConnection(cluster, admin)) {
            // A wrong length gives a retriable error, which leaves the outcome open.
            ByteBuffer damaged = ByteBuffer.wrap(Utils.toArray(batch.records())).putInt(Long.BYTES, 1);
            failsOnce(cluster, new RedriveBatch(batch.letters(), damaged), "bytes");

            assertThat(coordinator.send(batch)).isEqualTo(new RedriveBatch.Outcome(true, "", 1, "", List.of()));
            assertThat(cluster.get(admin.describeProducers(List.of(destination)).partitionResult(destination))
                            .activeProducers())
                    .extracting(producer -> producer.producerEpoch())
                    .contains(1)
                    .containsOnlyOnce(0);
        }
    }

    @Test
    void batchesForSeveralPartitionsAreEachWrittenOnceThoughOneFails() {
        done("topic create several --partitions 4 --config max.message.bytes=1000");
        done("topic create dlq.several --partitions 1");
        List<RedriveBatch> batches = IntStream.range(0, 4)
                .mapToObj(i -> new RedriveBatch(
                        new RedriveBatch.Letters(
                                "several", "dlq.several", 0, List.of(new RedriveIntent.Range(i, i)), "several", i),
                        MemoryRecords.withRecords(
                                        Compression.NONE,
                                        new SimpleRecord(System.currentTimeMillis(), new byte[i == 2 ? 2_000 : 1]))
                                .buffer()))
                .toList();
        RedriveBatch first = batches.getFirst();
        RedriveBatch second = batches.get(1);
        ByteBuffer damaged = ByteBuffer.wrap(Utils.toArray(second.records())).putInt(Long.BYTES, 1);
        ClusterClient cluster = new ClusterClient(CLUSTER.bootstrap());
        try (Admin admin = cluster.admin();
                RedriveConnection coordinator = new RedriveConnection(cluster, admin)) {
            failsOnce(
                    cluster,
                    new RedriveBatch(
                            first.letters(), first.records(), List.of(new RedriveBatch(second.letters(), damaged))),
                    "bytes");

            // The first letter is written, so a request that has it again is refused as a whole.
            assertThat(coordinator.send(new RedriveBatch(second.letters(), second.records(), List.of(first))))
                    .isEqualTo(new RedriveBatch.Outcome(false, "", 1, "", List.of()));
            // The third is too large.
            assertThat(coordinator.send(new RedriveBatch(second.letters(), second.records(), batches.subList(2, 4))))
                    .isEqualTo(new RedriveBatch.Outcome(true, "", 2, "3", List.of(1)));
            List<TopicPartition> partitions = IntStream.range(0, 4)
                    .mapToObj(i -> new TopicPartition("several", i))
                    .toList();
            // The second partition also has the marker that has fenced the failed write.
            assertThat(partitions.stream().map(cluster.offsets(admin, partitions, OffsetSpec.latest())::get))
                    .containsExactly(1L, 2L, 0L, 1L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"command-pointers", "http-pointers"})
    void aLetterWithoutContentBringsBackOnlyItsOwnRecord(String name) throws Exception {
        done("config set group:" + name + " share.auto.offset.reset=earliest errors.deadletterqueue.topic.name=dlq."
                + name + " errors.deadletterqueue.copy.record.enable=false");
        for (int letters = 1; letters <= 2; letters++) {
            if (letters > 1) {
                done("topic delete " + name + " --yes");
            }
            done("topic create " + name + " --partitions 1");
            assertThat(Run.with("job\n", "produce", name, "--bootstrap-server", CLUSTER.bootstrap())
                            .exit())
                    .isZero();
            done("take " + name + " --group " + name + " --max 1 --then reject");
            int expected = letters;
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(done("group dead-letters " + name)
                                    .lines()
                                    .filter(line -> line.contains("rejected")))
                            .hasSize(expected));
        }

        JsonNode result = redrive(name);

        assertThat(result.path("gone").asInt()).as(result.toString()).isEqualTo(1);
        assertThat(result.path("topics").path(name).asInt())
                .as(result.toString())
                .isEqualTo(1);
    }

    @Test
    void concurrentRedrivesWriteEachLetterOnce() {
        done("topic create racing --partitions 5");
        done("topic create dlq.racing --partitions 1");
        done("config set group:racing errors.deadletterqueue.topic.name=dlq.racing");
        done("group reset-offsets racing --share --topic racing --to-earliest --yes");
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", CLUSTER.bootstrap()), new StringSerializer(), new StringSerializer())) {
            IntStream.range(0, COUNT)
                    .forEach(i ->
                            producer.send(letter("racing", new TopicPartition("racing", i % 5), "key-" + i, "value")));
        }

        List<CompletableFuture<String>> runs = Stream.of("", "", " --filter 7")
                .map(filter -> CompletableFuture.supplyAsync(
                        () -> done("group redrive racing" + filter), Thread.ofPlatform()::start))
                .toList();

        assertThat(runs.stream()
                        .mapToInt(run -> Integer.parseInt(run.join().split(" ", 2)[0]))
                        .sum())
                .isEqualTo(COUNT);
        assertThat(done("group redrive racing")).startsWith("0 dead");
    }

    @ParameterizedTest
    @ValueSource(strings = {"command", "http"})
    void lettersThatAreLeftBlockNoOthers(String name) throws Exception {
        done("topic create " + name
                + " --partitions 1 --config max.message.bytes=100000 --config cleanup.policy=compact");
        done("topic create other-" + name + " --partitions 1");
        done("topic create dlq." + name + " --partitions 1");
        done("config set group:" + name + " errors.deadletterqueue.topic.name=dlq." + name);
        done("group reset-offsets " + name + " --share --topic " + name + " --to-earliest --yes");
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", CLUSTER.bootstrap()), new StringSerializer(), new StringSerializer())) {
            IntStream.range(0, COUNT + 4)
                    .mapToObj(i -> switch (i) {
                        case 3 -> letter(name, "other-" + name, "forged", "value");
                        case 5 -> letter(name, name, "large", incompressible(200_000));
                        case 11 -> letter(name, name, "fits when compressed", "x".repeat(900_000));
                        case 7 -> letter(name, name, null, "without a key");
                        case 9 -> letter(name, name, null, null);
                        default -> letter(name, name, "key-" + i, "x".repeat(3_000));
                    })
                    .map(producer::send)
                    .toList()
                    .forEach(sent -> assertThat(sent).succeedsWithin(Duration.ofMinutes(1)));
        }

        JsonNode first = redrive(name);
        assertThat(first.path("topics").toString()).isEqualTo("{\"" + name + "\":" + COUNT + "}");
        JsonNode second = redrive(name);
        assertThat(second.path("topics")).isEmpty();
        for (JsonNode result : List.of(first, second)) {
            assertThat(Stream.of("foreign", "rejected", "gone")
                            .map(field -> result.path(field).asInt()))
                    .containsExactly(1, 2, 1);
        }
        assertThat(JSON.readTree(done("group dead-letters " + name + " --output json")))
                .hasSize(4);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", CLUSTER.bootstrap()), new StringDeserializer(), new StringDeserializer())) {
            Map<TopicPartition, Long> ends =
                    Map.of(new TopicPartition(name, 0), (long) COUNT, new TopicPartition("other-" + name, 0), 0L);
            assertThat(consumer.endOffsets(ends.keySet())).isEqualTo(ends);
        }
    }
}
