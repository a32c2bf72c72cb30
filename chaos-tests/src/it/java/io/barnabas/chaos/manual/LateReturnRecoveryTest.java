package io.barnabas.chaos.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.net.node.recovery.QuorumRecovery;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes and a disk come back after a recovery has begun without them. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("manual")
class LateReturnRecoveryTest {
    private static final String RECOVER = "barnabas quorum recover --config node.properties";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    Path directory;

    private Machines machines;
    private Operator operator;

    @AfterEach
    void stop() throws Exception {
        machines.nodes().stopAll();
    }

    @Test
    void returnedNodesKeepRunningAndAReturnedDiskLimitsItsGroups() throws Exception {
        machines = new Machines(directory, 3, Map.of("balance.mode", "off", "log.dirs", "data,second"));
        operator = new Operator(machines);
        Path disk = machines.nodes().home(1).resolve("second");
        Records.create(machines, "orders", 5, 1);
        try (Admin admin = new ClusterClient(machines.bootstrap()).admin()) {
            admin.alterConsumerGroupOffsets("readers", Map.of(ORDERS, new OffsetAndMetadata(1_000)))
                    .all()
                    .get();
            TopicPartitionReplica replica = new TopicPartitionReplica("orders", 0, 1);
            admin.alterReplicaLogDirs(Map.of(replica, disk.toString())).all().get();
            await().atMost(Operator.TIMEOUT)
                    .until(() -> disk.toString()
                            .equals(admin.describeReplicaLogDirs(List.of(replica))
                                    .all()
                                    .get()
                                    .get(replica)
                                    .getCurrentReplicaLogDir()));
        }
        // Node 1 has the offset once it serves a later topic.
        Records.create(machines, "later", 1, 1);
        machines.nodes().stopAll();
        Files.move(disk, directory.resolve("unmounted"));
        try (QuorumRecovery interrupted = QuorumRecovery.open(machines.nodes().config(1), Set.of(), false)) {
            interrupted.apply(interrupted.plan());
        }

        aDryRunLeavesTheExcludedNodesRunning();

        assertThat(operator.refused(RECOVER + " --yes").text())
                .contains("orders:0 cannot commit", "would skip new records");
        Files.move(directory.resolve("unmounted"), disk);
        machines.nodes().launch(1);
        machines.nodes().awaitServing();
        try (Admin admin = new ClusterClient(machines.bootstrap()).admin()) {
            assertThat(admin.listConsumerGroupOffsets("readers")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .containsEntry(ORDERS, new OffsetAndMetadata(5));
        }
    }

    private void aDryRunLeavesTheExcludedNodesRunning() throws Exception {
        machines.useNode(2);
        machines.nodes().launch(2);
        machines.nodes().launch(3);
        machines.nodes().awaitServing();
        assertThat(operator.type(1, RECOVER + " --dry-run").text()).contains("is running, although recovery 1");
        assertThat(Records.create(machines, "new", 1, 2, 3).read()).containsExactly(0);
        machines.nodes().stopAll();
        machines.useNode(1);
    }
}
