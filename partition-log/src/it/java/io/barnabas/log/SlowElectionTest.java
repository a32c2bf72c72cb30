package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.rules.LogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Votes take longer than a candidate waits for them at first, as on overloaded machines or over long distances. */
@Tag("cluster")
class SlowElectionTest {

    @TempDir
    Path directory;

    @Test
    void theSurvivorsElectALeader() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            hosts.peerTimeout(Duration.ofSeconds(1));
            for (int node = 1; node <= 3; node++) {
                hosts.stop(node);
                hosts.start(node);
            }
            UUID partition = hosts.create("t", LogConfig.DEFAULT);
            assertThat(hosts.leader(partition).append(Batches.of("v"), Acks.MAJORITY))
                    .succeedsWithin(Duration.ofMinutes(1));

            hosts.network().delay(Duration.ofMillis(300));
            hosts.stop(1);

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Stream.of(2, 3)
                            .anyMatch(node -> hosts.host(node)
                                    .replica(partition)
                                    .orElseThrow()
                                    .leadership()
                                    .local()));
        }
    }
}
