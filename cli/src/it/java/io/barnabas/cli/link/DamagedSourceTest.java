package io.barnabas.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.log.directory.PartitionProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.util.DefaultLocale;

/** A source loses the start of a log, then returns from an old copy of its disk, and is finally lost. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
@DefaultLocale("en")
class DamagedSourceTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition EVENTS = new TopicPartition("events", 0);
    private static final TopicPartition SHORT = new TopicPartition("short", 0);

    @RegisterExtension
    static final ClusterFixture SOURCE = ClusterFixture.withLogins(1);

    @RegisterExtension
    static final ClusterFixture STANDBY = ClusterFixture.withLogins(1);

    @Test
    void theStandbyDeletesNothingAndForgetsNothing() throws Exception {
        for (TopicPartition partition : List.of(ORDERS, EVENTS, SHORT)) {
            SOURCE.create(partition.topic(), 1);
            SOURCE.write(partition, 0, 5);
        }
        STANDBY.succeed("link create paris --from " + SOURCE.bootstrap());
        eventually(() -> assertThat(List.of(ORDERS, EVENTS, SHORT))
                .allMatch(one -> STANDBY.read(one).size() == 5));
        STANDBY.succeed("link delete paris --yes");
        STANDBY.admin()
                .deleteRecords(Map.of(SHORT, RecordsToDelete.beforeOffset(2)))
                .all()
                .get();
        STANDBY.succeed("link create paris --from " + SOURCE.bootstrap());
        STANDBY.create("payments", 1);
        SOURCE.create("payments", 1);

        loseTheStartOfALog();
        returnFromAnOldDisk();

        SOURCE.nodes().stopAll();
        STANDBY.nodes().stopAll();
        STANDBY.nodes().startAll();
        String[] known = {"same names: payments", "has diverged from", "offsets 0 to 1 of short:0"};
        assertThat(status()).contains(known);
        assertThat(STANDBY.succeed("link failover paris --yes")).contains(known).doesNotContain("All records");
        assertThat(status()).contains(known).doesNotContain("topic delete");
        assertNewerState();
    }

    private static void loseTheStartOfALog() throws Exception {
        SOURCE.nodes().stopAll();
        try (Stream<Path> replicas = Files.list(data().resolve("partitions"))) {
            for (Path replica : replicas.toList()) {
                if (PartitionProperties.read(replica).topic().equals(EVENTS.topic())) {
                    Utils.delete(replica.toFile());
                }
            }
        }
        SOURCE.nodes().startAll();
        eventually(() -> SOURCE.succeed("partition recover events:0 --yes"));

        eventually(() -> assertThat(status()).contains("keeps until they expire: offsets 0 to 4 of events:0"));
        assertThat(STANDBY.read(EVENTS)).hasSize(5);
        STANDBY.succeed("link clear-gaps paris");
        assertThat(status()).contains("partition trim events:0 --before 5");
        assertThat(STANDBY.run("partition trim orders:0 --before 5 --yes").err())
                .contains("mirror topic");
        STANDBY.succeed("partition trim events:0 --before 5 --yes");
        assertThat(STANDBY.read(EVENTS)).isEmpty();
        eventually(() -> assertThat(status()).doesNotContain("keeps until they expire"));
    }

    private static void returnFromAnOldDisk() throws Exception {
        SOURCE.nodes().stopAll();
        Path copy = data().resolveSibling("copy");
        try (Stream<Path> files = Files.walk(data())) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(data().relativize(file)));
            }
        }
        SOURCE.nodes().startAll();
        SOURCE.write(ORDERS, 5, 10);
        SynchronizationSteps.commit(SOURCE, "billing", Map.of(ORDERS, 7L, SHORT, 3L));
        SOURCE.succeed("acl add anna read topic:orders");
        SOURCE.succeed("config set topic:short retention.ms=-1");
        eventually(DamagedSourceTest::assertNewerState);

        SOURCE.nodes().stopAll();
        Utils.delete(data().toFile());
        Files.move(copy, data());
        SOURCE.nodes().startAll();
        eventually(() -> assertThat(status())
                .contains(
                        "has diverged from",
                        "These ACLs were deleted",
                        "These group offsets were deleted",
                        "retention.ms=604800000 is not applied"));
    }

    private static void assertNewerState() throws Exception {
        assertThat(STANDBY.read(ORDERS)).hasSize(10);
        assertThat(SynchronizationSteps.offsets(STANDBY, "billing")).isEqualTo(Map.of(ORDERS, 7L, SHORT, 3L));
        assertThat(STANDBY.succeed("acl list")).contains("anna");
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, SHORT.topic());
        assertThat(STANDBY.admin()
                        .describeConfigs(List.of(topic))
                        .all()
                        .get()
                        .get(topic)
                        .get("retention.ms")
                        .value())
                .isEqualTo("-1");
    }

    private static Path data() {
        return SOURCE.files().nodes().getFirst().home().resolve("data");
    }

    private static String status() {
        return STANDBY.run("link status paris").out();
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(check);
    }
}
