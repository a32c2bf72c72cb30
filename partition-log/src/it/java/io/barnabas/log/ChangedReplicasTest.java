package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.replication.ReplicaHost;
import io.barnabas.log.rules.LogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node checks the ISR of those partitions only that its host lists as changed. */
@Tag("cluster")
class ChangedReplicasTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    @Test
    void aLeaderIsListedWhenItIsElectedOrWrittenAndNotWhileItIsIdle() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID id = hosts.create("orders", LogConfig.DEFAULT);
            ReplicaHost host = hosts.host(hosts.leader(id).leadership().leader());
            await().atMost(TIMEOUT).until(() -> host.takeChanged().contains(id));

            await().during(Duration.ofMillis(500))
                    .atMost(TIMEOUT)
                    .until(() -> host.takeChanged().isEmpty());

            host.replica(id)
                    .orElseThrow()
                    .append(Batches.of("one"), Acks.MAJORITY)
                    .join();
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(host.takeChanged()).containsExactly(id));
        }
    }
}
