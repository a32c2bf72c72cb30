package io.barnabas.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.replication.rules.LedPartition;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.OffsetFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 3 has the value of a key, and is away while the key is deleted and its tombstone expires. */
@Tag("cluster")
class MissedRemovalsTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final LogConfig COMPACTED = LogConfig.DEFAULT
            .with(new LogConfig.Segments(1_000, 3_600_000, 500))
            .with(new LogConfig.Retention(false, -1, -1))
            .with(new LogConfig.Compaction(true, 1, 0, Long.MAX_VALUE, 0.01));
    private static final ReplicaId ONE = new ReplicaId(1, 1);
    private static final ReplicaId TWO = new ReplicaId(2, 1);
    private static final ReplicaId THREE = new ReplicaId(3, 1);

    @TempDir
    Path directory;

    private LocalHosts hosts;
    private UUID partition;

    private void deleteWhileAway() throws Exception {
        hosts = new LocalHosts(directory, 3, FlushMode.SYNC);

        partition = hosts.create("t", COMPACTED);
        put("key", "value");
        await().atMost(TIMEOUT).until(() -> valuesOn(3).equals(List.of("value")));
        hosts.stop(3);
        put("key", null);
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLearnerThatMissedTheRemovalGetsNoRecordsUntilItBeginsAnew(boolean keepsTheFile) throws Exception {
        deleteWhileAway();
        hosts.members(partition, Set.of(ONE, TWO), Set.of(THREE));
        writeUntil(() -> valuesOn(1).isEmpty() && valuesOn(2).isEmpty());
        for (int node = 1; node <= 2; node++) {
            hosts.stop(node);
            assertThat(removedOffsetOn(node)).exists();
            if (!keepsTheFile) {
                Files.delete(removedOffsetOn(node));
            }
            hosts.start(node);
        }

        startOutdated();

        hosts.members(partition, Set.of(ONE, TWO), Set.of(new ReplicaId(3, 2)));
        awaitCaughtUp(3);
        assertThat(valuesOn(3)).isEmpty();
        assertThat(outdated()).isEmpty();
        assertThat(hosts.host(3).setAside().list()).hasSize(1);
    }

    @Test
    void aLeaderThatWasCopiedAfterTheRemovalKnowsOfItWhateverThePolicyIsNow() throws Exception {
        deleteWhileAway();
        hosts.members(partition, Set.of(ONE), Set.of(THREE));
        writeUntil(() -> valuesOn(1).isEmpty());

        hosts.configure(partition, COMPACTED.with(LogConfig.Compaction.DEFAULT));
        ReplicaId copy = new ReplicaId(2, 2);
        hosts.members(partition, Set.of(ONE), Set.of(copy, THREE));
        awaitCaughtUp(2);
        hosts.members(partition, Set.of(copy), Set.of(THREE));

        startOutdated();
    }

    @Test
    void removalsWaitForAVoter() throws Exception {
        deleteWhileAway();
        writeUntil(() -> delayRemovals().contains(3) && !valuesOn(2).contains("value"));
        assertThat(List.of(valuesOn(1), valuesOn(2))).containsOnly(List.of("tombstone"));

        hosts.start(3);
        awaitCaughtUp(3);

        assertThat(delayRemovals()).isEmpty();
        writeUntil(() ->
                valuesOn(1).isEmpty() && valuesOn(2).isEmpty() && valuesOn(3).isEmpty());
        assertThat(removedOffsetOn(1)).exists();
    }

    @Test
    void aLearnerThatMissedOnlySupersededRecordsContinues() throws Exception {
        deleteWhileAway();
        put("key", "newer");
        hosts.members(partition, Set.of(ONE, TWO), Set.of(THREE));
        writeUntil(() -> valuesOn(1).equals(List.of("newer")));

        hosts.start(3);
        awaitCaughtUp(3);

        assertThat(valuesOn(3)).endsWith("newer");
    }

    @Test
    void anAssumedRemovalDoesNotCostThePartitionItsMajority() throws Exception {
        deleteWhileAway();
        writeUntil(() -> delayRemovals().contains(3) && !valuesOn(1).contains("value"));
        hosts.stop(2);
        hosts.stop(1);
        // As in the data of a release before 0.4.0.
        Files.deleteIfExists(removedOffsetOn(1));
        hosts.start(1);
        hosts.start(3);
        put("other", "committed by nodes 1 and 3");

        awaitCaughtUp(3);
        assertThat(valuesOn(3)).endsWith("tombstone");
    }

    private void startOutdated() throws Exception {
        hosts.start(3);
        await().atMost(TIMEOUT)
                .until(() -> outdated().contains(3) || replica(3).offsets().logEndOffset() > 1);
        assertThat(replica(3).offsets().logEndOffset()).isEqualTo(1);
        assertThat(replica(3).isCaughtUp()).isFalse();
    }

    private Set<Integer> outdated() {
        int leader = hosts.leader(partition).leadership().leader();
        return hosts.host(leader).led(partition).map(LedPartition::outdated).orElse(Set.of());
    }

    private Set<Integer> delayRemovals() {
        return hosts.leader(partition).commitStatus().orElseThrow().delayRemovals();
    }

    private void awaitCaughtUp(int node) {
        long end = hosts.leader(partition).offsets().logEndOffset();
        await().atMost(TIMEOUT).until(() -> replica(node).offsets().lastStableOffset() == end);
    }

    private void writeUntil(Callable<Boolean> condition) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(20)).until(() -> {
            put("other", "x".repeat(400));
            return condition.call();
        });
    }

    private void put(String key, String value) {
        SimpleRecord record =
                new SimpleRecord(1_000, key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8));
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> hosts.leader(partition)
                                .append(
                                        MemoryRecords.withRecords(Compression.NONE, record)
                                                .buffer(),
                                        Acks.MAJORITY)
                                .get(60, TimeUnit.SECONDS)
                        instanceof AppendOutcome.Appended);
    }

    private List<String> valuesOn(int node) throws Exception {
        return CompactedReplicaTest.recordsOf(replica(node)).stream()
                .filter(record -> UTF_8.decode(record.key()).toString().equals("key"))
                .map(record -> record.hasValue() ? UTF_8.decode(record.value()).toString() : "tombstone")
                .toList();
    }

    private PartitionReplica replica(int node) {
        return hosts.host(node).replica(partition).orElseThrow();
    }

    private Path removedOffsetOn(int node) {
        return hosts.directory(node).resolve("partitions/" + partition + "/log/" + OffsetFile.REMOVED);
    }
}
