package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class RemovedFollowerTest {
    private static final int VALUE_BYTES = 100_000;

    @Test
    void getsNoMoreRecords(@TempDir Path directory) throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            append(hosts, partition);
            await().atMost(Duration.ofMinutes(1)).until(() -> hosts.network().bytesStreamedTo(3) > VALUE_BYTES);

            hosts.members(partition, Set.of(new ReplicaId(1, 1), new ReplicaId(2, 1)), Set.of());
            append(hosts, partition);
            long before = hosts.network().bytesStreamedTo(3);
            append(hosts, partition);
            append(hosts, partition);

            assertThat(hosts.network().bytesStreamedTo(3) - before).isLessThan(VALUE_BYTES);
        }
    }

    private static void append(LocalHosts hosts, UUID partition) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> hosts.leader(partition)
                                .append(Batches.of("v".repeat(VALUE_BYTES)), Acks.MAJORITY)
                                .get()
                        instanceof AppendOutcome.Appended);
    }
}
