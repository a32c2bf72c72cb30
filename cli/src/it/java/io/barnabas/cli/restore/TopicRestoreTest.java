package io.barnabas.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.Run;
import io.barnabas.cli.follow.Copies;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Single topics come back into the cluster that has written them. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("cluster")
class TopicRestoreTest {

    private static final long LONG_AGO_MS =
            Instant.parse("2020-01-01T00:00:00Z").toEpochMilli();

    @TempDir
    private static Path directory;

    private static Path store;
    private static OneNode cluster;

    @BeforeAll
    static void start() throws Exception {
        store = directory.resolve("store");
        cluster = new OneNode(directory.resolve("node"), false);
        cluster.backUpTo(store);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    @Order(0)
    void aNewTopicIsBackedUpWithoutWaitingForTheInterval() throws Exception {
        cluster.set(TargetCluster.ALL_NODES, "storage.backup.interval.ms", "3600000");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> cluster.restore(store, "--dry-run").exit() == 0);

        cluster.tiered("new", 1, Map.of());

        await().atMost(Duration.ofMinutes(1))
                .until(() -> cluster.restore(store, "--dry-run").out().contains("Would restore 1 topic,"));
        cluster.set(TargetCluster.ALL_NODES, "storage.backup.interval.ms", "1000");
    }

    @Test
    void aTopicComesBackWithItsWaitingRecordsUnderAnotherName() throws Exception {
        TopicPartition timed = cluster.tiered("timed", 1, Map.of("delay.enable", "true"));
        schedule("timed", "delivered", "0ms");
        schedule("timed", "waiting", "24h");
        await().atMost(Duration.ofMinutes(1)).until(() -> cluster.read(timed).size() == 1);
        cluster.awaitUploaded(timed);
        cluster.awaitUploaded(new TopicPartition("later.timed", 0));
        OneNode.awaitBackup(store);

        Run run = cluster.restore(store, "--topic", "timed", "--as", "retimed", "--config", "retention.ms=1h");

        assertThat(run.exit()).as("%s", run).isZero();
        assertThat(cluster.setting(Copies.resource("later.retimed"), "retention.ms"))
                .isEqualTo("-1");
        schedule("retimed", "last", "0ms");
        TopicPartition copy = new TopicPartition("retimed", 0);
        await().atMost(Duration.ofMinutes(1)).until(() -> cluster.read(copy).size() > 1);
        assertThat(cluster.read(copy).stream().map(record -> record.split(" ", 3)[1]))
                .containsExactly("delivered=0ms", "last=0ms");
        assertThat(cluster.run("delayed", "list", "retimed").out()).contains("waiting");
    }

    @Test
    void aQueueThatTheClusterDoesNotKnowGetsItsSettingsBack() throws Exception {
        TopicPartition jobs = cluster.tiered("jobs", 1, Map.of());
        cluster.write(jobs, System.currentTimeMillis(), "a", "b");
        List<ConfigResource> queues = Stream.of("unknown", "known")
                .map(name -> new ConfigResource(ConfigResource.Type.GROUP, name))
                .toList();
        for (ConfigResource queue : queues) {
            cluster.set(queue, "share.order", "key");
            cluster.admin()
                    .alterShareGroupOffsets(queue.name(), Map.of(jobs, 1L))
                    .all()
                    .get();
        }
        cluster.awaitUploaded(jobs);
        OneNode.awaitBackup(store);
        String until = Instant.now().toString();
        queues.forEach(queue -> cluster.run("config", "unset", "group:" + queue.name(), "share.order"));
        cluster.admin().deleteShareGroups(List.of("unknown")).all().get();

        Run run = cluster.restore(store, "--topic", "jobs", "--as", "earlier-jobs", "--until", until);

        assertThat(run.exit()).as("%s", run).isZero();
        assertThat(cluster.setting(queues.getFirst(), "share.order")).isEqualTo("key");
        assertThat(cluster.setting(queues.getLast(), "share.order")).isEqualTo("none");
        assertThat(run.err()).contains("group known keeps its settings", "share.order=key");
    }

    private static void schedule(String topic, String key, String delay) throws Exception {
        ProducerRecord<String, String> record = new ProducerRecord<>("later." + topic, key, delay);
        record.headers().add("barnabas.deliver.after", delay.getBytes(StandardCharsets.UTF_8));
        try (KafkaProducer<String, String> producer = cluster.producer(Map.of())) {
            producer.send(record).get();
        }
    }

    @Test
    void aDeletedTopicComesBackWithItsLastRecords() throws Exception {
        TopicPartition gone = cluster.tiered("gone", 1, Map.of("max.message.bytes", "54321"));
        cluster.write(gone, System.currentTimeMillis(), "a", "b");
        cluster.commit("idle", gone, 1);
        cluster.commit("busy", gone, 1);
        cluster.awaitUploaded(gone);
        OneNode.awaitBackup(store);
        assertThat(cluster.restore(store, "--topic", "gone").err()).contains("already has topic gone", "--as");
        cluster.write(gone, System.currentTimeMillis(), "last");
        List<String> records = cluster.read(gone);
        delete(gone, 3);

        try (KafkaConsumer<String, String> busy = cluster.consumer(Map.of("group.id", "busy"))) {
            busy.subscribe(List.of(cluster.tiered("other", 1, Map.of()).topic()));
            await().atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .until(() -> busy.poll(Duration.ofMillis(50)).isEmpty()
                            && !busy.assignment().isEmpty());
            Run dry = cluster.restore(store, "--topic", "gone", "--as", "beside", "--dry-run");
            assertThat(dry.exit()).as(dry.err()).isZero();
            Run beside = cluster.restore(store, "--topic", "gone", "--as", "beside");
            assertThat(beside.exit()).as(beside.err()).isZero();
            assertThat(beside.out()).contains("note: group busy");

            Run run = cluster.restore(store, "--topic", "gone");
            assertThat(run.exit()).as(run.err()).isOne();
            assertThat(run.err()).contains("offsets were not restored: busy", "found 1 difference");
            assertThat(run.out()).contains("difference: group busy");
        }

        assertThat(cluster.read(gone)).isEqualTo(records).hasSize(3);
        assertThat(cluster.positions("idle")).containsEntry(gone, new OffsetAndMetadata(1, "mine ü"));
        assertThat(cluster.setting(Copies.resource("gone"), "max.message.bytes"))
                .isEqualTo("54321");
        assertThat(cluster.restore(store, "--topic", "goen").err()).contains("no records of a topic 'goen'", "gone");
    }

    @Test
    void aDeletedTopicComesBackWithItsLastOffsets() throws Exception {
        TopicPartition read = cluster.tiered("read", 1, Map.of());
        cluster.write(read, System.currentTimeMillis(), "a", "b");
        cluster.commit("reader", read, 1);
        cluster.awaitUploaded(read);
        OneNode.awaitBackup(store);
        cluster.set(TargetCluster.ALL_NODES, "storage.backup.interval.ms", "3600000");
        cluster.commit("reader", read, 2);
        cluster.admin().deleteTopics(List.of("read")).all().get();
        cluster.set(TargetCluster.ALL_NODES, "storage.backup.interval.ms", "1000");
        OneNode.awaitBackup(store);

        Run run = cluster.restore(store, "--topic", "read");

        assertThat(run.exit()).as("%s", run).isZero();
        assertThat(cluster.positions("reader").get(read).offset()).isEqualTo(2);
    }

    @Test
    void untilCutsWithinABatchAndBringsTrimmedRecordsBack() throws Exception {
        TopicPartition events = cluster.tiered("events", 1, Map.of("retention.ms", "-1"));
        cluster.write(events, LONG_AGO_MS, "a", "b");
        cluster.write(events, LONG_AGO_MS + 2, "c", "d", "e");
        cluster.write(events, LONG_AGO_MS, "early again");
        List<String> records = cluster.read(events);
        cluster.commit("ahead", events, 5);
        cluster.awaitUploaded(events);
        OneNode.awaitBackup(store);
        cluster.admin()
                .deleteRecords(Map.of(events, RecordsToDelete.beforeOffset(6)))
                .all()
                .get();
        String until = "2020-01-01 00:00:00.003";

        Run dry = cluster.restore(
                store, "--topic", "events", "--until", until, "--dry-run", "--config", "retention.ms=1000");
        assertThat(dry.out()).containsPattern("events +0 +0 +4 ");
        assertThat(dry.err()).contains("--config retention.ms=-1");
        assertThat(dry.err()).contains("no metadata backup up to 2020-01-01");
        Run run = cluster.restore(store, "--topic", "events", "--until", until, "--as", "then");

        assertThat(run.exit()).as(run.err()).isZero();
        assertThat(run.err()).doesNotContain("retention.ms");
        TopicPartition then = new TopicPartition("then", 0);
        assertThat(cluster.read(then)).isEqualTo(records.subList(0, 4));
        assertThat(cluster.offset(then, OffsetSpec.latest())).isEqualTo(4);
    }

    @Test
    void aTopicThatEndsWithoutItsLastUploadIsNotCalledComplete() throws Exception {
        TopicPartition cut = cluster.tiered("cut", 1, Map.of());
        cluster.write(cut, System.currentTimeMillis(), "a");
        cluster.awaitUploaded(cut);
        OneNode.awaitBackup(store);
        Path manifest = objects("cut", "manifest").getFirst();
        byte[] beforeTheEnd = Files.readAllBytes(manifest);
        delete(cut, 1);

        Files.write(manifest, beforeTheEnd);
        assertThat(cluster.restore(store, "--topic", "cut", "--dry-run").out())
                .contains("any records from offset 1 onward: the topic ended without a final upload");
    }

    @Test
    void aRunThatHasStoppedGoesOn() throws Exception {
        TopicPartition large = cluster.tiered("large", 1, Map.of());
        byte[] noise = new byte[20_000];
        new SplittableRandom(1).nextBytes(noise);
        cluster.write(large, System.currentTimeMillis(), "a", "b");
        cluster.write(large, System.currentTimeMillis(), HexFormat.of().formatHex(noise), "c");
        List<String> records = cluster.read(large);
        cluster.awaitUploaded(large);
        OneNode.awaitBackup(store);
        delete(large, 4);

        Run stopped = cluster.refusedRestore(store, "--topic", "large", "--config", "max.message.bytes=1000");
        assertThat(stopped.exit()).isOne();
        assertThat(stopped.err()).contains("run the same command to resume", "--config max.message.bytes=");
        assertThat(cluster.read(large)).isEqualTo(records.subList(0, 2));
        assertThat(cluster.status().out()).contains("is not finished (for example, large)");
        assertThat(cluster.restore(store, "--topic", "large", "--until", "now").err())
                .contains("is an unfinished restore");

        Run resumed = cluster.restore(store, "--topic", "large", "--config", "max.message.bytes=100000");
        assertThat(resumed.exit()).as(resumed.err()).isZero();
        assertThat(cluster.read(large)).isEqualTo(records);
    }

    @Test
    void theRefusalOfARunWhoseTopicWasCreatedAgainSaysHowToGoOn() throws Exception {
        TopicPartition reused = cluster.tiered("reused", 1, Map.of());
        byte[] noise = new byte[20_000];
        new SplittableRandom(1).nextBytes(noise);
        cluster.write(reused, System.currentTimeMillis(), "a");
        cluster.write(reused, System.currentTimeMillis(), HexFormat.of().formatHex(noise));
        List<String> records = cluster.read(reused);
        cluster.awaitUploaded(reused);
        OneNode.awaitBackup(store);
        Run stopped = cluster.refusedRestore(
                store, "--topic", "reused", "--as", "first", "--config", "max.message.bytes=1000");
        assertThat(stopped.exit()).isOne();
        delete(reused, 2);
        cluster.tiered("reused", 1, Map.of());
        cluster.write(reused, System.currentTimeMillis(), "new");
        cluster.awaitUploaded(reused);
        OneNode.awaitBackup(store);

        Run refused = cluster.refusedRestore(store, "--topic", "reused", "--as", "first");
        Matcher advice = Pattern.compile("again with --topic (reused/[^,]+),").matcher(refused.err());
        assertThat(advice.find()).as(refused.err()).isTrue();
        Run resumed = cluster.restore(
                store, "--topic", advice.group(1), "--as", "first", "--config", "max.message.bytes=100000");

        assertThat(resumed.exit()).as(resumed.err()).isZero();
        assertThat(cluster.read(new TopicPartition("first", 0))).isEqualTo(records);
    }

    @Test
    void missingAndDamagedObjectsAreReportedAndTheRestComesBack() throws Exception {
        TopicPartition holed = cluster.tiered("holed", 1, Map.of());
        for (int i = 0; i < 3; i++) {
            cluster.write(holed, System.currentTimeMillis(), "a" + i, "b" + i);
            cluster.awaitUploaded(holed);
        }
        List<String> records = cluster.read(holed);
        delete(holed, 6);
        List<Path> segments = objects("holed", ".segment");
        assertThat(segments).hasSize(3);
        Files.delete(segments.get(0));
        byte[] bytes = Files.readAllBytes(segments.get(2));
        bytes[70] ^= 1;
        Files.write(segments.get(2), bytes);

        Run dry = cluster.restore(store, "--topic", "holed", "--dry-run");
        assertThat(dry.exit()).isOne();
        assertThat(dry.out()).contains("offsets 0 to 1: ", segments.get(0).getFileName() + " is missing");
        Run run = cluster.restore(store, "--topic", "holed", "--output", "json");

        assertThat(run.exit()).isOne();
        assertThat(run.err()).contains("the remote storage has lost records of holed:0");
        JsonNode missing = new ObjectMapper().readTree(run.out()).at("/partitions/0/missing");
        assertThat(missing.findValuesAsText("start")).containsExactly("0", "4");
        assertThat(missing.findValuesAsText("end")).containsExactly("2", "6");
        assertThat(missing.at("/1/reason").asText()).contains("is damaged");
        assertThat(cluster.read(holed)).isEqualTo(records.subList(2, 4));
        assertThat(cluster.offset(holed, OffsetSpec.latest())).isEqualTo(6);

        Path partition = segments.get(0).getParent();
        Files.writeString(partition.resolve("manifest"), "damaged");
        String earlier = "holed/" + partition.getParent().getFileName();
        Run rebuilt = cluster.restore(store, "--topic", earlier, "--as", "rebuilt");
        assertThat(rebuilt.err()).contains("its segments are read without it");
        assertThat(cluster.read(new TopicPartition("rebuilt", 0))).isEqualTo(records.subList(2, 4));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aDeletedTopicIsPurgedAfterTheRetention() throws Exception {
        TopicPartition kept = cluster.tiered("kept", 1, Map.of());
        TopicPartition purged = cluster.tiered("purged", 1, Map.of());
        cluster.write(kept, System.currentTimeMillis(), "a");
        cluster.write(purged, System.currentTimeMillis(), "a");
        cluster.awaitUploaded(kept);
        cluster.awaitUploaded(purged);
        Path partition = objects("purged", "manifest").getFirst().getParent();
        long deletedNs = System.nanoTime();
        delete(purged, 1);
        assertThat(cluster.run("topic", "delete", "purged", "--erase").exit()).isZero();

        cluster.set(TargetCluster.ALL_NODES, "storage.backup.retention.ms", "1500");
        await().atMost(Duration.ofMinutes(1)).until(() -> objects("purged", "").isEmpty());

        assertThat(Duration.ofNanos(System.nanoTime() - deletedNs)).isGreaterThan(Duration.ofMillis(1500));
        assertThat(objects("kept", ".segment")).hasSize(1);
        // As on a server that goes on listing empty directories.
        Files.createDirectories(partition);
        assertThat(cluster.restore(store, "--topic", "purged").err()).contains("was purged");
    }

    @Test
    void wrongCallsAreToldWhatIsWrong() {
        assertThat(cluster.restore(store, "--as", "new").err()).contains("--as needs exactly one --topic");
        assertThat(cluster.restore(store, "--config", "retension.ms=1").err()).contains("did you mean retention.ms");
        assertThat(cluster.restore(store, "--cluster", "x").err()).contains("has no directory x", "--cluster 2");
        assertThat(cluster.restore(directory).err()).contains("there is no backup at");
        assertThat(cluster.restore(directory.resolve("unmounted")).err()).contains("is it mounted?");
        assertThat(Run.of("restore", "bucket").exit()).isEqualTo(2);
    }

    /** Deletes a topic, and waits until its leader has uploaded it to its end. */
    private static void delete(TopicPartition partition, long end) throws Exception {
        cluster.admin().deleteTopics(List.of(partition.topic())).all().get();
        OneNode.awaitBackup(store);
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(cluster.restore(store, "--topic", partition.topic(), "--dry-run")
                                .out())
                        .containsPattern(partition.topic() + " +0 +0 +" + end + " ")
                        .doesNotContain("any records from"));
    }

    private static List<Path> objects(String topic, String ending) {
        return OneNode.files(store).stream()
                .filter(file -> file.toString().contains("/topics/" + topic + "/")
                        && file.toString().endsWith(ending))
                .toList();
    }
}
