package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.metrics.FailoverCause;
import io.barnabas.log.rules.LogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The heartbeats of a leader pass, but its records do not. */
@Tag("cluster")
class StalledLeaderTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private LocalHosts hosts;
    private UUID partition;
    private PartitionReplica leader;
    private int node;
    private Set<Integer> others;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        hosts = new LocalHosts(directory, 3, FlushMode.SYNC);
        partition = hosts.create("t", LogConfig.DEFAULT);
        leader = hosts.leader(partition);
        assertThat(append(leader, "a").get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isInstanceOf(AppendOutcome.Appended.class);
        node = leader.leadership().leader();
        others = Stream.of(1, 2, 3).filter(id -> id != node).collect(Collectors.toSet());
        await().atMost(TIMEOUT)
                .until(() -> others.stream()
                        .allMatch(id -> hosts.host(id)
                                        .replica(partition)
                                        .orElseThrow()
                                        .offsets()
                                        .highWatermark()
                                == 1));
        hosts.network().dropRecordsOf(node);
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    private static CompletableFuture<AppendOutcome> append(PartitionReplica replica, String value) {
        return replica.append(Batches.of(value), Acks.MAJORITY);
    }

    private void requireAnotherLeader() throws Exception {
        await().atMost(TIMEOUT)
                .until(() ->
                        others.contains(hosts.leader(partition).leadership().leader()));
        PartitionReplica next = hosts.leader(partition);
        assertThat(append(next, "c").get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isInstanceOf(AppendOutcome.Appended.class);
        assertThat(Batches.readAll(next)).containsExactly("0=a", "1=c");
        assertThat(hosts.host(next.leadership().leader()).metrics().failovers(FailoverCause.STEPPED_DOWN))
                .isEqualTo(1);
    }

    /** The leader has the longest log, and is the preferred replica. */
    @Test
    void aLeaderThatCommitsNothingIsReplaced() throws Exception {
        assertThat(append(leader, "b").get(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isInstanceOf(AppendOutcome.Refused.class);
        requireAnotherLeader();
    }

    @Test
    void anIdleLeaderIsReplacedWhenItIsFencedAndCannotReachAMajority() throws Exception {
        hosts.host(node).setNetwork(new NetworkCondition(Map.of(), others, true, false));
        requireAnotherLeader();
    }

    @Test
    void aLeaderThatCannotBeReplacedKeepsServingReads() throws Exception {
        hosts.stop(others.iterator().next());
        CompletableFuture<AppendOutcome> pending = append(leader, "b");
        await().atMost(TIMEOUT)
                .until(() ->
                        leader.commitStatus().filter(CommitStatus::isStalled).isPresent());
        assertThat(pending).isNotDone();
        assertThat(Batches.readAll(leader)).containsExactly("0=a");
    }
}
