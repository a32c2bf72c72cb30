package io.barnabas.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.replication.ReplicaHost;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A learner gains on its leader while a producer writes several times faster than the limit for repairs. */
@Tag("cluster")
class CatchUpUnderLoadTest {

    private static final int RECORD_BYTES = 40_000;
    private static final int BACKLOG_RECORDS = 10;
    private static final int LIMIT = 200_000;
    private static final Set<ReplicaId> VOTERS = Set.of(new ReplicaId(1, 1), new ReplicaId(2, 1));

    @TempDir
    Path directory;

    private LocalHosts hosts;
    private UUID partition;
    private int written;

    private void fallBehind(LogConfig config) throws Exception {
        hosts = new LocalHosts(directory, 3, FlushMode.SYNC);
        hosts.catchUpLimit(LIMIT);
        partition = hosts.create("t", config);
        hosts.leader(partition);
        hosts.stop(3);
        hosts.members(partition, VOTERS, Set.of(new ReplicaId(3, 1)));
        writeUntil(() -> written >= BACKLOG_RECORDS);
        hosts.network().delay(Duration.ofMillis(5));
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    @Test
    void theLimitAppliesOnlyToTheBacklogOfARestartedReplica() throws Exception {
        fallBehind(LogConfig.DEFAULT);
        hosts.catchUpLimit(1);
        hosts.start(3);

        writeUntil(() -> is(led -> led.offsetOf(3) > 2 * BACKLOG_RECORDS));
        assertThat(lack()).isGreaterThan(BACKLOG_RECORDS / 2);
        assertThat(backlog()).isGreaterThan(BACKLOG_RECORDS / 2 * RECORD_BYTES);

        hosts.catchUpLimit(LIMIT);
        writeUntil(() -> lack() <= 1 && is(led -> led.isNear(3)));
    }

    @Test
    void aCopyThatBeginsAnewOutrunsCompaction() throws Exception {
        fallBehind(LogConfig.DEFAULT
                .with(new LogConfig.Segments(100_000, 3_600_000, 500))
                .with(new LogConfig.Retention(false, -1, -1))
                .with(new LogConfig.Compaction(true, 1, 0, Long.MAX_VALUE, 0.01)));
        hosts.members(partition, VOTERS, Set.of(new ReplicaId(3, 2)));
        hosts.start(3);

        writeUntil(() -> written > 3 * BACKLOG_RECORDS && lack() <= 1);

        assertThat(is(led -> led.outdated().isEmpty())).isTrue();
    }

    private ReplicaHost leaderHost() {
        return hosts.host(hosts.leader(partition).leadership().leader());
    }

    private boolean is(Predicate<LedPartition> condition) {
        return leaderHost().led(partition).filter(condition).isPresent();
    }

    private long backlog() {
        return leaderHost().backlogs().stream().mapToLong(ReplicaBacklog::bytes).sum();
    }

    /** The number of records that the learner lacks. */
    private long lack() {
        return hosts.leader(partition).offsets().logEndOffset()
                - leaderHost().led(partition).map(led -> led.offsetOf(3)).orElse(-1L);
    }

    /** Writes up to 2 MB/s: values for some keys, and now and then a tombstone. */
    private void writeUntil(BooleanSupplier condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> {
                    byte[] key = ("key" + written % BACKLOG_RECORDS).getBytes(UTF_8);
                    byte[] value = ++written % 13 == 0 ? null : new byte[RECORD_BYTES];
                    MemoryRecords batch = MemoryRecords.withRecords(
                            Compression.NONE, new SimpleRecord(System.currentTimeMillis(), key, value));
                    hosts.leader(partition)
                            .append(batch.buffer(), Acks.MAJORITY)
                            .get(1, TimeUnit.MINUTES);
                    return condition.getAsBoolean();
                });
    }
}
