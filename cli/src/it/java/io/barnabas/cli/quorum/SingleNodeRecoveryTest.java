package io.barnabas.cli.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import io.barnabas.log.directory.PartitionProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The only node of a cluster returns from a copy of its disk, or without a replica's files. */
@Tag("cluster")
class SingleNodeRecoveryTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String HOLD = "quorum confirm-settings";

    @RegisterExtension
    static final ClusterFixture NODE = ClusterFixture.withLogins(1);

    @BeforeAll
    static void useBucket() throws IOException {
        NODE.succeed("config set nodes storage.url=" + Files.createDirectory(data().resolveSibling("bucket"))
                + " storage.backup.interval.ms=1000");
    }

    /** Follows the steps of {@code docs/operate/clones.md}. */
    @Test
    void aCopyContinuesWithItsUploadsAndWithNewProducerIds() throws Exception {
        TopicPartition plain = create("plain", false);
        TopicPartition tiered = create("tiered", true);
        NODE.nodes().stopAll();
        Path copy = copyOf(data());
        NODE.nodes().startAll();
        NODE.write(plain, 5, 10);
        NODE.write(tiered, 5, 10);
        awaitUploaded(tiered, 10);
        long lostProducer = newestProducer(plain);
        NODE.nodes().stopAll();
        Utils.delete(data().toFile());
        Files.move(copy, data());

        String settings = NODE.files().node(1).settings().toString();
        assertThat(Run.of("quorum", "recover", "--config", settings, "--yes").err())
                .contains("--from-copy");
        Run recovery = Run.of("quorum", "recover", "--config", settings, "--yes", "--from-copy");
        assertThat(recovery.exit()).as("%s", recovery).isOne();
        assertThat(recovery.err())
                .contains("tiered:0 stays offline", "storage take-over")
                .doesNotContain("not in the plan");
        assertThat(recovery.out()).contains("plain:0").doesNotContain("all acknowledged records");

        NODE.nodes().startAll();
        NODE.succeed("storage take-over --uploads keep --yes");
        NODE.write(plain, 10, 11);
        assertThat(newestProducer(plain)).isGreaterThan(lostProducer);
        assertThat(NODE.read(tiered)).hasSize(10);
        assertThat(NODE.succeed(HOLD + " --yes")).contains("are confirmed");
    }

    @Test
    void groupsContinueAtTheEndOfARecoveredPartition() throws Exception {
        TopicPartition plain = create("lost-plain", false);
        TopicPartition tiered = create("lost-tiered", true);
        awaitUploaded(tiered, 5);
        NODE.admin()
                .alterConsumerGroupOffsets(
                        "readers", Map.of(plain, new OffsetAndMetadata(8), tiered, new OffsetAndMetadata(8)))
                .all()
                .get();
        NODE.nodes().stopAll();
        try (Stream<Path> replicas = Files.list(data().resolve("partitions"))) {
            for (Path replica : replicas.toList()) {
                if (PartitionProperties.read(replica).topic().startsWith("lost-")) {
                    Utils.delete(replica.toFile());
                }
            }
        }
        NODE.nodes().startAll();

        assertThat(offsetAfterRecovery(plain)).isEqualTo(5);
        assertThat(NODE.run("status").out()).doesNotContain(HOLD);
        assertThat(offsetAfterRecovery(tiered)).isEqualTo(5);
        assertThat(NODE.succeed(HOLD + " --yes")).contains("are confirmed");
    }

    private static long offsetAfterRecovery(TopicPartition partition) throws Exception {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> NODE.succeed("partition recover " + partition.topic() + ":0 --yes"));
        return NODE.admin()
                .listConsumerGroupOffsets("readers")
                .partitionsToOffsetAndMetadata()
                .get()
                .get(partition)
                .offset();
    }

    private static TopicPartition create(String topic, boolean isTiered) throws Exception {
        NODE.succeed("topic create " + topic + " --partitions 1 --config remote.storage.enable=" + isTiered);
        TopicPartition partition = new TopicPartition(topic, 0);
        NODE.write(partition, 0, 5);
        return partition;
    }

    private static void awaitUploaded(TopicPartition partition, long end) {
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> NODE.admin()
                                .listOffsets(Map.of(partition, OffsetSpec.latestTiered()))
                                .partitionResult(partition)
                                .get()
                                .offset()
                        == end - 1);
    }

    private static long newestProducer(TopicPartition partition) throws Exception {
        return NODE
                .admin()
                .describeProducers(List.of(partition))
                .partitionResult(partition)
                .get()
                .activeProducers()
                .stream()
                .mapToLong(ProducerState::producerId)
                .max()
                .orElseThrow();
    }

    private static Path data() {
        return NODE.files().node(1).home().resolve("data");
    }

    static Path copyOf(Path directory) throws IOException {
        Path copy = directory.resolveSibling("copy");
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(directory.relativize(file)));
            }
        }
        return copy;
    }
}
