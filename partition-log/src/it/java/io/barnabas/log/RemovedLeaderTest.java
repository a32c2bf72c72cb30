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
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A partition is moved away from the node that leads it. */
@Tag("cluster")
class RemovedLeaderTest {

    @TempDir
    Path directory;

    @Test
    void theMembersElectALeaderWithoutWaitingForTheElectionTimeout() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            hosts.peerTimeout(Duration.ofHours(1));
            for (int node = 1; node <= 3; node++) {
                hosts.stop(node);
                hosts.start(node);
            }
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            assertThat(hosts.leader(partition).append(Batches.of("v"), Acks.MAJORITY))
                    .succeedsWithin(Duration.ofMinutes(1));
            assertThat(hosts.leader(partition).leadership().leader()).isEqualTo(1);

            hosts.change(partition, Set.of(new ReplicaId(2, 1), new ReplicaId(3, 1)));

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> Stream.of(2, 3)
                            .anyMatch(node -> hosts.host(node)
                                    .replica(partition)
                                    .orElseThrow()
                                    .leadership()
                                    .local()));
        }
    }
}
