package io.barnabas.cli.partition;

import io.barnabas.cli.shared.AdminApiClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.cli.shared.Progress;
import io.barnabas.cli.shared.rules.Work;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Verification;
import io.barnabas.net.admin.message.VerifyMessages;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** The requests that compare and replace replicas, which {@code verify} and {@code repair} share. */
record VerifyClient(ClusterClient cluster, Admin admin, Progress progress) {
    private static final Duration RETRY_FOR = Duration.ofSeconds(30);

    /** Has a node compare the replicas. If that node fails, another one begins again. */
    Verification verify(TopicPartition partition) {
        VerifyMessages.Verify request =
                new VerifyMessages.Verify(UUID.randomUUID(), partition.topic(), partition.partition());
        while (true) {
            VerifyMessages.Status status = new AdminApiClient(cluster, admin).ask(AdminApis.VERIFY_PARTITION, request);
            if (status.result() != null) {
                return status.result();
            }
            progress.show(
                    "Comparing " + PartitionRef.name(partition),
                    Work.ofOffsets(status.doneOffsets(), status.totalOffsets(), 0));
        }
    }

    /** Begins to replace a replica by a copy of the source. */
    void replace(TopicPartition partition, Verification.Replica replica, Verification.Replica source) {
        new AdminApiClient(cluster, admin)
                .ask(
                        _ -> leader(partition),
                        AdminApis.REPLACE_REPLICA,
                        new VerifyMessages.Replace(
                                partition.topic(),
                                partition.partition(),
                                replica.node(),
                                replica.incarnation(),
                                source.node(),
                                source.incarnation()),
                        RETRY_FOR);
    }

    private Node leader(TopicPartition partition) throws IOException {
        Node leader = cluster.topic(admin, partition.topic())
                .partitions()
                .get(partition.partition())
                .leader();
        if (leader == null || leader.isEmpty()) {
            throw new IOException(PartitionRef.name(partition) + " has no leader");
        }
        return leader;
    }
}
