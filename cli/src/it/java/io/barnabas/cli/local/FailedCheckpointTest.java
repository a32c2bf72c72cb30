package io.barnabas.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.Run;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("cluster")
class FailedCheckpointTest {
    @ParameterizedTest
    @CsvSource({"false, 0, 143", "true, 1, 1"})
    void aStopSucceedsOnlyWithACheckpoint(boolean fails, int ofCommand, int ofNode, @TempDir Path directory)
            throws Exception {
        try (ReservedPorts ports = ReservedPorts.forCluster(1)) {
            LocalCluster cluster = LocalCluster.create(directory, 1, ports.first());
            LocalNode node = cluster.node(1);
            Process process = NodeProcess.launch(
                    NodeProgram.commandLine(node.settings()),
                    Map.of(
                            "CLASSPATH",
                            System.getProperty("java.class.path"),
                            "ROCKSDB_SHAREDLIB_DIR",
                            directory.toString()),
                    node.log());
            try {
                Files.writeString(node.home().resolve("node.pid"), Long.toString(process.pid()));
                await().atMost(Duration.ofMinutes(2))
                        .until(() -> node.process().filter(NodeProcess::serves).isPresent());
                Run.of("topic", "create", "orders", "--bootstrap-server", cluster.bootstrap());
                try (var producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", cluster.bootstrap()),
                        new StringSerializer(),
                        new StringSerializer())) {
                    producer.send(new ProducerRecord<>("orders", "in the journal"))
                            .get();
                }
                if (fails) {
                    Path partitions = node.home().resolve("data/partitions");
                    Files.move(partitions, directory.resolve("moved"));
                    Files.createFile(partitions);
                }

                Run stop = Run.of("quorum", "stop", "--dir", directory.toString());

                assertThat(stop.exit())
                        .as("%s %s", stop, Files.readString(node.log()))
                        .isEqualTo(ofCommand);
                assertThat(process.waitFor()).isEqualTo(ofNode);
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }
}
