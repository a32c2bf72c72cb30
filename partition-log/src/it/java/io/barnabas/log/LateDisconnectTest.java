package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.rules.LogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After an outage, TCP may report the end of an old connection long after a new one has replaced it. */
@Tag("cluster")
class LateDisconnectTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void followersKeepALeaderWhoseOldConnectionsEnd(@TempDir Path directory) throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            // No follower gives up waiting for its leader during the test, so only asking the leader helps.
            hosts.peerTimeout(TIMEOUT.multipliedBy(2));
            for (int id = 1; id <= 3; id++) {
                hosts.stop(id);
                hosts.start(id);
            }
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            replicate(hosts, partition, 1);
            Leadership before = hosts.leader(partition).leadership();

            hosts.network().endOldConnectionsOf(before.leader());
            replicate(hosts, partition, 2);

            assertThat(hosts.leader(partition).leadership()).isEqualTo(before);
        }
    }

    private static void replicate(LocalHosts hosts, UUID partition, long endOffset) {
        assertThat(hosts.leader(partition).append(Batches.of("a"), Acks.MAJORITY))
                .succeedsWithin(TIMEOUT)
                .isInstanceOf(AppendOutcome.Appended.class);
        await().atMost(TIMEOUT)
                .until(() -> IntStream.rangeClosed(1, 3)
                        .mapToObj(id -> hosts.host(id).replica(partition).orElseThrow())
                        .allMatch(replica -> replica.offsets().highWatermark() == endOffset));
    }
}
