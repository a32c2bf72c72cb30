package io.barnabas.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.shared.FileTree;
import io.barnabas.net.node.TestCluster;
import io.barnabas.net.tls.Authority;
import io.barnabas.seeds.LiveFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A {@link TestCluster} for the tests of one class, with the files and ports that {@code barnabas start} creates. Also runs
 * commands on it, and writes and reads records.
 */
public final class ClusterFixture implements BeforeAllCallback {

    /** Groups with one member need not wait for more, nor seconds for their assignment. */
    public static final Map<String, String> QUICK_GROUPS = Map.of(
            "group.initial.rebalance.delay.ms", "0",
            "group.consumer.heartbeat.interval.ms", "200",
            "group.share.heartbeat.interval.ms", "200",
            "group.streams.heartbeat.interval.ms", "200");

    private final int size;
    private final boolean hasLogins;
    private Path directory;
    private LocalCluster cluster;
    private TestCluster nodes;
    private int securePort;

    private ClusterFixture(int size, boolean hasLogins) {
        this.size = size;
        this.hasLogins = hasLogins;
    }

    /** One node without TLS, logins or an authorizer. */
    public static ClusterFixture ofOneNode() {
        return new ClusterFixture(1, false);
    }

    /**
     * Clients without a login may do everything. The first node has a second listener with TLS and passwords, whose users may
     * do only what ACLs allow.
     */
    public static ClusterFixture withLogins(int size) {
        return new ClusterFixture(size, true);
    }

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        // JUnit closes what is in the store after the class, in reverse order.
        ExtensionContext.Store store = context.getStore(ExtensionContext.Namespace.create(this));
        ReservedPorts ports = ReservedPorts.forCluster(size);
        store.put("ports", ports);
        directory = Files.createTempDirectory("barnabas");
        store.put("files", (AutoCloseable) () -> FileTree.delete(directory));

        cluster = LocalCluster.create(directory, size, ports.first());
        nodes = TestCluster.in(directory, size);
        nodes.changeAll(QUICK_GROUPS);
        if (hasLogins) {
            ReservedPorts more = ReservedPorts.forCluster(1);
            store.put("secure port", more);
            securePort = more.first();
            addSecurity();
        }
        store.put("nodes", nodes);
        nodes.startAll();
    }

    private void addSecurity() throws IOException {
        Authority authority = Authority.create("test");
        Authority.Issued own = authority.issue("node-1", List.of(LocalCluster.HOST), Duration.ofDays(1));
        Files.writeString(authority(), authority.own().chain());
        Path identity = Files.writeString(directory.resolve("node.pem"), own.key() + own.chain());
        String listeners = "PLAINTEXT://" + cluster.node(1).address() + ",SASL_SSL://" + secureAddress();
        nodes.change(1, Map.of("listeners", listeners, "ssl.keystore.location", identity.toString()));
        nodes.changeAll(Map.of(
                "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users", "User:ANONYMOUS"));
    }

    public TestCluster nodes() {
        return nodes;
    }

    public String bootstrap() {
        return cluster.bootstrap();
    }

    /** The console of the last node, which needs no login if the cluster has several. */
    public String openConsole() {
        return new LocalCluster(directory, List.of(cluster.node(size))).console();
    }

    public String secureAddress() {
        return LocalCluster.HOST + ":" + securePort;
    }

    /** The file with the authority of the secure listener's certificate. */
    public Path authority() {
        return directory.resolve("ca.pem");
    }

    /** Returns the directories of the logs that are set aside, whether they are reported or not. */
    public List<Path> setAside() throws IOException {
        return LiveFiles.in(directory).stream()
                .filter(file -> file.toString().endsWith(".aside"))
                .toList();
    }

    public LocalCluster files() {
        return cluster;
    }

    /** A client that is shared by all tests. */
    public Admin admin() {
        return nodes.admin();
    }

    /** Runs a command on this cluster; blanks separate its arguments. */
    public Run run(String line) {
        return Run.of(Stream.concat(Stream.of(line.split(" ")), Stream.of("--bootstrap-server", bootstrap()))
                .toArray(String[]::new));
    }

    /** Runs a command that must succeed, and returns its output. */
    public String succeed(String line) {
        Run run = run(line);
        assertThat(run.exit()).as("%s: %s", line, run).isZero();
        return run.out();
    }

    /** Runs a command that must fail, and returns its message. */
    public String fail(String line) {
        Run run = run(line);
        assertThat(run.exit()).as("%s: %s", line, run).isOne();
        return run.err();
    }

    public void create(String topic, int partitions) throws Exception {
        admin().createTopics(List.of(new NewTopic(topic, partitions, (short) size)))
                .all()
                .get();
    }

    /** Writes the numbers of a range as records. */
    public void write(TopicPartition partition, int from, int to) throws Exception {
        try (var producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap()), new StringSerializer(), new StringSerializer())) {
            List<Future<RecordMetadata>> sent = IntStream.range(from, to)
                    .mapToObj(number -> producer.send(new ProducerRecord<>(
                            partition.topic(), partition.partition(), "key-" + number, String.valueOf(number))))
                    .toList();
            for (Future<RecordMetadata> record : sent) {
                record.get();
            }
        }
    }

    /** Returns the committed records of a partition, each as {@code OFFSET=VALUE}; none if it does not exist. */
    public List<String> read(TopicPartition partition) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", bootstrap(),
                "isolation.level", "read_committed",
                "allow.auto.create.topics", "false",
                "fetch.max.wait.ms", "10");
        List<String> records = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            if (consumer.partitionsFor(partition.topic()).size() <= partition.partition()) {
                return records;
            }
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                consumer.poll(Duration.ofMillis(20))
                        .forEach(record -> records.add(record.offset() + "=" + record.value()));
            }
        }
        return records;
    }
}
