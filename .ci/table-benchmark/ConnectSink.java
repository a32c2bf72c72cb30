import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.cli.bench.compare.ComparedCluster;
import io.barnabas.cli.bench.compare.KafkaJars;
import io.barnabas.cli.bench.compare.KafkaSystem;
import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.shared.ClusterClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The Iceberg sink with one task, a Hadoop catalog in a local directory, and zstd like the converter. It reads from Apache Kafka,
 * and gets its schema from Barnabas. It writes only the value's columns, whereas the converter adds {@code _kafka}.
 */
final class ConnectSink {

    private static final Path HOME = Path.of(System.getProperty("work"), "connect");
    private static final int PORT = Integer.getInteger("port");
    private static final String REST = "http://127.0.0.1:" + (PORT + 1);

    private final TableBenchmark benchmark;

    ConnectSink(TableBenchmark benchmark) {
        this.benchmark = benchmark;
    }

    TableBenchmark.Cost measure() throws Exception {
        try (ComparedCluster kafka = ComparedCluster.onLoopback(kafka(), 1, PORT, HOME.resolveSibling("kafka"))) {
            kafka.start();
            return measure(kafka.client());
        }
    }

    private TableBenchmark.Cost measure(ClusterClient kafka) throws Exception {
        BenchTopic.named(kafka, "control-iceberg", 1, (short) 1);
        Process worker = startWorker(kafka.bootstrap());
        for (TableBenchmark.Backlog backlog : List.of(TableBenchmark.WARM_UP, TableBenchmark.MEASURED)) {
            BenchTopic.named(kafka, backlog.topic(), TableBenchmark.PARTITIONS, (short) 1);
            benchmark.register(backlog.topic());
            benchmark.fill(kafka, backlog);
        }
        TableBenchmark.await("the Connect worker", () -> {
            TableBenchmark.require(worker.isAlive(), "the Connect worker has ended");
            try {
                return TableBenchmark.call("GET", REST + "/connectors", Map.of()).isArray();
            } catch (IOException e) {
                return false;
            }
        });
        convert(TableBenchmark.WARM_UP, worker.pid());
        return convert(TableBenchmark.MEASURED, worker.pid());
    }

    private static KafkaSystem kafka() {
        String version = System.getProperty("kafka.version");
        Map<String, String> oneNode = Map.of(
                "default.replication.factor", "1",
                "offsets.topic.replication.factor", "1",
                "offsets.topic.num.partitions", "1",
                "transaction.state.log.replication.factor", "1",
                "transaction.state.log.num.partitions", "1",
                "transaction.state.log.min.isr", "1",
                "group.initial.rebalance.delay.ms", "0");
        return new KafkaSystem(version, KafkaJars.fetch(Path.of(System.getProperty("cache")), version), List.of("-Xmx1g", "-XX:TieredStopAtLevel=1"), oneNode, false);
    }

    /** Starts a worker with the heap and collector of Kafka's connect-distributed.sh. */
    private Process startWorker(String servers) throws IOException {
        // An idle task answers the sink's coordinator only once in offset.flush.interval.ms.
        Path settings = Files.writeString(HOME.resolve("worker.properties"), """
                bootstrap.servers=%s
                listeners=%s
                plugin.path=%s
                group.id=connect
                config.storage.topic=connect-configs
                config.storage.replication.factor=1
                offset.storage.topic=connect-offsets
                offset.storage.replication.factor=1
                status.storage.topic=connect-status
                status.storage.replication.factor=1
                offset.flush.interval.ms=2000
                key.converter=org.apache.kafka.connect.converters.ByteArrayConverter
                value.converter=org.apache.pulsar.kafka.shade.io.confluent.connect.avro.AvroConverter
                value.converter.schema.registry.url=%s
                """.formatted(servers, REST, HOME.resolve("plugins"), benchmark.registry()));
        return new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xms256M", "-Xmx2G", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=20",
                        "-XX:InitiatingHeapOccupancyPercent=35", "-XX:+ExplicitGCInvokesConcurrent", "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                        "-cp", HOME + "/lib/*", "org.apache.kafka.connect.cli.ConnectDistributed", settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(HOME.resolve("worker.log").toFile())
                .start();
    }

    /** Commits every 15 s, as the converter does during a backlog. The default is five minutes. */
    private static TableBenchmark.Cost convert(TableBenchmark.Backlog backlog, long pid) throws Exception {
        String connector = REST + "/connectors/" + backlog.topic();
        NodeUsage before = new BenchNodes(List.of(pid)).usage();
        TableBenchmark.call("PUT", connector + "/config", Map.of(
                "connector.class", "org.apache.iceberg.connect.IcebergSinkConnector",
                "topics", backlog.topic(),
                "iceberg.catalog.type", "hadoop",
                "iceberg.catalog.warehouse", HOME.resolve("tables").toString(),
                "iceberg.tables", "topics." + backlog.topic(),
                "iceberg.tables.auto-create-enabled", "true",
                "iceberg.tables.write-props.write.parquet.compression-codec", "zstd",
                "iceberg.control.commit.interval-ms", "15000"));
        TableBenchmark.Cost cost = TableBenchmark.awaitRows("sink", backlog, pid, before, () -> metadata(backlog.topic()));
        TableBenchmark.call("DELETE", connector, Map.of());
        return cost;
    }

    /** Reads the table's files, because requests to the worker would add to its CPU time. */
    private static JsonNode metadata(String topic) throws IOException {
        TableBenchmark.require(!Files.readString(HOME.resolve("worker.log")).contains("unrecoverable exception"), "the sink's task has failed");
        Path directory = HOME.resolve("tables/topics/" + topic + "/metadata");
        try {
            String version = Files.readString(directory.resolve("version-hint.text")).strip();
            return TableBenchmark.JSON.readTree(Files.readString(directory.resolve("v" + version + ".metadata.json")));
        } catch (NoSuchFileException e) {
            return TableBenchmark.JSON.missingNode();
        }
    }
}
