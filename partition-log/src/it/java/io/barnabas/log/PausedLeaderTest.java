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

/** Leaders in a process that is paused again and again. */
@Tag("cluster")
class PausedLeaderTest {

    /** So short that the time between two ticks of a host counts as a pause. */
    private static final Duration PEER_TIMEOUT = Duration.ofMillis(40);

    private static final ReplicaId FIRST = new ReplicaId(1, 1);

    @TempDir
    Path directory;

    @Test
    void theOnlyReplicaKeepsLeadingAndTheOnlyVoterBesideALearnerStepsDown() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 2, FlushMode.SYNC)) {
            hosts.stop(1);
            hosts.stop(2);
            UUID alone = hosts.create("alone", LogConfig.DEFAULT);
            hosts.goAlone(alone, FIRST, Set.of());
            UUID copied = hosts.create("copied", LogConfig.DEFAULT);
            hosts.goAlone(copied, FIRST, Set.of(new ReplicaId(2, 1)));
            hosts.peerTimeout(PEER_TIMEOUT);
            hosts.start(1);
            PartitionReplica only = hosts.leader(alone);
            int epoch = only.leadership().epoch();
            PartitionReplica voter = hosts.host(1).replica(copied).orElseThrow();
            int later = Math.max(0, voter.leadership().epoch()) + 4;

            await().atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        assertThat(only.append(Batches.of("v"), Acks.MAJORITY).join())
                                .isInstanceOf(AppendOutcome.Appended.class);
                        return voter.leadership().epoch() >= later;
                    });

            assertThat(only.leadership()).isEqualTo(new PartitionReplica.Leadership(1, epoch, true));
        }
    }
}
