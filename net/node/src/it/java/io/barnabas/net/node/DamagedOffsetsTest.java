package io.barnabas.net.node;

import static io.barnabas.net.node.QuorumChecks.create;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A damaged block in the files with committed offsets reaches no other node, and is replaced from the other voters. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
class DamagedOffsetsTest {

    private static final Map<TopicPartition, OffsetAndMetadata> OFFSETS =
            Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(7));

    @Test
    void aLeaderWithADamagedSnapshotSendsItToNobodyAndHealsAtItsNextStart(@TempDir Path directory) throws Exception {
        try (TestCluster nodes = new TestCluster(directory, 4, 3, Map.of())) {
            nodes.start(1, 2, 3);
            try (Admin admin = QuorumChecks.admin(nodes, 1)) {
                create(admin, "orders", 1);
                admin.alterConsumerGroupOffsets("billing", OFFSETS).all().get();
            }
            // A stop takes a snapshot.
            nodes.stopAll();
            nodes.start(1, 2, 3);
            int leader;
            try (Admin admin = QuorumChecks.admin(nodes, 1)) {
                leader = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
            }
            damageSnapshots(nodes.config(leader).metadataDir());

            // The leader stops, and the next one sends its own snapshot.
            nodes.start(4);
            nodes.restart(leader);
            nodes.restart(4);

            assertThat(nodes.config(leader).metadataDir().resolve("metadata-damaged"))
                    .isDirectory();
            assertThat(nodes.config(4).metadataDir().resolve("metadata-damaged"))
                    .doesNotExist();
            assertThat(nodes.admin()
                            .listConsumerGroupOffsets("billing")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .isEqualTo(OFFSETS);
        }
    }

    /** Overwrites bytes of the first block of each table, which RocksDB does not read when it opens the file. */
    private static void damageSnapshots(Path directory) throws IOException {
        List<Path> tables;
        try (Stream<Path> files = Files.walk(directory)) {
            tables = files.filter(file -> file.toString().matches(".*snapshot\\.\\d.*\\.sst"))
                    .toList();
        }
        assertThat(tables).isNotEmpty();
        for (Path table : tables) {
            try (FileChannel file = FileChannel.open(table, StandardOpenOption.WRITE)) {
                file.write(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}), 4);
            }
        }
    }
}
