package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.rules.LogConfig;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code min.insync.replicas} above the majority. */
@Tag("cluster")
class MinInsyncReplicasTest {

    @TempDir
    Path directory;

    @Test
    void anAnswerMeansThatSoManyReplicasHaveIt() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", LogConfig.DEFAULT.withMinInsyncReplicas(3));
            PartitionReplica leader = hosts.leader(group);
            await().until(() ->
                    leader.append(Batches.of("first"), Acks.MAJORITY).get() instanceof AppendOutcome.Appended);
            for (int i = 0; i < 20; i++) {
                assertThat(leader.append(Batches.of("v" + i), Acks.MAJORITY).get())
                        .isInstanceOf(AppendOutcome.Appended.class);
                long end = leader.offsets().logEndOffset();
                for (int id = 1; id <= 3; id++) {
                    assertThat(hosts.host(id)
                                    .replica(group)
                                    .orElseThrow()
                                    .offsets()
                                    .logEndOffset())
                            .isEqualTo(end);
                }
            }
        }
    }

    @Test
    void withoutThemABatchIsRefused() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", LogConfig.DEFAULT.withMinInsyncReplicas(3));
            PartitionReplica leader = hosts.leader(group);
            await().until(() ->
                    leader.append(Batches.of("first"), Acks.MAJORITY).get() instanceof AppendOutcome.Appended);
            hosts.stop(leader.leadership().leader() % 3 + 1);
            assertThat(leader.append(Batches.of("late"), Acks.MAJORITY).get())
                    .isInstanceOfSatisfying(
                            AppendOutcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(AppendRefusal.NOT_ENOUGH_REPLICAS));
            assertThat(leader.append(Batches.of("leader only"), Acks.LEADER).get())
                    .isInstanceOf(AppendOutcome.Appended.class);
            hosts.configure(group, LogConfig.DEFAULT.withMinInsyncReplicas(2));
            assertThat(leader.append(Batches.of("majority"), Acks.MAJORITY).get())
                    .isInstanceOf(AppendOutcome.Appended.class);
        }
    }

    @Test
    void aRepeatIsNotConfirmedByFewerReplicasThanItsFirstCopy() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            LogConfig config = LogConfig.DEFAULT.withMinInsyncReplicas(3);
            UUID group = hosts.create("t", config);
            PartitionReplica leader = hosts.leader(group);
            await().until(() ->
                    leader.append(Batches.of("first"), Acks.MAJORITY).get() instanceof AppendOutcome.Appended);
            int silent = leader.leadership().leader() % 3 + 1;
            hosts.network().cutOff(silent);

            CompletableFuture<AppendOutcome> original = leader.append(sent(), Acks.MAJORITY);
            await().until(() -> leader.insyncDelay().isPresent());
            CompletableFuture<AppendOutcome> repeat = leader.append(sent(), Acks.MAJORITY);

            assertThat(leader.insyncDelay().orElseThrow()).contains("3 replicas that min.insync.replicas requires");
            for (AppendOutcome outcome : List.of(original.get(), repeat.get())) {
                assertThat(outcome)
                        .isInstanceOfSatisfying(
                                AppendOutcome.Refused.class,
                                refused -> assertThat(refused.reason())
                                        .isEqualTo(AppendRefusal.NOT_ENOUGH_REPLICAS_AFTER_APPEND));
            }
            assertThat(leader.insyncDelay()).isEmpty();

            hosts.network().join(silent);
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> leader.append(sent(), Acks.MAJORITY).get() instanceof AppendOutcome.Duplicate duplicate
                            && duplicate.baseOffset() == 1);
            assertThat(hosts.host(silent).replica(group).orElseThrow().offsets().logEndOffset())
                    .isEqualTo(2);
        }
    }

    private static ByteBuffer sent() {
        return Batches.idempotent(7, (short) 0, 0, "again");
    }

    @Test
    void withoutThemNeitherANewLeaderNorItsFollowerKnowsTheHighWatermark() throws Exception {
        try (LocalHosts hosts = new LocalHosts(directory, 3, FlushMode.SYNC)) {
            UUID group = hosts.create("t", LogConfig.DEFAULT.withMinInsyncReplicas(3));
            PartitionReplica former = hosts.leader(group);
            int first = former.leadership().leader();
            int second = first % 3 + 1;
            int third = second % 3 + 1;
            hosts.stop(third);
            former.append(Batches.of("a"), Acks.LEADER).get();
            assertThat(former.currentHighWatermark()).hasValue(0);

            hosts.handOver(group, first, second);
            PartitionReplica leader = hosts.leader(group);
            await().until(former::isCaughtUp);
            assertThat(leader.currentHighWatermark()).isEmpty();
            assertThat(former.currentHighWatermark()).isEmpty();
            assertThat(leader.trimTo(PartitionReplica.HIGH_WATERMARK).get()).isInstanceOf(TrimOutcome.Refused.class);

            hosts.start(third);
            await().until(former::knowsHighWatermark);
            assertThat(former.currentHighWatermark()).hasValue(1);
            assertThat(leader.currentHighWatermark()).hasValue(1);
        }
    }
}
