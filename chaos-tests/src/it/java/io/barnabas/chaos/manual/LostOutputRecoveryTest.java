package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.shared.ClusterClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An application's offsets survive the loss of a majority, and its output does not. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("manual")
class LostOutputRecoveryTest {
    private static final String RECOVER = "barnabas quorum recover --config node.properties";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition INVOICES = new TopicPartition("invoices", 0);

    @TempDir
    Path directory;

    private Machines machines;
    private final List<KafkaConsumer<byte[], byte[]>> members = new ArrayList<>();

    @AfterEach
    void stop() throws Exception {
        members.forEach(member -> member.close(CloseOptions.timeout(Duration.ZERO)));
        machines.nodes().stopAll();
    }

    @Test
    void theGroupReadsAgainAllInputThatIsLeft() throws Exception {
        machines = new Machines(directory, 3, Map.of("balance.mode", "off"));
        Operator operator = new Operator(machines);
        Records.create(machines, "orders", 5, 1);
        Records.create(machines, "invoices", 5, 2, 3);
        try (Admin admin = new ClusterClient(machines.bootstrap()).admin()) {
            admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(2)))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets("invoicing", Map.of(ORDERS, new OffsetAndMetadata(5)))
                    .all()
                    .get();
            admin.alterConsumerGroupOffsets("billing", Map.of(INVOICES, new OffsetAndMetadata(5)))
                    .all()
                    .get();
        }
        for (String protocol : List.of("classic", "consumer")) {
            KafkaConsumer<byte[], byte[]> member = member(protocol, protocol);
            assertThat(offsetsRead(member, 3)).containsExactly(2L, 3L, 4L);
            member.commitSync();
        }
        // Its position is ahead of its offsets, as if only the lost voters had its commits.
        assertThat(offsetsRead(member("uncommitted", "consumer"), 3)).containsExactly(2L, 3L, 4L);
        // Node 1 has the offsets once it serves a later topic.
        Records.create(machines, "later", 1, 1);
        machines.nodes().stopAll();

        assertThat(operator.type(1, RECOVER + " --dry-run --output json").text())
                .containsPattern("\"group\" ?: ?\"invoicing\"");
        assertThat(operator.type(1, RECOVER + " --yes").text())
                .contains("Groups go back to their offsets of", "invoicing in orders:0 from offset 5 to 0")
                .contains("its offset is reset to the start of the recovered log, 2")
                .contains("group billing had read invoices:0 up to offset 5; its offset is reset to the end")
                .contains("The cluster is recovered");

        machines.nodes().launch(1);
        machines.nodes().awaitServing();
        try (Admin admin = new ClusterClient(machines.bootstrap()).admin()) {
            assertThat(offsetsOf(admin, "invoicing")).isEqualTo(Map.of(ORDERS, new OffsetAndMetadata(2)));
            assertThat(offsetsOf(admin, "billing")).isEqualTo(Map.of(INVOICES, new OffsetAndMetadata(0)));
        }
        for (KafkaConsumer<byte[], byte[]> member : members) {
            assertThat(offsetsRead(member, 3)).containsExactly(2L, 3L, 4L);
        }
    }

    /** Starts a consumer that keeps running through the recovery. */
    private KafkaConsumer<byte[], byte[]> member(String group, String protocol) {
        KafkaConsumer<byte[], byte[]> member = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        machines.bootstrap(),
                        "group.id",
                        group,
                        "group.protocol",
                        protocol,
                        "auto.offset.reset",
                        "earliest",
                        "enable.auto.commit",
                        "false"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
        members.add(member);
        member.subscribe(List.of(ORDERS.topic()));
        return member;
    }

    private static List<Long> offsetsRead(KafkaConsumer<byte[], byte[]> member, int count) {
        List<Long> offsets = new ArrayList<>();
        await().pollInSameThread().until(() -> {
            member.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
            return offsets.size() >= count;
        });
        return offsets;
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsetsOf(Admin admin, String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }
}
