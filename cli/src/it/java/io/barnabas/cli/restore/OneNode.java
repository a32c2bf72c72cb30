package io.barnabas.cli.restore;

import static org.awaitility.Awaitility.await;

import io.barnabas.cli.Run;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.net.broker.objectstore.rules.BackupName;
import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.node.TestCluster;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The steps of restore tests, on a {@link TestCluster} of one node with a listener for anybody, one for SCRAM, and the schema
 * registry.
 */
final class OneNode implements AutoCloseable {

    static final Map<String, String> AUTHORIZER = Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users", "User:ANONYMOUS;User:root");

    /** Not released by {@link #close}: tests start the node again, or rely on nothing answering at its address. */
    private final ReservedPorts ports = ReservedPorts.successive(6);

    private final TestCluster nodes;

    OneNode(Path directory, boolean hasAuthorizer) throws Exception {
        nodes = configure(directory);
        if (hasAuthorizer) {
            nodes.changeAll(AUTHORIZER);
        }
        nodes.format();
        nodes.startAll();
    }

    /** Starts a node on a copy of a directory, with ports of its own. */
    OneNode(Path copy) throws Exception {
        nodes = configure(copy);
        nodes.startAll();
    }

    private TestCluster configure(Path directory) throws IOException {
        TestCluster cluster = TestCluster.in(directory, 1);
        cluster.changeAll(Map.ofEntries(
                Map.entry("node.id", "1"),
                Map.entry("log.dirs", "data"),
                Map.entry("listeners", "PLAINTEXT://" + address(0) + ",SASL_PLAINTEXT://" + address(1)),
                Map.entry("quorum.voters", "1@" + address(2)),
                Map.entry("partition.raft.listener", address(3)),
                Map.entry("schema.registry.listener", address(4)),
                Map.entry("http.listener", address(5)),
                Map.entry("default.replication.factor", "1"),
                Map.entry("group.initial.rebalance.delay.ms", "0"),
                Map.entry("log.cleaner.backoff.ms", "100")));
        return cluster;
    }

    TestCluster nodes() {
        return nodes;
    }

    private String address(int index) {
        return "127.0.0.1:" + (ports.first() + index);
    }

    Admin admin() {
        return nodes.admin();
    }

    Admin login(String user, String password) {
        return Admin.create(Map.of(
                "bootstrap.servers",
                address(1),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-512",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                        .formatted(user, password)));
    }

    void addUser(String user, String password) throws Exception {
        admin().alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                        user, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), password)))
                .all()
                .get();
    }

    KafkaConnection connect() throws IOException {
        return new KafkaConnection(new Node(1, "127.0.0.1", ports.first()), Map.of(), Duration.ofSeconds(30));
    }

    /** Asks the registry as the user root; a request with a body is a POST. */
    String registry(String path, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + address(4) + path))
                .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString("root:root".getBytes(StandardCharsets.UTF_8)));
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                            (body.isEmpty() ? request : request.POST(HttpRequest.BodyPublishers.ofString(body)))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    Run restore(Path store, String... options) {
        return Run.of(restoreLine(store, options));
    }

    /** Runs a restore that the cluster refuses for good, without the seconds for which the command would try again. */
    Run refusedRestore(Path store, String... options) {
        return refusedRestore(new StringWriter(), store, options);
    }

    Run refusedRestore(StringWriter err, Path store, String... options) {
        MetadataLag lag = new MetadataLag(Duration.ofMillis(300), Duration.ofMillis(500));
        return Run.adjusted(RestoreCommand.class, command -> command.assume(lag), err, restoreLine(store, options));
    }

    private String[] restoreLine(Path store, String... options) {
        return Stream.concat(
                        Stream.of("restore", store.toUri().toString(), "--bootstrap-server", address(0)),
                        Stream.of(options))
                .toArray(String[]::new);
    }

    /** Runs a command as a user whose password is the user's name. */
    Run runAs(String user, String... command) throws IOException {
        Path login = Files.write(
                nodes.home(1).resolve(user + ".properties"),
                List.of(
                        "bootstrap.servers=" + address(1),
                        "security.protocol=SASL_PLAINTEXT",
                        "sasl.mechanism=SCRAM-SHA-512",
                        "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required"
                                + " username=\"%s\" password=\"%s\";".formatted(user, user)));
        return Run.of(Stream.concat(Stream.of(command), Stream.of("--client-config", login.toString()))
                .toArray(String[]::new));
    }

    Run status() {
        return run("status");
    }

    Run run(String... command) {
        return Run.of(Stream.concat(Stream.of(command), Stream.of("--bootstrap-server", address(0)))
                .toArray(String[]::new));
    }

    void backUpTo(Path store) throws Exception {
        Files.createDirectories(store);
        set(TargetCluster.ALL_NODES, "storage.backup.interval.ms", "1000");
        set(TargetCluster.ALL_NODES, "storage.url", store.toString());
    }

    void set(ConfigResource resource, String key, String value) throws Exception {
        admin().incrementalAlterConfigs(Map.of(
                        resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    String setting(ConfigResource resource, String key) throws Exception {
        return admin().describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get(key)
                .value();
    }

    /** Creates a tiered topic; returns its first partition. */
    TopicPartition tiered(String name, int partitions, Map<String, String> more) throws Exception {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("remote.storage.enable", "true");
        admin().createTopics(List.of(new NewTopic(name, partitions, (short) 1).configs(settings)))
                .all()
                .get();
        return new TopicPartition(name, 0);
    }

    KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", address(0));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Writes one compressed batch, in which each record is a millisecond later than the one before. */
    void write(TopicPartition to, long firstMs, String... values) throws Exception {
        try (KafkaProducer<String, String> producer =
                producer(Map.of("compression.type", "zstd", "linger.ms", 10_000, "batch.size", 1 << 20))) {
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            for (int i = 0; i < values.length; i++) {
                sent.add(producer.send(new ProducerRecord<>(
                        to.topic(),
                        to.partition(),
                        firstMs + i,
                        "k" + i,
                        values[i],
                        List.of(new RecordHeader("größe", new byte[] {(byte) i})))));
            }
            producer.flush();
            for (Future<RecordMetadata> record : sent) {
                record.get();
            }
        }
    }

    KafkaConsumer<String, String> consumer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(
                Map.of("bootstrap.servers", address(0), "isolation.level", "read_committed", "fetch.max.wait.ms", 10));
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }

    /** Returns all that a consumer sees of each committed record. */
    List<String> read(TopicPartition partition) {
        List<String> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer(Map.of())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(50))
                        .forEach(record -> records.add(record.offset() + " " + record.key() + "=" + record.value() + " "
                                + record.timestampType() + " " + record.timestamp() + " "
                                + Arrays.toString(record.headers().toArray())));
            }
        }
        return records;
    }

    long offset(TopicPartition partition, OffsetSpec which) throws Exception {
        return admin().listOffsets(Map.of(partition, which))
                .partitionResult(partition)
                .get()
                .offset();
    }

    void commit(String group, TopicPartition partition, long offset) throws Exception {
        admin().alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(offset, "mine ü")))
                .all()
                .get();
    }

    Map<TopicPartition, OffsetAndMetadata> positions(String group) throws Exception {
        return admin().listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    void awaitUploaded(TopicPartition partition) throws Exception {
        long end = offset(partition, OffsetSpec.latest());
        await().atMost(Duration.ofMinutes(1)).until(() -> offset(partition, OffsetSpec.latestTiered()) >= end - 1);
    }

    /** Waits for a metadata backup that is begun after this call. */
    static void awaitBackup(Path store) {
        long nowMs = System.currentTimeMillis();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> files(store).stream()
                        .flatMap(file -> BackupName.parse(file.getFileName().toString()).stream())
                        .anyMatch(backup -> backup.timeMs() > nowMs + 100));
    }

    static List<Path> files(Path directory) {
        // The node renames files meanwhile.
        return await().pollDelay(Duration.ZERO)
                .ignoreExceptions()
                .until(
                        () -> {
                            try (Stream<Path> all = Files.walk(directory)) {
                                return all.filter(Files::isRegularFile).sorted().toList();
                            }
                        },
                        _ -> true);
    }

    @Override
    public void close() {
        nodes.close();
    }
}
