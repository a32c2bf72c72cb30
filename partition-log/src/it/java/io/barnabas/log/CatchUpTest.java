package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.rules.LogConfig;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Replicas that come back when their leader has gone on without them. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class CatchUpTest {

    private static final LogConfig SMALL_SEGMENTS = LogConfig.DEFAULT.with(new LogConfig.Segments(1_000, 60_000, 0));

    @TempDir
    Path directory;

    @Test
    void aReplicaThatWasAwayFetchesWhatItLacks() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", SMALL_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            append(leader, 0, 10);
            int away = leader.leadership().leader() % 3 + 1;
            hosts.stop(away);
            append(leader, 10, 300);
            hosts.start(away);
            awaitSame(hosts, away, group, 300);
            append(leader, 300, 310);
            awaitSame(hosts, away, group, 310);
            hosts.stop(away);
            hosts.start(away);
            awaitSame(hosts, away, group, 310);
        }
    }

    @Test
    void itKnowsTheProducersAndTheEpochs() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", SMALL_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            int first = leader.leadership().leader();
            int away = first % 3 + 1;
            hosts.stop(away);
            assertThat(leader.append(Batches.idempotent(7, (short) 0, 0, "first"), Acks.MAJORITY)
                            .get())
                    .isInstanceOf(AppendOutcome.Appended.class);
            append(leader, 1, 100);
            hosts.start(away);
            awaitSame(hosts, away, group, 100);
            hosts.stop(6 - away - first);
            hosts.stop(first);
            hosts.start(6 - away - first);
            PartitionReplica next = hosts.leader(group);
            assertThat(next.append(Batches.idempotent(7, (short) 0, 0, "first"), Acks.MAJORITY)
                            .get())
                    .isInstanceOf(AppendOutcome.Duplicate.class);
            assertThat(next.endOf(0)).isEqualTo(new PartitionReplica.EpochEnd(0, 100));
        }
    }

    @Test
    void aLogThatWasTrimmedMeanwhileBeginsWhereTheLeadersDoes() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", SMALL_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            append(leader, 0, 10);
            int away = leader.leadership().leader() % 3 + 1;
            hosts.stop(away);
            append(leader, 10, 200);
            assertThat(leader.trimTo(150).get()).isEqualTo(new TrimOutcome.Trimmed(150));
            append(leader, 200, 300);
            hosts.start(away);
            awaitSame(hosts, away, group, 300);
            assertThat(hosts.host(away).replica(group).orElseThrow().offsets().logStartOffset())
                    .isEqualTo(150);
        }
    }

    /** What a producer sends next, or again, is judged by replicas that have never seen its batches. */
    @Test
    void aReplicaThatBeginsAfterATrimGetsTheProducersFromItsLeader() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", SMALL_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            int first = leader.leadership().leader();
            int away = first % 3 + 1;
            hosts.stop(away);
            append(leader, Batches.idempotent(7, (short) 3, 0, "first"));
            append(leader, 1, 100);
            append(leader, Batches.idempotent(8, (short) 0, 0, "before"));
            append(leader, Batches.idempotent(8, (short) 0, 1, "behind"));
            assertThat(leader.trimTo(101).get()).isEqualTo(new TrimOutcome.Trimmed(101));
            hosts.start(away);
            awaitSame(hosts, away, group, 102);
            // What it was told must outlive it.
            hosts.stop(away);
            hosts.start(away);
            awaitSame(hosts, away, group, 102);
            hosts.handOver(group, first, away);

            PartitionReplica next = hosts.leader(group);
            assertThat(next.leadership().leader()).isEqualTo(away);
            assertThat(next.append(Batches.idempotent(7, (short) 3, 0, "first"), Acks.MAJORITY)
                            .get())
                    .isEqualTo(new AppendOutcome.Duplicate(0, 101));
            assertThat(next.append(Batches.idempotent(8, (short) 0, 0, "before"), Acks.MAJORITY)
                            .get())
                    .isEqualTo(new AppendOutcome.Duplicate(100, 101));
            append(next, Batches.idempotent(7, (short) 3, 1, "second"));
            append(next, Batches.idempotent(8, (short) 0, 2, "third"));
        }
    }

    @Test
    void aLogMayBeginWithinABatch() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", SMALL_SEGMENTS);
            PartitionReplica leader = hosts.leader(group);
            int away = leader.leadership().leader() % 3 + 1;
            hosts.stop(away);
            append(leader, 0, 100);
            append(leader, Batches.of("a", "b", "c"));
            append(leader, 103, 110);
            assertThat(leader.trimTo(101).get()).isEqualTo(new TrimOutcome.Trimmed(101));
            hosts.start(away);
            awaitSame(hosts, away, group, 110);
            hosts.stop(away);
            hosts.start(away);
            awaitSame(hosts, away, group, 110);
            assertThat(hosts.host(away).replica(group).orElseThrow().offsets().logStartOffset())
                    .isEqualTo(101);
        }
    }

    private static void append(PartitionReplica leader, ByteBuffer batch) throws Exception {
        assertThat(leader.append(batch, Acks.MAJORITY).get()).isInstanceOf(AppendOutcome.Appended.class);
    }

    private static void append(PartitionReplica leader, int from, int to) throws Exception {
        for (int i : IntStream.range(from, to).toArray()) {
            assertThat(leader.append(Batches.of("v" + i), Acks.MAJORITY).get())
                    .isInstanceOf(AppendOutcome.Appended.class);
        }
    }

    private static void awaitSame(LocalHosts hosts, int node, UUID group, long end) throws Exception {
        PartitionReplica replica = hosts.host(node).replica(group).orElseThrow();
        await().atMost(Duration.ofMinutes(3)).until(() -> replica.offsets().highWatermark() == end);
        assertThat(Batches.readAll(replica)).isEqualTo(Batches.readAll(hosts.leader(group)));
    }
}
