package io.barnabas.cli.partition;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.Run;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.net.node.TestCluster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows a difference from its discovery to its repair. The preferred leader and the majority have the wrong record. */
@Tag("cluster")
class DifferingReplicasTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String FINDING = "The replicas of orders:0 differ";

    private TestCluster nodes;
    private LocalCluster cluster;

    @Test
    void aDifferenceIsReportedUntilItIsRepairedFromTheChosenSource(@TempDir Path directory) throws Exception {
        try (ReservedPorts ports = ReservedPorts.forCluster(3)) {
            cluster = LocalCluster.create(directory, 3, ports.first());
            nodes = TestCluster.in(directory, 3);
            try {
                nodes.startAll();
                createDifference();
                awaitOutput("status", FINDING);
                assertThat(awaitOutput("partition verify orders", "nodes 1, 2").out())
                        .containsPattern("anna +2 +0 +wrong")
                        .containsPattern("anna +3 +0 +right");
                refuseAbort();
                keepFindingWhileOnlyEqualReplicasRun();
                repairUnderLoad();
                assertThat(run("status").out()).doesNotContain(FINDING);
                assertThat(run("set-aside list").out().lines().filter(line -> line.contains("the replicas differed")))
                        .hasSize(2);
            } finally {
                nodes.stopAll();
            }
        }
    }

    private void createDifference() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
                KafkaProducer<String, String> producer = producer()) {
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1, 2, 3)))))
                    .all()
                    .get();
            producer.send(new ProducerRecord<>("orders", "anna", "right")).get();
        }
        assertThat(awaitOutput("partition verify orders", "has 3 equal replicas (offsets 0 to 0)")
                        .exit())
                .isZero();
        nodes.stopAll();
        for (LocalNode node : cluster.nodes()) {
            try (Stream<Path> files = Files.walk(node.home())) {
                for (Path file : files.toList()) {
                    if (file.endsWith("compared-at")) {
                        Files.delete(file);
                    } else if (node.id() != 3 && file.endsWith("00000000000000000000.log")) {
                        changeValue(file);
                    }
                }
            }
        }
        nodes.startAll();
    }

    private static void changeValue(Path segment) throws IOException {
        String text = Files.readString(segment, ISO_8859_1);
        if (text.contains("right")) {
            ByteBuffer batch = ByteBuffer.wrap(text.replace("right", "wrong").getBytes(ISO_8859_1));
            CRC32C crc = new CRC32C();
            crc.update(batch.slice(BatchHeader.ATTRIBUTES_AT, batch.limit() - BatchHeader.ATTRIBUTES_AT));
            Files.write(
                    segment,
                    batch.putInt(BatchHeader.ATTRIBUTES_AT - Integer.BYTES, (int) crc.getValue())
                            .array());
        }
    }

    private void refuseAbort() {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            AbortTransactionSpec marker = new AbortTransactionSpec(new TopicPartition("orders", 0), 1, (short) 0, 0);
            assertThatThrownBy(() -> admin.abortTransaction(marker).all().get())
                    .hasCauseInstanceOf(PolicyViolationException.class);
        }
    }

    private void keepFindingWhileOnlyEqualReplicasRun() throws Exception {
        nodes.stopAll();
        nodes.start(1, 2);
        assertThat(awaitOutput("partition verify orders", "was not verified: the replica on node 3")
                        .exit())
                .isOne();
        assertThat(awaitOutput("partition repair orders:0 --source 1 --yes", "nothing was changed")
                        .exit())
                .isOne();
        assertThat(run("status").out()).contains(FINDING);
        nodes.start(3);
        awaitOutput("partition repair orders:0 --source 3 --dry-run", "on nodes 1, 2 with a copy from node 3");
        assertThat(run("partition verify orders").exit()).isOne();
    }

    private void repairUnderLoad() throws Exception {
        List<String> acknowledged = new ArrayList<>(List.of("right"));
        try (KafkaProducer<String, String> producer = producer()) {
            CompletableFuture<Run> repair = CompletableFuture.supplyAsync(
                    () -> run("partition repair orders:0 --source 3 --yes"),
                    task -> Thread.ofPlatform().start(task));
            while (!repair.isDone()) {
                String value = "value-" + acknowledged.size();
                producer.send(new ProducerRecord<>("orders", value)).get();
                acknowledged.add(value);
            }
            assertThat(repair.get().exit()).as(repair.get().toString()).isZero();
        }
        assertThat(run("tail orders --from beginning --no-follow --format %v\\n")
                        .out()
                        .lines())
                .hasSizeGreaterThan(1)
                .isEqualTo(acknowledged);
    }

    private KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer());
    }

    private Run run(String command) {
        return Run.of((command + " --bootstrap-server " + cluster.bootstrap()).split(" "));
    }

    private Run awaitOutput(String command, String text) {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> run(command), run -> (run.out() + run.err()).contains(text));
    }
}
