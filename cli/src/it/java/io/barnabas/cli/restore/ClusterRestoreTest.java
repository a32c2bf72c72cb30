package io.barnabas.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.AsciiDigits;
import io.barnabas.cli.Run;
import io.barnabas.cli.follow.Copies;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.admin.report.StoredScramKeys;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that is lost whole comes back in an empty one. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
@ExtendWith(AsciiDigits.class)
class ClusterRestoreTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition TRIMMED = new TopicPartition("orders", 1);
    private static final TopicPartition PAID = new TopicPartition("paid", 0);
    private static final TopicPartition PRICES = new TopicPartition("prices", 0);
    private static final TopicPartition SCRATCH = new TopicPartition("scratch", 0);
    private static final List<TopicPartition> TIERED = List.of(ORDERS, TRIMMED, PAID, PRICES);
    private static final ConfigResource QUEUE = new ConfigResource(ConfigResource.Type.GROUP, "queue");
    private static final ConfigResource METRICS = new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "all");
    private static final AclBinding ACL = new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, "ord", PatternType.PREFIXED),
            new AccessControlEntry("User:anna", "*", AclOperation.READ, AclPermissionType.ALLOW));
    private static final ClientQuotaEntity ANY_USER = new ClientQuotaEntity(Collections.singletonMap("user", null));

    @TempDir
    private Path directory;

    @Test
    void everythingComesBack() throws Exception {
        Path store = directory.resolve("my store");
        Map<String, Object> before;
        OneNode old = new OneNode(directory.resolve("old"), true);
        try (old) {
            old.backUpTo(store);
            fill(old);
            secure(old);
            assertThat(old.run("space", "create", "team.", "--max-groups", "3", "--range", "retention.ms=1h..2d")
                            .exit())
                    .isZero();
            for (TopicPartition partition : TIERED) {
                old.awaitUploaded(partition);
            }
            old.awaitUploaded(new TopicPartition("_schemas", 0));
            OneNode.awaitBackup(store);
            before = state(old);

            Run watched = old.restore(store, "--dry-run");
            assertThat(watched.err())
                    .contains("only the backup was checked", "a real restore requires an empty cluster");
            assertThat(watched.exit()).as(watched.err()).isZero();
            assertThat(old.restore(store, "--topic", "orders", "--dry-run").exit())
                    .isOne();
        }
        Path source =
                store.resolve(store.relativize(OneNode.files(store).getFirst()).getName(0));
        Map<Path, String> backup = contents(source);

        Run dry = old.restore(store, "--dry-run");
        assertThat(dry.exit()).as(dry.err()).isZero();
        assertThat(dry.out()).contains("Would restore 5 topics, 2 groups, 3 users, 1 quota, 1 ACL", "all: not tiered");
        assertThat(contents(store)).isEqualTo(backup);

        try (OneNode fresh = new OneNode(directory.resolve("new"), false)) {
            fresh.addUser("ben", "new");
            limit(fresh, "producer_byte_rate", 2e9);
            fresh.admin()
                    .createTopics(List.of(
                            new NewTopic("_schemas", 1, (short) 1).configs(Map.of("cleanup.policy", "compact"))))
                    .all()
                    .get();
            Run refused = fresh.restore(source, "--dry-run");
            assertThat(refused.err()).contains("storage.url would be", "the ACLs were not restored");
            assertThat(refused.exit()).isOne();
            Run unsecured = fresh.restore(source);
            assertThat(unsecured.err())
                    .contains("storage.url is now file://" + directory + "/my%20store,")
                    .contains(
                            "without records: scratch",
                            "keep their current passwords: ben",
                            "keep their current values: producer_byte_rate of user",
                            "the ACLs were not restored");
            assertThat(unsecured.out()).contains("Restored 5 topics, 2 groups, 3 users, 1 quota, 0 ACLs");
            assertThat(unsecured.exit()).isOne();

            assertThat(fresh.admin()
                            .describeClientQuotas(ClientQuotaFilter.all())
                            .entities()
                            .get())
                    .isEqualTo(Map.of(ANY_USER, Map.of("producer_byte_rate", 2e9, "consumer_byte_rate", 1e9)));
            limit(fresh, "producer_byte_rate", null);

            fresh.close();
            fresh.nodes().changeAll(OneNode.AUTHORIZER);
            fresh.nodes().startAll();
            Run again = fresh.restore(store);
            assertThat(again.exit()).as(again.err()).isZero();

            assertThat(state(fresh)).isEqualTo(before);
            assertThat(fresh.positions("billing")).containsEntry(SCRATCH, new OffsetAndMetadata(0, "mine ü"));
            try (Admin anna = fresh.login("anna", "geheim ü");
                    Admin ben = fresh.login("ben", "new")) {
                assertThat(anna.listTopics().names().get()).containsExactly("orders");
                assertThat(ben.listTopics().names().get()).isEmpty();
            }
            assertThat(register(fresh, "third", "int")).containsPattern("\"id\":\\d{4}");
            assertThat(again.err())
                    .contains("revoked rights may be back. Check 'barnabas user list --bootstrap-server ");
            fresh.write(PAID, System.currentTimeMillis(), "later");
            fresh.awaitUploaded(PAID);
            assertThat(fresh.restore(store).err())
                    .contains("already has topics _schemas, orders, paid, prices, scratch");
            assertThat(contents(source)).isEqualTo(backup);
            assertThat(Run.of("restore", store.toString(), "--dry-run", "--quick")
                            .err())
                    .contains("several clusters", "--cluster " + source.getFileName());
            refusesAnInvalidCredential(fresh);
        }
    }

    private static void limit(OneNode cluster, String key, Double bytesPerSecond) throws Exception {
        cluster.admin()
                .alterClientQuotas(List.of(new ClientQuotaAlteration(
                        ANY_USER, List.of(new ClientQuotaAlteration.Op(key, bytesPerSecond)))))
                .all()
                .get();
    }

    private static void fill(OneNode old) throws Exception {
        long nowMs = System.currentTimeMillis();
        old.tiered(ORDERS.topic(), 2, Map.of("retention.ms", "-1"));
        old.tiered(PAID.topic(), 1, Map.of("message.timestamp.type", "LogAppendTime"));
        old.tiered(
                PRICES.topic(),
                1,
                Map.of("cleanup.policy", "compact", "segment.ms", "1", "min.cleanable.dirty.ratio", "0"));
        old.admin()
                .createTopics(List.of(new NewTopic(SCRATCH.topic(), 1, (short) 1)))
                .all()
                .get();
        old.write(SCRATCH, nowMs, "a", "b");
        try (KafkaProducer<String, String> producer = old.producer(Map.of("batch.size", 0))) {
            // More batches than one request takes.
            IntStream.range(0, 1_100).forEach(i -> producer.send(new ProducerRecord<>("orders", 0, null, "v" + i)));
        }
        old.write(TRIMMED, 1_000, "a", "b");
        old.write(TRIMMED, 2_000, "c", "d", null, "f");
        old.admin()
                .deleteRecords(Map.of(TRIMMED, RecordsToDelete.beforeOffset(3)))
                .all()
                .get();
        try (KafkaProducer<String, String> producer = old.producer(Map.of("transactional.id", "pay"))) {
            producer.initTransactions();
            for (int i = 0; i < 4; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(PAID.topic(), "v" + i)).get();
                if (i % 2 == 0) {
                    producer.commitTransaction();
                } else {
                    producer.abortTransaction();
                }
            }
        }
        old.write(PRICES, nowMs, "1", "2", "3");
        old.write(PRICES, nowMs + 10, "4", "5");
        await().atMost(Duration.ofMinutes(1)).until(() -> {
            try (KafkaProducer<String, String> producer = old.producer(Map.of())) {
                producer.send(
                        new ProducerRecord<>(PRICES.topic(), UUID.randomUUID().toString(), "rolls"));
            }
            return old.read(PRICES).getFirst().startsWith("2 k2=3");
        });
        old.commit("billing", ORDERS, 1_050);
        old.commit("billing", PAID, 2);
        old.commit("billing", SCRATCH, 2);
        old.set(QUEUE, "share.auto.offset.reset", "earliest");
        old.admin().alterShareGroupOffsets("queue", Map.of(ORDERS, 17L)).all().get();
        old.set(METRICS, "metrics", "org.apache.kafka.");
    }

    private static void secure(OneNode old) throws Exception {
        old.addUser("root", "root");
        old.addUser("anna", "geheim ü");
        old.addUser("ben", "old");
        old.admin().createAcls(List.of(ACL)).all().get();
        limit(old, "producer_byte_rate", 1e9);
        limit(old, "consumer_byte_rate", 1e9);
        assertThat(register(old, "first", "string")).contains("\"id\":1");
        assertThat(register(old, "second", "long")).contains("\"id\":2");
    }

    private static String register(OneNode cluster, String subject, String type) throws Exception {
        return cluster.registry("/subjects/" + subject + "/versions", "{\"schema\":\"\\\"" + type + "\\\"\"}");
    }

    /** Returns all that must be the same after the restore. */
    private static Map<String, Object> state(OneNode cluster) throws Exception {
        Admin admin = cluster.admin();
        Map<String, Object> state = new TreeMap<>();
        for (TopicPartition partition : TIERED) {
            List<String> records = cluster.read(partition);
            assertThat(records).isNotEmpty();
            state.put(partition + " records", records);
            state.put(partition + " start", cluster.offset(partition, OffsetSpec.earliest()));
            state.put(partition + " end", cluster.offset(partition, OffsetSpec.latest()));
            state.put(partition + " position", cluster.positions("billing").get(partition));
        }
        state.put(
                "topics",
                Copies.settings(
                        new ClusterClient(""), admin, admin.listTopics().names().get()));
        state.put(
                "groups",
                admin.listGroups().all().get().stream()
                        .map(GroupListing::groupId)
                        .sorted()
                        .toList());
        state.put(
                "queue",
                admin.listShareGroupOffsets(Map.of("queue", new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo("queue")
                        .get()
                        .get(ORDERS)
                        .startOffset());
        state.put("queue's setting", cluster.setting(QUEUE, "share.auto.offset.reset"));
        state.put("metrics", cluster.setting(METRICS, "metrics"));
        state.put("nodes", cluster.setting(TargetCluster.ALL_NODES, "storage.backup.interval.ms"));
        state.put(
                "acls",
                List.copyOf(admin.describeAcls(AclBindingFilter.ANY).values().get()));
        state.put(
                "quotas",
                admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get());
        state.put("schema", cluster.registry("/schemas/ids/2", ""));
        state.put("space", cluster.run("space", "alter", "team.").out());
        return state;
    }

    private static void refusesAnInvalidCredential(OneNode cluster) throws IOException {
        ScramCredential tooShort = new ScramCredential(new byte[8], new byte[32], new byte[32], 4096);
        try (KafkaConnection connection = cluster.connect()) {
            AlterUserScramCredentialsResponseData answer = connection.call(
                    ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                    (short) 0,
                    new AlterUserScramCredentialsRequestData()
                            .setUpsertions(List.of(
                                    StoredScramKeys.upsertion("eve", ScramMechanism.SCRAM_SHA_512.type(), tooShort))),
                    AlterUserScramCredentialsResponseData.class);
            assertThat(answer.results().getFirst().errorMessage()).contains("two keys of 64 bytes");
        }
    }

    private static Map<Path, String> contents(Path directory) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        for (Path file : OneNode.files(directory)) {
            contents.put(file, Files.getLastModifiedTime(file) + " " + Arrays.hashCode(Files.readAllBytes(file)));
        }
        return contents;
    }
}
