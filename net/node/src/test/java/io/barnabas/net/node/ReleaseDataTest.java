package io.barnabas.net.node;

import static io.barnabas.net.node.ReleaseData.ANNA;
import static io.barnabas.net.node.ReleaseData.CODECS;
import static io.barnabas.net.node.ReleaseData.COMPACTED;
import static io.barnabas.net.node.ReleaseData.KEYS;
import static io.barnabas.net.node.ReleaseData.LEDGER;
import static io.barnabas.net.node.ReleaseData.RECORDS;
import static io.barnabas.net.node.ReleaseData.RULE;
import static io.barnabas.net.node.ReleaseData.TRIMMED;
import static io.barnabas.net.node.ReleaseData.TRIMMED_TO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.node.data.OfflineLogs;
import io.barnabas.net.node.settings.NodeConfig;
import io.barnabas.seeds.OwnPorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the data of earlier releases, and reads all that {@link ReleaseData} wrote with them. A release gets its archive from
 * {@code src/test/make-release-data.sh}.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReleaseDataTest {

    private static final TopicPartition GZIP = new TopicPartition("gzip", 0);
    /** Offsets of markers, and of what was aborted. */
    private static final List<Integer> COMMITTED = List.of(0, 1, 2, 3, 4, 12, 13);

    @TempDir
    Path directory;

    private Map<String, Object> cluster = Map.of();

    @ParameterizedTest
    @ValueSource(strings = "0.1.0")
    void dataOfEarlierReleasesAreWhole(String release) throws Exception {
        unpack(release);
        verifyLogs();
        Map<String, String> formats = DatabaseFormats.in(directory.resolve("data"));
        List<Integer> ports = OwnPorts.take(5);
        String sasl = "127.0.0.1:" + ports.get(1);
        NodeConfig config = NodeConfig.of(
                directory,
                Map.ofEntries(
                        Map.entry("node.id", "1"),
                        Map.entry("log.dirs", "data"),
                        Map.entry(
                                "listeners", "PLAINTEXT://127.0.0.1:" + ports.getFirst() + ",SASL_PLAINTEXT://" + sasl),
                        Map.entry("quorum.voters", "1@127.0.0.1:" + ports.get(2)),
                        Map.entry("partition.raft.listener", "127.0.0.1:" + ports.get(3)),
                        Map.entry("http.listener", "127.0.0.1:" + ports.get(4)),
                        Map.entry("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"),
                        Map.entry("super.users", "User:ANONYMOUS"),
                        // The data grow old.
                        Map.entry("log.retention.ms", "-1"),
                        Map.entry("log.cleaner.enable", "false"),
                        Map.entry("offsets.retention.minutes", Integer.toString(Integer.MAX_VALUE))));
        cluster = Map.of("bootstrap.servers", "127.0.0.1:" + ports.getFirst());
        try (Admin admin = Admin.create(cluster);
                Node node = startAndRaiseLevel(config, admin)) {
            // First, because the sessions of the members expire.
            groupsAreThere(admin);
            recordsAreThere();
            transactionsAreAsTheyWere(admin);
            settingsAreThere(admin);
            rightsHold(sasl);
        }
        verifyLogs();
        // The release before this one opens them too. It lacks the merge operator, which only level 10 uses.
        formats.replaceAll((key, value) -> key.matches(".*/groups .* merge_operator") ? "StringAppendOperator" : value);
        assertThat(DatabaseFormats.in(directory.resolve("data")))
                .hasSizeGreaterThan(100)
                .isEqualTo(formats);
    }

    /** Also checks that the node changes no log before that, and that a client keeps trying meanwhile. */
    private Node startAndRaiseLevel(NodeConfig config, Admin admin) throws Exception {
        Map<Path, String> before = filesOfLogs();
        FutureTask<Node> start = new FutureTask<>(() -> Node.start(config));
        Thread.ofPlatform().start(start);
        assertThat(admin.describeFeatures()
                        .featureMetadata()
                        .get()
                        .finalizedFeatures()
                        .get(FeatureLevels.NAME)
                        .maxVersionLevel())
                .isOne();
        var early = new FutureTask<>(() -> read("gzip", Map.of("default.api.timeout.ms", 300_000)));
        Thread.ofPlatform().start(early);
        assertThatThrownBy(() -> admin.listTopics(new ListTopicsOptions().timeoutMs(2_000))
                        .names()
                        .get())
                .hasCauseInstanceOf(TimeoutException.class);
        assertThatThrownBy(() -> raise(admin, FeatureLevels.PREVIOUS)).hasMessageContaining("the only next level is");
        assertThat(start).isNotDone();
        assertThat(early).isNotDone();
        assertThat(filesOfLogs()).hasSizeGreaterThan(20).isEqualTo(before);

        raise(admin, FeatureLevels.NEWEST);

        assertThat(early.get()).hasSize(RECORDS);
        return start.get();
    }

    private static void raise(Admin admin, int level) throws InterruptedException, ExecutionException {
        admin.updateFeatures(
                        Map.of(FeatureLevels.NAME, new FeatureUpdate((short) level, FeatureUpdate.UpgradeType.UPGRADE)))
                .all()
                .get();
    }

    /** Returns the size and the time of each file outside the metadata. */
    private Map<Path, String> filesOfLogs() throws IOException {
        Map<Path, String> found = new HashMap<>();
        for (String name : List.of("partitions", "replicas", "index")) {
            try (Stream<Path> files = Files.walk(directory.resolve("data").resolve(name))) {
                for (Path file : files.toList()) {
                    found.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
                }
            }
        }
        return found;
    }

    private void unpack(String release) throws IOException {
        try (InputStream archive = ReleaseDataTest.class.getResourceAsStream(release + ".zip");
                ZipInputStream in = new ZipInputStream(archive)) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path file = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.copy(in, file);
                }
            }
        }
    }

    private void verifyLogs() throws IOException {
        List<OfflineLogs.Fault> faults = new ArrayList<>();
        OfflineLogs.Verdict verdict = OfflineLogs.at(directory.resolve("data")).verify(faults::add, _ -> {});
        assertThat(faults).isEmpty();
        // One for each topic; 'none' has three.
        assertThat(verdict.replicas()).isEqualTo(CODECS.size() + 3 + 2);
    }

    private static List<Integer> offsets(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    private void recordsAreThere() {
        for (String codec : CODECS) {
            assertThat(read(codec, Map.of())).as(codec).isEqualTo(written(codec, offsets(0, RECORDS)));
        }
        assertThat(read(TRIMMED, Map.of())).isEqualTo(written(TRIMMED, offsets(TRIMMED_TO, RECORDS)));
        assertThat(read(COMPACTED, Map.of())).isEqualTo(written(COMPACTED, offsets(RECORDS - KEYS, RECORDS + 1)));
    }

    private static List<List<Object>> written(String topic, List<Integer> offsets) {
        return offsets.stream()
                .map(offset -> {
                    ProducerRecord<String, String> record = ReleaseData.record(topic, offset);
                    return List.<Object>of(
                            (long) offset, record.timestamp(), record.key(), record.value(), "" + offset);
                })
                .toList();
    }

    private List<List<Object>> read(String topic, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(cluster);
        settings.putAll(more);
        TopicPartition partition = new TopicPartition(topic, 0);
        List<List<Object>> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> records.add(whole(record)));
            }
        }
        return records;
    }

    private static List<Object> whole(ConsumerRecord<String, String> record) {
        return List.of(
                record.offset(),
                record.timestamp(),
                record.key(),
                record.value(),
                new String(record.headers().lastHeader("offset").value(), StandardCharsets.UTF_8));
    }

    /** The one that was open is past its time, so the node aborts it. */
    private void transactionsAreAsTheyWere(Admin admin) {
        Map<String, Object> committed = Map.of("isolation.level", "read_committed");
        await().atMost(Duration.ofMinutes(3))
                .until(() -> admin.describeTransactions(List.of("open"))
                        .description("open")
                        .get()
                        .state()
                        .toString()
                        .equals("CompleteAbort"));
        assertThat(read(LEDGER, committed)).isEqualTo(written(LEDGER, COMMITTED));
        assertThat(read(LEDGER, Map.of()))
                .isEqualTo(written(
                        LEDGER,
                        Stream.of(offsets(0, 5), offsets(6, 11), offsets(12, 14), offsets(15, RECORDS))
                                .flatMap(List::stream)
                                .toList()));
    }

    private static void groupsAreThere(Admin admin) throws InterruptedException, ExecutionException {
        var groups = admin.describeConsumerGroups(List.of("classic", "consumer"))
                .all()
                .get();
        assertThat(groups.get("classic").type()).isEqualTo(GroupType.CLASSIC);
        assertThat(groups.get("consumer").type()).isEqualTo(GroupType.CONSUMER);
        assertThat(groups.values())
                .allSatisfy(group -> assertThat(group.members())
                        .singleElement()
                        .satisfies(member -> assertThat(member.assignment().topicPartitions())
                                .containsExactly(GZIP)));
        assertThat(offset(admin, "classic")).isEqualTo(new OffsetAndMetadata(10, Optional.of(0), "classic"));
        assertThat(offset(admin, "consumer")).isEqualTo(new OffsetAndMetadata(11, Optional.of(0), "consumer"));
        assertThat(offset(admin, "transactional")).isEqualTo(new OffsetAndMetadata(7, "in a transaction"));
        assertThat(admin.describeShareGroups(List.of("share"))
                        .all()
                        .get()
                        .get("share")
                        .members())
                .hasSize(1);
        assertThat(admin.listShareGroupOffsets(Map.of("share", new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo("share")
                        .get()
                        .get(GZIP)
                        .startOffset())
                .isEqualTo(8);
    }

    private static OffsetAndMetadata offset(Admin admin, String group) throws InterruptedException, ExecutionException {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(GZIP);
    }

    private static void settingsAreThere(Admin admin) throws InterruptedException, ExecutionException {
        assertThat(setting(admin, ConfigResource.Type.TOPIC, "zstd", "retention.bytes"))
                .isEqualTo("123456789");
        assertThat(setting(admin, ConfigResource.Type.TOPIC, COMPACTED, "cleanup.policy"))
                .isEqualTo("compact");
        assertThat(setting(admin, ConfigResource.Type.BROKER, "1", "node.drained"))
                .isEqualTo("true");
        assertThat(setting(admin, ConfigResource.Type.GROUP, "share", "share.auto.offset.reset"))
                .isEqualTo("earliest");
        assertThat(admin.describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get())
                .isEqualTo(Map.of(ANNA, Map.of("producer_byte_rate", 1_048_576.0)));
        assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).containsExactly(RULE);
    }

    private static String setting(Admin admin, ConfigResource.Type type, String name, String key)
            throws InterruptedException, ExecutionException {
        ConfigResource resource = new ConfigResource(type, name);
        return admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get(key)
                .value();
    }

    /** With her old password, and to what the old rule allows. */
    private void rightsHold(String address) {
        Map<String, Object> anna = Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=anna password=\""
                        + ReleaseData.PASSWORD + "\";");
        assertThat(read("gzip", anna)).hasSize(RECORDS);
        assertThatThrownBy(() -> read("zstd", anna)).isInstanceOf(TopicAuthorizationException.class);
    }
}
