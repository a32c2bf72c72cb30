package io.barnabas.cli.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.Run;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.shared.FileTree;
import io.barnabas.net.node.Node;
import io.barnabas.net.node.settings.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class HangingTransactionTest {

    private static final TopicPartition PAID = new TopicPartition("paid", 0);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Longer than a transaction takes to count as idle. */
    private static final Duration IDLE = Duration.ofSeconds(12);

    private static final Pattern ADVICE = Pattern.compile("'barnabas (transaction abort [^']+) --bootstrap-server ");

    @TempDir
    Path directory;

    @Test
    void statusAdvisesToAbortOnlyATransactionThatNoCoordinatorKnows() throws Exception {
        try (ReservedPorts ports = ReservedPorts.forCluster(1)) {
            LocalCluster cluster = LocalCluster.create(directory, 1, ports.first());
            NodeConfig config = NodeConfig.read(cluster.node(1).settings());
            Path metadata = config.metadataDir().resolve("metadata");
            try (Node _ = Node.start(config)) {
                assertThat(run(cluster, "topic create paid --partitions 1").exit())
                        .isZero();
            }
            try (Stream<Path> files = Files.walk(metadata)) {
                for (Path file : files.toList()) {
                    Files.copy(file, directory.resolve("earlier").resolve(metadata.relativize(file)));
                }
            }

            try (Node _ = Node.start(config)) {
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of(
                                "bootstrap.servers", cluster.bootstrap(),
                                "transactional.id", "payer",
                                "transaction.timeout.ms", "600000"),
                        new StringSerializer(),
                        new StringSerializer());
                try {
                    producer.initTransactions();
                    producer.beginTransaction();
                    producer.send(new ProducerRecord<>(PAID.topic(), "a sum")).get();
                    await().atMost(TIMEOUT)
                            .during(IDLE)
                            .pollInterval(Duration.ofSeconds(1))
                            .until(() -> run(cluster, "status").exit() == 0);
                } finally {
                    // A graceful close would abort the transaction.
                    producer.close(Duration.ZERO);
                }
            }
            FileTree.delete(metadata);
            Files.move(directory.resolve("earlier"), metadata);

            try (Node _ = Node.start(config);
                    Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                Run status = await().atMost(TIMEOUT)
                        .until(() -> run(cluster, "status"), run -> run.out().contains("no coordinator knows"));
                assertThat(status.exit()).isEqualTo(1);
                assertThat(status.out()).contains("stop at offset 0 of paid:0");
                assertThat(stableOffset(admin)).isZero();

                String advice = ADVICE.matcher(status.out())
                        .results()
                        .findFirst()
                        .orElseThrow()
                        .group(1);
                assertThat(run(cluster, advice + " --yes").exit()).isZero();

                assertThat(stableOffset(admin)).isEqualTo(2);
                assertThat(run(cluster, "status").exit()).isZero();
            }
        }
    }

    private static long stableOffset(Admin admin) throws Exception {
        return admin.listOffsets(
                        Map.of(PAID, OffsetSpec.latest()), new ListOffsetsOptions(IsolationLevel.READ_COMMITTED))
                .partitionResult(PAID)
                .get()
                .offset();
    }

    private static Run run(LocalCluster cluster, String command) {
        return Run.of((command + " --bootstrap-server " + cluster.bootstrap()).split(" "));
    }
}
