package io.barnabas.cli.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.ClusterFixture;
import io.barnabas.cli.Run;
import io.barnabas.cli.shared.ClientSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.core.ThrowingRunnable;

/** The steps of {@link StandbyTest} for everything that a link mirrors besides records. The link's user is {@code syncer}. */
record SynchronizationSteps(ClusterFixture source, ClusterFixture standby, Path directory) {

    static final String PASSWORD = "sync-Secret";

    /** The user who registers schemas. */
    static final String AUTHOR = "sync-author";

    private static final TopicPartition ORDERS = new TopicPartition("sync-orders", 0);
    private static final TopicPartition AGAIN = new TopicPartition("sync-again", 0);
    private static final TopicPartition GONE = new TopicPartition("sync-gone", 0);
    private static final TopicPartition STRICT = new TopicPartition("sync-strict", 0);
    private static final ConfigResource QUEUE = new ConfigResource(ConfigResource.Type.GROUP, "sync-queue");
    private static final List<String> RIGHTS = List.of("all topic:*", "all group:*", "all cluster");

    void fillSource() throws Exception {
        RIGHTS.forEach(right -> source.succeed("acl add syncer " + right));
        RIGHTS.forEach(right -> source.succeed("acl add " + AUTHOR + " " + right));
        source.admin()
                .createTopics(List.of(
                        new NewTopic(ORDERS.topic(), 1, (short) 1).configs(Map.of("retention.ms", "-1")),
                        new NewTopic(AGAIN.topic(), 1, (short) 1),
                        new NewTopic(GONE.topic(), 1, (short) 1),
                        new NewTopic(STRICT.topic(), 1, (short) 1)))
                .all()
                .get();
        for (TopicPartition partition : List.of(ORDERS, AGAIN, GONE)) {
            source.write(partition, 0, 5);
        }
        // The source keeps a record that its settings refuse by now: too large, too old, without a key and without a
        // schema.
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", source.bootstrap()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(STRICT.topic(), 0, 1_000L, null, "x".repeat(5_000)))
                    .get();
        }
        source.succeed("config set topic:sync-strict max.message.bytes=1000 message.timestamp.before.max.ms=1000"
                + " confluent.value.schema.validation=true cleanup.policy=compact");
        commit(source, "sync-reader", Map.of(ORDERS, 3L, AGAIN, 4L, GONE, 2L));
        commit(source, "sync-ahead", Map.of(ORDERS, 900L));
        source.admin()
                .alterShareGroupOffsets(QUEUE.name(), Map.of(ORDERS, 2L))
                .all()
                .get();
        ConfigEntry reset = new ConfigEntry("share.auto.offset.reset", "earliest");
        source.admin()
                .incrementalAlterConfigs(Map.of(QUEUE, List.of(new AlterConfigOp(reset, AlterConfigOp.OpType.SET))))
                .all()
                .get();
        source.succeed("acl add sync-anna read topic:sync-orders");
        source.succeed("acl add sync-anna write topic:sync-orders");
        source.succeed("quota set user:sync-anna produce=1MB");
        source.succeed("space create sync-team. --max-groups 37");
        register(source, "sync-first", "int");

        standby.succeed("acl add sync-admin alter cluster");
        source.succeed("acl add sync-admin alter cluster --deny");
    }

    void checkFirstRound() throws Exception {
        eventually(() -> {
            assertThat(offsets(standby, "sync-reader")).isEqualTo(Map.of(ORDERS, 3L, AGAIN, 4L, GONE, 2L));
            assertThat(offsets(standby, "sync-ahead")).isEqualTo(Map.of(ORDERS, 5L));
            assertThat(shareStart()).isEqualTo(2);
            assertThat(setting(QUEUE, "share.auto.offset.reset")).isEqualTo("earliest");
            assertThat(standby.succeed("quota list")).contains("sync-anna");
            assertThat(standby.succeed("space list")).contains("sync-team.", "of 37");
            assertThat(runAs(AUTHOR, standby, "schema list").out()).contains("sync-first");
            assertThat(standby.read(STRICT)).hasSize(1);
        });
        assertThat(setting(topic(ORDERS), "retention.ms")).isEqualTo("-1");
        assertThat(setting(topic(STRICT), "max.message.bytes")).isEqualTo("1000");
        assertThat(standby.succeed("acl list --user sync-anna")).containsIgnoringCase("read");
        assertThat(standby.succeed("acl list --user sync-admin")).doesNotContainIgnoringCase("deny");
        assertThat(status()).contains("would lock out an administrator", "User:sync-admin may not ALTER");
        assertThat(runAs(AUTHOR, standby, "schema register sync-second " + schema("long"))
                        .err())
                .contains("read-only", "link failover sync");
        checkLogin();
        checkSecondLink();
    }

    /** Only one link brings the schemas of a source, which is no problem of the others. */
    private void checkSecondLink() throws Exception {
        source.create("beside-sync", 1);
        standby.succeed("link create beside --from " + source.bootstrap() + " --topic beside-sync");
        try {
            eventually(() -> standby.succeed("link status beside"));
        } finally {
            standby.run("link delete beside --yes");
        }
    }

    /** The password and the ACL of a user of the source work on the standby. */
    private void checkLogin() throws Exception {
        Run run = runAs("sync-anna", standby, "topic list");
        assertThat(run.out()).as("%s", run).contains(ORDERS.topic()).doesNotContain(GONE.topic());
    }

    private Run runAs(String user, ClusterFixture cluster, String line) throws Exception {
        Path login = Files.writeString(
                directory.resolve("login.properties"),
                ClientSettings.of(cluster.secureAddress(), cluster.authority(), user, PASSWORD));
        // Only the first node has a listener with logins, so a search for the registry would wait for the others.
        String registry = line.startsWith("schema ")
                ? " --schema-registry " + cluster.files().schemaRegistry().replace("http:", "https:")
                : "";
        return Run.of((line + registry + " --bootstrap-server " + cluster.secureAddress() + " --client-config " + login)
                .split(" "));
    }

    void checkChanges() throws Exception {
        // A fetch just after a topic is created again may take it for a diverged one, which would hold all deletions.
        standby.succeed("link pause sync");
        standby.create("sync-own", 1);
        commit(standby, "sync-local", Map.of(ORDERS, 1L));
        source.create("sync-own", 1);
        source.create("sync-new", 1);
        source.admin()
                .createPartitions(Map.of(ORDERS.topic(), NewPartitions.increaseTo(3)))
                .all()
                .get();
        source.succeed("config unset topic:sync-orders retention.ms");
        source.admin().deleteTopics(List.of(AGAIN.topic(), GONE.topic())).all().get();
        source.create(AGAIN.topic(), 1);
        commit(source, "sync-reader", Map.of(ORDERS, 1L, AGAIN, 0L));
        source.admin().deleteConsumerGroups(List.of("sync-ahead")).all().get();
        source.succeed("acl remove sync-anna write topic:sync-orders");
        standby.succeed("link resume sync");

        eventually(() -> {
            assertThat(offsets(standby, "sync-reader")).isEqualTo(Map.of(ORDERS, 1L, AGAIN, 4L, GONE, 2L));
            assertThat(offsets(standby, "sync-ahead")).isEmpty();
            assertThat(standby.admin().listTopics().names().get()).contains("sync-new");
            assertThat(standby.admin()
                            .describeTopics(List.of(ORDERS.topic()))
                            .allTopicNames()
                            .get()
                            .get(ORDERS.topic())
                            .partitions())
                    .hasSize(3);
            assertThat(setting(topic(ORDERS), "retention.ms")).isEqualTo("604800000");
            assertThat(standby.succeed("acl list --user sync-anna")).doesNotContainIgnoringCase("write");
            assertThat(status())
                    .contains(
                            "other topics of the same names: sync-own",
                            "keep the records: sync-gone",
                            "receive no new records: sync-again");
        });
        assertThat(standby.read(AGAIN)).hasSize(5);
        assertThat(offsets(standby, "sync-local")).isEqualTo(Map.of(ORDERS, 1L));
    }

    /** With the right to describe only topics, the source lists no groups and refuses all else. */
    void checkMissingRights() throws Exception {
        RIGHTS.forEach(right -> source.succeed("acl remove syncer " + right));
        source.succeed("acl add syncer read topic:sync-orders");
        source.succeed("config set topic:sync-orders retention.ms=1h");
        restartRounds();

        eventually(() -> assertThat(status())
                .contains(
                        "may not describe these groups",
                        "may not describe the settings of these topics",
                        "may not describe these topics",
                        "may not describe the source's users",
                        "may not describe the source's ACLs",
                        "may not describe the source's quotas",
                        "may not describe the source's group settings"));
        assertThat(offsets(standby, "sync-reader")).hasSize(3);
        assertThat(shareStart()).isEqualTo(2);
        assertThat(setting(topic(ORDERS), "retention.ms")).isEqualTo("604800000");
        assertThat(setting(QUEUE, "share.auto.offset.reset")).isEqualTo("earliest");
        assertThat(standby.succeed("acl list --user sync-anna")).containsIgnoringCase("read");
        assertThat(standby.succeed("quota list")).contains("sync-anna");
        assertThat(standby.succeed("user list")).contains("sync-anna");
    }

    /** A link in the opposite direction takes over what the first one has brought, also what has changed since the failover. */
    void checkFailoverAndWayBack() throws Exception {
        standby.succeed("link pause sync");
        int notMirrored = register(source, "sync-late", "string");
        standby.succeed("link failover sync --yes");
        int first = register(standby, "sync-second", "long");
        assertThat(first).isGreaterThan(notMirrored);
        assertThat(register(standby, "sync-third", "double")).isEqualTo(first + 1);

        standby.succeed("acl remove sync-anna read topic:sync-orders");
        standby.succeed("quota set user:sync-anna produce=2MB");
        standby.create("sync-back", 1);
        source.succeed("link create sync-back --from " + standby.bootstrap() + " --topic sync-back");
        eventually(() -> {
            assertThat(source.run("acl list --user sync-anna").out()).doesNotContain("sync-orders");
            assertThat(source.succeed("quota list")).isEqualTo(standby.succeed("quota list"));
            assertThat(source.run("link status sync-back").out()).contains("its own schemas");
        });
    }

    void checkProtectedSchemas() {
        assertThat(source.fail("topic delete _schemas --dry-run")).contains("schemas.delete.enable=true");
    }

    /** Every link mirrors {@code _schemas}, so those of this test would be a conflict for the next one. */
    void cleanUp() {
        source.run("link delete sync-back --yes");
        standby.run("link delete sync --yes");
        for (ClusterFixture cluster : List.of(source, standby)) {
            cluster.run("config set topic:_schemas schemas.delete.enable=true");
            cluster.run("topic delete _schemas --yes");
        }
    }

    /** A link that resumes runs all its tasks at once. */
    private void restartRounds() {
        standby.succeed("link pause sync");
        standby.succeed("link resume sync");
    }

    private String status() {
        return standby.run("link status sync").out().replaceAll("\\s+", " ");
    }

    private int register(ClusterFixture cluster, String subject, String type) throws Exception {
        Run run = runAs(AUTHOR, cluster, "schema register " + subject + " " + schema(type) + " --output json");
        assertThat(run.exit()).as("%s", run).isZero();
        return new ObjectMapper().readTree(run.out()).get("id").asInt();
    }

    private Path schema(String type) throws Exception {
        return Files.writeString(directory.resolve(type + ".avsc"), '"' + type + '"');
    }

    static void commit(ClusterFixture cluster, String group, Map<TopicPartition, Long> offsets) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();
        offsets.forEach((partition, offset) -> commits.put(partition, new OffsetAndMetadata(offset)));
        cluster.admin().alterConsumerGroupOffsets(group, commits).all().get();
    }

    static Map<TopicPartition, Long> offsets(ClusterFixture cluster, String group) throws Exception {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        cluster.admin()
                .listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((partition, committed) -> offsets.put(partition, committed.offset()));
        return offsets;
    }

    private long shareStart() throws Exception {
        return standby.admin()
                .listShareGroupOffsets(Map.of(QUEUE.name(), new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(QUEUE.name())
                .get()
                .get(ORDERS)
                .startOffset();
    }

    private static ConfigResource topic(TopicPartition partition) {
        return new ConfigResource(ConfigResource.Type.TOPIC, partition.topic());
    }

    private String setting(ConfigResource resource, String key) throws Exception {
        return standby.admin()
                .describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get(key)
                .value();
    }

    private static void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofSeconds(60)).ignoreExceptions().untilAsserted(check);
    }
}
