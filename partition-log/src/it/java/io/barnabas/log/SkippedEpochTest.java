package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.rules.LogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class SkippedEpochTest {

    @TempDir
    Path directory;

    /** The metadata ignores a leader with a lower epoch, so clients would never find it. */
    @Test
    void anOnlyReplicaIsNotElectedBeforeItKnowsTheEpoch() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            List<UUID> partitions = IntStream.range(0, 200)
                    .mapToObj(number -> hosts.create("t" + number, LogConfig.DEFAULT))
                    .toList();
            for (int epoch = 10_000; epoch <= 100_000; epoch += 10_000) {
                hosts.stop(1);
                PartitionHost host = hosts.open(1, LogConfig.DEFAULT);
                hosts.skipEpochsTo(epoch);
                await().atMost(Duration.ofMinutes(3))
                        .until(() -> host.replicas().stream()
                                .allMatch(replica -> replica.leadership().local()));
                for (UUID id : partitions) {
                    assertThat(host.replica(id).orElseThrow().leadership().epoch())
                            .isGreaterThan(epoch);
                }
            }
        }
    }
}
