package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.LogConfig;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Execution(ExecutionMode.CONCURRENT)
class PartitionReplicationTest {

    @TempDir
    Path directory;

    @Test
    void replicatesToAllAndSurvivesTheLossOfTheLeader() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", LogConfig.DEFAULT);
            PartitionReplica leader = hosts.leader(group);
            assertThat(append(leader, Batches.of("a", "b"))).isEqualTo(new AppendOutcome.Appended(0, 0));
            assertThat(append(leader, Batches.of("c"))).isEqualTo(new AppendOutcome.Appended(2, 0));

            int lost = leader.leadership().leader();
            hosts.stop(lost);
            PartitionReplica next = hosts.leader(group);
            assertThat(next.leadership().epoch()).isGreaterThan(0);
            assertThat(append(next, Batches.of("d"))).isEqualTo(new AppendOutcome.Appended(3, 0));
            assertThat(Batches.readAll(next)).containsExactly("0=a", "1=b", "2=c", "3=d");

            PartitionReplica back = hosts.start(lost).replica(group).orElseThrow();
            await().atMost(Duration.ofMinutes(3)).until(() -> back.offsets().highWatermark() == 4);
            assertThat(Batches.readAll(back)).containsExactly("0=a", "1=b", "2=c", "3=d");
            assertThat(back.endOf(0)).isEqualTo(next.endOf(0));
        }
    }

    @Test
    void answersADuplicateWithItsFirstOffset() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", LogConfig.DEFAULT);
            PartitionReplica leader = hosts.leader(group);
            short epoch = 0;
            assertThat(append(leader, Batches.idempotent(7, epoch, 0, "a", "b")))
                    .isEqualTo(new AppendOutcome.Appended(0, 0));
            assertThat(append(leader, Batches.idempotent(7, epoch, 0, "a", "b")))
                    .isEqualTo(new AppendOutcome.Duplicate(0, 0));
            assertThat(append(leader, Batches.idempotent(7, epoch, 5, "x")))
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.OUT_OF_ORDER_SEQUENCE));

            hosts.stop(leader.leadership().leader());
            PartitionReplica next = hosts.leader(group);
            assertThat(append(next, Batches.idempotent(7, epoch, 0, "a", "b")))
                    .isEqualTo(new AppendOutcome.Duplicate(0, 0));
            assertThat(append(next, Batches.idempotent(7, epoch, 2, "c"))).isEqualTo(new AppendOutcome.Appended(2, 0));
            assertThat(append(next, Batches.idempotent(7, (short) 1, 0, "d")))
                    .isEqualTo(new AppendOutcome.Appended(3, 0));
            assertThat(append(next, Batches.idempotent(7, epoch, 3, "x")))
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.INVALID_PRODUCER_EPOCH));
        }
    }

    @Test
    void aCopyTakesABatchOnlyWhereItStandsInTheOtherLog() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            PartitionReplica leader = hosts.leader(hosts.create("t", LogConfig.DEFAULT.ofCopy()));
            ByteBuffer first = copied(0, "a");
            ByteBuffer third = copied(2, "c");

            assertRefused(append(leader, third), AppendRefusal.OUT_OF_ORDER_SEQUENCE);
            assertRefused(append(leader, Batches.of("a client's")), AppendRefusal.INVALID_BATCH);
            assertThat(append(leader, first)).isEqualTo(new AppendOutcome.Appended(0, 0));
            assertThat(append(leader, first)).isEqualTo(new AppendOutcome.Duplicate(0, 0));
            assertThat(append(leader, BatchHeader.copiedGap(1, 1))).isEqualTo(new AppendOutcome.Appended(1, 0));
            assertThat(append(leader, third)).isEqualTo(new AppendOutcome.Appended(2, 0));
            assertThat(Batches.readAll(leader)).containsExactly("0=a", "2=c");

            ByteBuffer fourth = copied(3, "d");
            int epoch = leader.leadership().epoch();
            assertRefused(mirror(leader, fourth, epoch - 1), AppendRefusal.NOT_LEADER);
            assertThat(mirror(leader, fourth, epoch)).isEqualTo(new AppendOutcome.Appended(3, 0));
        }
    }

    private static AppendOutcome mirror(PartitionReplica leader, ByteBuffer batch, int leaderEpoch) {
        ProducerContext context = ProducerContext.inEpoch(leaderEpoch);
        return leader.append(batch, PartitionReplica.Acks.MAJORITY, context, () -> {})
                .join();
    }

    private static ByteBuffer copied(long offset, String value) {
        ByteBuffer batch = Batches.of(value);
        BatchHeader.writeBaseOffset(batch, 0, offset);
        return BatchHeader.parse(batch, 0).copied(batch, offset);
    }

    private static void assertRefused(AppendOutcome outcome, AppendRefusal reason) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        AppendOutcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    @Test
    void refusesOnAFollowerAndNamesTheReason() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", LogConfig.DEFAULT);
            int leader = hosts.leader(group).leadership().leader();
            PartitionReplica follower =
                    hosts.host(leader % 3 + 1).replica(group).orElseThrow();
            assertThat(append(follower, Batches.of("a")))
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.NOT_LEADER));
            ByteBuffer torn = Batches.of("a");
            torn.put(torn.limit() - 1, (byte) 'b');
            assertThat(append(hosts.leader(group), torn))
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.CORRUPT_BATCH));
        }
    }

    @Test
    void pipelinedAppendsKeepTheirOrderAndRollSegments() throws Exception {
        LogConfig small = LogConfig.DEFAULT.with(new LogConfig.Segments(2_000, 60_000, 100));
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", small);
            PartitionReplica leader = hosts.leader(group);
            List<CompletableFuture<AppendOutcome>> appends = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                appends.add(leader.append(Batches.of("v" + i), i % 5 == 0 ? Acks.LEADER : Acks.MAJORITY));
            }
            for (int i = 0; i < 500; i++) {
                assertThat(appends.get(i).get(60, TimeUnit.SECONDS)).isEqualTo(new AppendOutcome.Appended(i, 0));
            }
            await().until(() -> leader.offsets().highWatermark() == 500);
            assertThat(leader.status().segments()).isGreaterThan(5);
            List<String> all = Batches.readAll(leader);
            assertThat(all).hasSize(500).startsWith("0=v0", "1=v1").endsWith("499=v499");
            for (int id = 1; id <= 3; id++) {
                PartitionReplica replica = hosts.host(id).replica(group).orElseThrow();
                await().atMost(Duration.ofMinutes(3))
                        .until(() -> replica.offsets().highWatermark() == 500);
                assertThat(Batches.readAll(replica)).isEqualTo(all);
            }
        }
    }

    @Test
    void aRestartGoesOnFromItsSnapshot() throws Exception {
        UUID group;
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.ASYNC)) {
            group = hosts.create("t", LogConfig.DEFAULT);
            PartitionReplica leader = hosts.leader(group);
            append(leader, Batches.idempotent(9, (short) 3, 0, "a"));
            hosts.stop(1);
            hosts.start(1);
            leader = hosts.leader(group);
            assertThat(leader.topic()).isEqualTo("t");
            assertThat(append(leader, Batches.idempotent(9, (short) 3, 1, "b")))
                    .isEqualTo(new AppendOutcome.Appended(1, 0));
            await().until(() -> hosts.leader(group).offsets().highWatermark() == 2);
            assertThat(Batches.readAll(leader)).containsExactly("0=a", "1=b");
        }
    }

    @Test
    void aReplicaThatLostItsEndStopsUntilItIsRepaired() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", LogConfig.DEFAULT);
            PartitionReplica leader = hosts.leader(group);
            for (int i = 0; i < 10; i++) {
                append(leader, Batches.of("v" + i));
            }
            int victim = leader.leadership().leader() % 3 + 1;
            hosts.stop(victim);
            Path log = hosts.directory(victim)
                    .resolve("partitions")
                    .resolve(group.toString())
                    .resolve("log");
            Files.delete(log.resolve("clean-shutdown"));
            try (Stream<Path> files = Files.list(log)) {
                for (Path snapshot : files.filter(file -> file.toString().endsWith(".snapshot"))
                        .toList()) {
                    Files.delete(snapshot);
                }
            }
            try (FileChannel channel =
                    FileChannel.open(log.resolve("00000000000000000000.log"), StandardOpenOption.WRITE)) {
                channel.truncate(channel.size() / 2);
            }
            PartitionReplica broken = hosts.start(victim).replica(group).orElseThrow();
            assertThat(broken.status().failure()).isPresent();
            hosts.host(victim).repair(group).get();
            hosts.awaitMembers(group);
            PartitionReplica back = hosts.host(victim).replica(group).orElseThrow();
            await().atMost(Duration.ofMinutes(3)).until(() -> back.offsets().highWatermark() == 10);
            assertThat(Batches.readAll(back)).isEqualTo(Batches.readAll(hosts.leader(group)));
        }
    }

    @Test
    void aRemovedPartitionLeavesNoFiles() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 1, FlushMode.SYNC)) {
            UUID group = hosts.create("t", LogConfig.DEFAULT);
            append(hosts.leader(group), Batches.of("a"));
            hosts.host(1).remove(group).get(60, TimeUnit.SECONDS);
            assertThat(hosts.host(1).replica(group)).isEmpty();
            assertThat(hosts.directory(1).resolve("partitions").resolve(group.toString()))
                    .doesNotExist();
        }
    }

    private static AppendOutcome append(PartitionReplica replica, ByteBuffer batch) throws Exception {
        return replica.append(batch, Acks.MAJORITY).get(60, TimeUnit.SECONDS);
    }
}
