package io.barnabas.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.util.DefaultLocale;

/** Cases in which one of two linked clusters has something that the other lacks. Each has a link and a topic of its own. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
@DefaultLocale("en")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class LastCopyTest {

    @TempDir
    static Path bucket;

    @RegisterExtension
    static final ClusterFixture SOURCE = ClusterFixture.withLogins(1);

    @RegisterExtension
    static final ClusterFixture STANDBY = ClusterFixture.withLogins(1);

    @BeforeAll
    static void createBuckets() throws Exception {
        Path objects = Files.createDirectory(bucket.resolve("source"));
        SOURCE.succeed("config set nodes storage.backup.interval.ms=1000 storage.url=" + objects);
        STANDBY.succeed("config set nodes storage.url=" + Files.createDirectory(bucket.resolve("standby")));
    }

    @Test
    void theStandbyKeepsWhatTheSourceGivesUp() throws Exception {
        TopicPartition clicks = mirrored("clicks", " --config remote.storage.enable=true --config segment.ms=1");
        SOURCE.succeed("config set topic:clicks local.retention.ms=1 --yes");
        eventually(() ->
                assertThat(offset(SOURCE, clicks, OffsetSpec.earliestLocal())).isEqualTo(5));
        try (Stream<Path> files = Files.walk(bucket.resolve("source"))) {
            for (Path file : files.filter(one -> one.toString().matches(".*/clicks/.*/0/\\d[^/]*"))
                    .toList()) {
                Files.delete(file);
            }
        }

        SOURCE.succeed("partition trim clicks:0 --before 2 --yes");
        awaitStatus("clicks", "keeps until they expire: offsets 0 to 1");
        SOURCE.succeed("config set topic:clicks remote.storage.enable=false remote.log.delete.on.disable=true --yes");
        awaitStatus("clicks", "keeps until they expire: offsets 0 to 4");
        assertThat(STANDBY.read(clicks)).hasSize(5);

        SOURCE.write(clicks, 5, 7);
        eventually(() -> assertThat(STANDBY.read(clicks)).hasSize(7));
        SOURCE.succeed("partition trim clicks:0 --before 6 --yes");
        eventually(() -> assertThat(STANDBY.read(clicks)).containsExactly("6=6"));
        STANDBY.succeed("link delete clicks --yes");
    }

    @Test
    void aScheduleAndAFollowedTopicKeepWhatTheSourceGivesUp() throws Exception {
        String tiered = " --config remote.storage.enable=true --config segment.ms=1";
        String disable = " remote.storage.enable=false remote.log.delete.on.disable=true --yes";
        TopicPartition views = new TopicPartition("views", 0);
        TopicPartition schedule = new TopicPartition("later.mail", 0);
        SOURCE.succeed("topic create views --partitions 1" + tiered);
        SOURCE.write(views, 0, 5);
        mirrored("mail", tiered + " --config delay.enable=true");
        // Only a closed schedule topic accepts a local retention, which stands for a disk that is short of space.
        SOURCE.succeed("config set topic:later.mail follows=moved --yes");
        SOURCE.succeed("config set topic:later.mail segment.ms=1 local.retention.ms=1 --yes");
        SOURCE.succeed("config unset topic:later.mail follows --yes");
        assertThat(Run.with("reminder\n", "produce", "mail", "--at", "+1h", "--bootstrap-server", SOURCE.bootstrap())
                        .exit())
                .isZero();
        long end = offset(SOURCE, schedule, OffsetSpec.latest());
        String follow = "follow " + SOURCE.bootstrap() + " --topic views";
        Thread following = Thread.ofVirtual().start(() -> STANDBY.run(follow));
        try {
            eventually(() -> assertThat(STANDBY.read(views)).hasSize(5));
            eventually(() ->
                    assertThat(offset(STANDBY, schedule, OffsetSpec.latest())).isEqualTo(end));
            SOURCE.succeed("config set topic:views local.retention.ms=1 --yes");
            eventually(() -> assertThat(offset(SOURCE, views, OffsetSpec.earliestLocal()))
                    .isEqualTo(5));
            eventually(() -> assertThat(offset(SOURCE, schedule, OffsetSpec.earliestLocal()))
                    .isEqualTo(end));

            SOURCE.succeed("config set topic:views" + disable);
            SOURCE.succeed("config set topic:mail" + disable);
            eventually(() ->
                    assertThat(offset(SOURCE, views, OffsetSpec.earliest())).isEqualTo(5));
        } finally {
            following.interrupt();
            following.join();
        }

        assertThat(STANDBY.succeed(follow + " --finish")).contains("keeps offsets 0 to 4 of views:0");
        assertThat(STANDBY.read(views)).hasSize(5);
        awaitStatus("mail", "offsets 0 to " + (end - 1) + " of later.mail:0");
        STANDBY.succeed("link failover mail --yes");
        eventually(() -> assertThat(STANDBY.succeed("delayed list mail")).contains("reminder"));
    }

    @Test
    void everyKindOfDrainNamesAQueueThatMaySkipRecords() throws Exception {
        TopicPartition first = mirrored("tasks", "");
        SOURCE.admin()
                .createPartitions(Map.of("tasks", NewPartitions.increaseTo(2)))
                .all()
                .get();
        SOURCE.write(new TopicPartition("tasks", 1), 0, 1);
        SOURCE.admin()
                .alterShareGroupOffsets("helpers", Map.of(first, 1L))
                .all()
                .get();
        eventually(
                () -> assertThat(STANDBY.read(new TopicPartition("tasks", 1))).hasSize(1));

        for (String options : List.of(" --dry-run", "", "")) {
            assertThat(STANDBY.succeed("link failover tasks --drain" + options))
                    .contains("Share group helpers has no position in tasks:1")
                    .doesNotContain("Nothing", "delivered again");
        }

        SOURCE.admin()
                .alterShareGroupOffsets("helpers", Map.of(first, 3L))
                .all()
                .get();
        assertThat(STANDBY.succeed("link failover tasks --drain"))
                .contains("helpers", "delivered again")
                .doesNotContain("only the source");
        STANDBY.succeed("partition trim tasks:0 --before 4 --yes");
        assertThat(STANDBY.succeed("link failover tasks --drain")).contains("only the source still has, in tasks:0");
    }

    /** Runs last, because the reverted source no longer owns its directory in the bucket. */
    @Order(Integer.MAX_VALUE)
    @Test
    void olderMetadataIsMirroredOnlyWhenTheOperatorAcceptsIt() throws Exception {
        TopicPartition rights = mirrored("rights", "");
        SOURCE.succeed("acl add revoked read topic:rights");
        SOURCE.nodes().stopAll();
        Path data = SOURCE.files().nodes().getFirst().home().resolve("data");
        Path copy = data.resolveSibling("copy");
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(data.relativize(file)));
            }
        }
        SOURCE.nodes().startAll();
        SOURCE.admin().deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
        SOURCE.succeed("acl add anna read topic:rights");
        eventually(
                () -> assertThat(STANDBY.succeed("acl list")).contains("anna").doesNotContain("revoked"));

        SOURCE.nodes().stopAll();
        STANDBY.nodes().stopAll();
        Utils.delete(data.toFile());
        Files.move(copy, data);
        SOURCE.nodes().startAll();
        STANDBY.nodes().startAll();
        awaitStatus("rights", "has returned with older metadata", "These ACLs were deleted");
        assertThat(STANDBY.succeed("acl list")).contains("anna").doesNotContain("revoked");

        SOURCE.succeed("partition trim rights:0 --before 3 --yes");
        awaitStatus("rights", "keeps until they expire: offsets 0 to 2");
        assertThat(STANDBY.read(rights)).hasSize(5);

        STANDBY.succeed("link clear-gaps rights");
        eventually(() ->
                assertThat(STANDBY.succeed("acl list")).contains("revoked").doesNotContain("anna"));
        STANDBY.succeed("link delete rights --yes");
    }

    @Test
    void aDrainNeedsFinishedRestoresAndRepeatsNoFinishedJobs() throws Exception {
        TopicPartition jobs = mirrored("jobs", "");
        SOURCE.succeed("config set topic:jobs follows=restore:storage/jobs --yes");
        assertThat(STANDBY.fail("link failover jobs --drain"))
                .contains("restore of topic 'jobs' at the source is unfinished");
        SOURCE.succeed("config unset topic:jobs follows --yes");
        SOURCE.succeed("config set group:workers share.auto.offset.reset=earliest");
        work(SOURCE, "4");

        assertThat(STANDBY.succeed("link failover jobs --drain")).contains("Nothing is lost");

        STANDBY.write(jobs, 5, 6);
        assertThat(work(STANDBY, "5")).containsOnly("1", "5");
        assertThat(STANDBY.succeed("link failover jobs --drain"))
                .contains("Nothing is lost")
                .doesNotContain("delivered again");
    }

    /** Accepts all jobs up to the last one except job 1, and returns those that were delivered. */
    private static List<String> work(ClusterFixture cluster, String last) {
        List<String> delivered = new ArrayList<>();
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrap(),
                "group.id",
                "workers",
                "share.acknowledgement.mode",
                "explicit");
        try (var worker = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            worker.subscribe(List.of("jobs"));
            while (!delivered.contains(last)) {
                worker.poll(Duration.ofMillis(100)).forEach(job -> {
                    delivered.add(job.value());
                    worker.acknowledge(job, job.offset() == 1 ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                });
            }
            worker.commitSync();
        }
        return delivered;
    }

    @Test
    void aReverseLeavesRecordsSetAsideThatTheNewPrimaryLacks() throws Exception {
        TopicPartition stock = mirrored("stock", " --config cleanup.policy=compact,delete");
        STANDBY.succeed("link failover stock --yes");
        SOURCE.write(stock, 5, 6);
        STANDBY.succeed("partition trim stock:0 --before 3 --yes");

        STANDBY.succeed("link reverse stock --yes");

        eventually(() -> assertThat(SOURCE.read(stock)).hasSize(2));
        SOURCE.succeed("link delete stock --yes");
        eventually(() -> SOURCE.succeed("set-aside restore stock --as earlier"));
        assertThat(SOURCE.read(new TopicPartition("earlier", 0))).hasSize(6);
    }

    private static TopicPartition mirrored(String topic, String options) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        SOURCE.succeed("topic create " + topic + " --partitions 1" + options);
        SOURCE.write(partition, 0, 5);
        STANDBY.succeed("link create " + topic + " --topic " + topic + " --from " + SOURCE.bootstrap());
        eventually(() -> assertThat(STANDBY.read(partition)).hasSize(5));
        return partition;
    }

    private static long offset(ClusterFixture cluster, TopicPartition id, OffsetSpec which) throws Exception {
        return cluster.admin()
                .listOffsets(Map.of(id, which))
                .partitionResult(id)
                .get()
                .offset();
    }

    private static void awaitStatus(String link, String... texts) {
        eventually(() -> assertThat(STANDBY.run("link status " + link).out()).contains(texts));
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(check);
    }
}
