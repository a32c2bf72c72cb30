package io.barnabas.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.directory.LogDirectoryConfig;
import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.journal.JournalConfig;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.replication.ReplicaRetirement;
import io.barnabas.log.rules.LogConfig;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with a journal on a real disk: after crashes, when the journal is damaged, and when the disk fails. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class JournalTest extends JournaledNode {

    private static final int BLOCK = 4096;

    @Test
    void theSmallBatchesOfManyPartitionsShareOneSync() throws Exception {
        List<PartitionReplica> leaders = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            leaders.add(hosts.leader(hosts.create("t" + i, LogConfig.DEFAULT)));
        }
        long before = disk.syncs();
        disk.holdSyncs();
        CompletableFuture<AppendOutcome> first = hosts.leader(partition).append(Batches.of("d"), Acks.MAJORITY);
        await().atMost(Duration.ofMinutes(3)).until(() -> disk.heldSyncs() == 1);
        List<CompletableFuture<AppendOutcome>> appends = leaders.stream()
                .map(leader -> leader.append(Batches.of("x"), Acks.MAJORITY))
                .toList();
        await().atMost(Duration.ofMinutes(3))
                .until(() ->
                        leaders.stream().allMatch(leader -> leader.offsets().logEndOffset() == 1));
        assertThat(appends).noneMatch(CompletableFuture::isDone);
        disk.releaseSyncs();

        assertThat(first.get()).isInstanceOf(AppendOutcome.Appended.class);
        for (CompletableFuture<AppendOutcome> append : appends) {
            assertThat(append.get()).isEqualTo(new AppendOutcome.Appended(0, 0));
        }
        assertThat(disk.syncs() - before).isBetween(2L, 3L);
    }

    @Test
    void aLogThatWasNeverSyncedComesBackFromTheJournal() throws Exception {
        losePower();
        hosts.start(NODE);
        assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void aReplicaKnowsItsHighWatermarkWithoutASnapshot() throws Exception {
        try (LocalHosts pair = new LocalHosts(directory.resolve("pair"), 2, FlushMode.SYNC)) {
            UUID shared = pair.create("t", LogConfig.DEFAULT);
            pair.leader(shared).append(Batches.of("a", "b"), Acks.MAJORITY).get();
            await().until(() ->
                    pair.host(NODE).replica(shared).orElseThrow().offsets().highWatermark() == 2);
            pair.stop(2);
            pair.stop(NODE);
            // A crash leaves no snapshot of so small a log.
            Files.delete(logOf(pair, shared).resolve("00000000000000000002.snapshot"));

            pair.start(NODE);

            assertThat(pair.host(NODE).replica(shared).orElseThrow().offsets().highWatermark())
                    .isEqualTo(2);
        }
    }

    @Test
    void afterACleanStopTheJournalIsNotNeeded() throws Exception {
        hosts.stop(NODE);
        TestFolders.delete(journal());
        hosts.start(NODE);
        assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void aTornLastRoundIsNoDamage() throws Exception {
        losePower();
        damageRound(3);
        hosts.start(NODE);
        assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a", "1=b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "active file", "idle file", "cut", "zeros", "round"})
    void aDamagedJournalStopsEveryReplicaOfItsDirectoryForGood(String damage) throws Exception {
        UUID idle = hosts.create("idle", LogConfig.DEFAULT);
        losePower();
        Path active = journal().resolve("0.journal");
        switch (damage) {
            case "directory" -> TestFolders.delete(journal());
            case "active file" -> Files.delete(active);
            case "idle file" -> Files.delete(journal().resolve("1.journal"));
            case "cut" -> Files.write(active, Arrays.copyOf(Files.readAllBytes(active), 2 * BLOCK));
            case "zeros" -> Files.write(active, new byte[(int) Files.size(active)]);
            default -> damageRound(2);
        }
        hosts.start(NODE);
        assertThat(failure(partition).orElseThrow()).contains("journal");
        hosts.stop(NODE);
        hosts.start(NODE);
        assertThat(failure(partition).orElseThrow()).contains("journal");
        assertThat(failure(idle).orElseThrow()).contains("journal");

        hosts.recover(NODE, idle);
        assertThat(append(idle, "new")).isEqualTo(new AppendOutcome.Appended(0, 0));
        losePower();
        hosts.start(NODE);
        assertThat(failure(idle)).isEmpty();
    }

    @Test
    void theJournalIsKeptForAReplicaThatCannotReplayItYet() throws Exception {
        UUID other = hosts.create("other", LogConfig.DEFAULT);
        losePower();
        disk.only(logOf(partition));
        disk.failWrites(new IOException("No space left on device"));
        hosts.start(NODE);
        assertThat(failure(partition).orElseThrow()).contains("No space left");
        assertThat(append(other, "meanwhile")).isInstanceOf(AppendOutcome.Appended.class);
        hosts.stop(NODE);

        disk.failWrites(null);
        hosts.start(NODE);
        assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a", "1=b", "2=c");
        assertThat(Batches.readAll(hosts.leader(other))).containsExactly("0=meanwhile");
    }

    @Test
    void aReplicaThatIsRecoveredBeforeItCouldReplayGetsItsRecordsFromTheJournal() throws Exception {
        losePower();
        disk.only(logOf(partition));
        disk.failWrites(new IOException("No space left on device"));
        hosts.start(NODE);
        disk.failWrites(null);
        assertThat(hosts.host(NODE).remains(partition).get()).contains(new LogRemains(0, 3, 0));
        hosts.recover(NODE, partition);
        assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void theJournalOutlivesTheLossOfItsMarkAndOfLaterStarts() throws Exception {
        losePower();
        TestFolders.delete(journal().resolveSibling("replicas"));
        hosts.start(NODE);
        assertThat(append(hosts.create("later", LogConfig.DEFAULT), "x")).isInstanceOf(AppendOutcome.Appended.class);
        hosts.stop(NODE);
        hosts.start(NODE);
        assertThat(hosts.host(NODE).remains(partition).get()).contains(new LogRemains(0, 3, 0));
        hosts.recover(NODE, partition);
        assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a", "1=b", "2=c");
    }

    /** Each letter is a batch that has reached the disk, 0 is one that is still zeros, and - begins a segment after a missing one. */
    @ParameterizedTest
    @ValueSource(strings = {"a0c", "0bc", "00c", "0b0", "-bc", "a-c", "--c"})
    void aRecoveryFillsTheHolesOfSegmentsFromTheJournal(String onDisk) throws Exception {
        byte[] whole = Files.readAllBytes(logOf(partition).resolve(segmentName(0)));
        int size = Batches.of("a").remaining();
        Path log = Files.createDirectories(losePower(hosts, partition));
        int base = 0;
        for (int i = 0; i < onDisk.length(); i++) {
            if (onDisk.charAt(i) == '-') {
                base = i + 1;
            } else {
                byte[] batch =
                        onDisk.charAt(i) == '0' ? new byte[size] : Arrays.copyOfRange(whole, i * size, (i + 1) * size);
                Files.write(
                        log.resolve(segmentName(base)), batch, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
        }
        TestFolders.delete(journal().resolveSibling("replicas"));
        hosts.start(NODE);

        assertThat(hosts.host(NODE).remains(partition).get()).contains(new LogRemains(0, 3, 0));
        hosts.recover(NODE, partition);
        assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a", "1=b", "2=c");
    }

    @Test
    void withoutTheJournalTheBatchesAfterAHoleAreKeptForTheRecovery() throws Exception {
        byte[] torn = Files.readAllBytes(logOf(partition).resolve(segmentName(0)));
        int size = Batches.of("a").remaining();
        Arrays.fill(torn, size, 2 * size, (byte) 0);
        Files.write(Files.createDirectories(losePower(hosts, partition)).resolve(segmentName(0)), torn);
        TestFolders.delete(journal());
        hosts.start(NODE);
        assertThat(failure(partition).orElseThrow()).contains("journal");

        hosts.recover(NODE, partition);
        assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a", "2=c");
    }

    @Test
    void aReplicaThatIsRemovedBeforeItCouldReplayIsSetAsideWithItsBatches() throws Exception {
        losePower();
        TestFolders.delete(journal().resolveSibling("replicas"));
        hosts.start(NODE);
        hosts.host(NODE).remove(partition).get();
        assertJournalIsSetAside(hosts.host(NODE));
    }

    @Test
    void batchesOfAReplicaThatOnlyTheJournalKnowsAreSetAside() throws Exception {
        losePower();
        TestFolders.delete(journal().resolveSibling("replicas"));
        TestFolders.delete(journal().resolveSibling("partitions"));
        Files.delete(hosts.directory(NODE).resolve("replica-places"));
        assertJournalIsSetAside(hosts.open(NODE, LogConfig.DEFAULT));
    }

    @Test
    void aStoppedNodeSetsItsReplicasAsideWithTheirBatches() throws Exception {
        losePower();
        assertThat(retireAll()).isEmpty();
        assertThat(retireAll()).isEmpty();
        PartitionHost host = hosts.open(NODE, LogConfig.DEFAULT);
        assertJournalIsSetAside(host);
        assertThat(host.replicas()).isEmpty();
    }

    @Test
    void aStoppedNodeWarnsOfBatchesThatItCannotSetAside() throws Exception {
        losePower();
        damageRound(2);
        assertThat(retireAll()).singleElement().asString().contains("the journal is damaged");
    }

    /** Returns the warnings. */
    private List<String> retireAll() throws IOException {
        Path home = hosts.directory(NODE);
        List<String> warnings = new ArrayList<>();
        ReplicaRetirement.retireAll(
                List.of(new LogDirectoryConfig(home.getFileName().toString(), home, Optional.empty())),
                home.resolve("replica-places"),
                disk,
                warnings::add);
        return warnings;
    }

    private void assertJournalIsSetAside(PartitionHost host) {
        assertThat(host.setAside().list()).singleElement().satisfies(log -> {
            assertThat(log.partitionId()).isEqualTo(partition);
            assertThat(log.path().resolve(SetAsideLog.JOURNALED))
                    .hasSize(3L * Batches.of("a").remaining());
        });
    }

    @Test
    void aRecoverySavesTheRecordsBehindADamagedRound() throws Exception {
        losePower();
        damageRound(2);
        hosts.start(NODE);
        UUID other = hosts.create("later", LogConfig.DEFAULT);
        hosts.stop(NODE);
        hosts.start(NODE);
        assertThat(failure(other)).as("a replica from after the damage").isEmpty();
        assertThat(hosts.host(NODE).remains(partition).get()).contains(new LogRemains(0, 3, 1));
        hosts.recover(NODE, partition);
        assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a", "2=c");
    }

    @Test
    void whenTheJournalFailsLogsSyncTheirSegments() throws Exception {
        disk.only(journal());
        disk.failSyncs(BROKEN);
        assertThat(append(partition, "d")).isEqualTo(new AppendOutcome.Appended(3, 0));
        assertThat(append(partition, "e")).isEqualTo(new AppendOutcome.Appended(4, 0));
        assertThat(hosts.host(NODE).metrics().bypassedFailedJournal.sum()).isPositive();
        assertThat(hosts.host(NODE).metrics().segmentSync.snapshot().count()).isGreaterThanOrEqualTo(2);
    }

    @Test
    void aReplicaWhoseSegmentsCannotBeSyncedDoesNotRunAgainThoughTheJournalIsFreed() throws Exception {
        disk.only(logOf(partition));
        disk.failSyncs(BROKEN);
        hosts.stop(NODE);
        disk.failSyncs(null);
        TestFolders.delete(logOf(partition));
        hosts.start(NODE);
        assertThat(failure(partition).orElseThrow()).contains("could not be synced");
    }

    @Test
    void aCheckpointThatCannotOpenAFileIsRepeatedAndStopsNoReplica() throws Exception {
        hosts.stop(NODE);
        hosts.journal(new JournalConfig(1 << 20, 1 << 20, 64 << 10, 50, 200));
        hosts.start(NODE);
        UUID fresh = hosts.create("fresh", LogConfig.DEFAULT);
        // The first sync of a log opens its directories; an append does not.
        disk.onlyAt(logOf(fresh).getParent());
        disk.haveDescriptors(false);
        assertThat(append(fresh, "x")).isInstanceOf(AppendOutcome.Appended.class);
        await().atMost(Duration.ofMinutes(3))
                .until(() -> disk.refusedOpens() > 1 || failure(fresh).isPresent());
        assertThat(failure(fresh)).isEmpty();

        disk.haveDescriptors(true);
        await().atMost(Duration.ofMinutes(3))
                .until(() -> hosts.host(NODE).metrics().checkpoint.snapshot().count() > 0);
        assertThat(append(fresh, "y")).isEqualTo(new AppendOutcome.Appended(1, 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRecordsOfAnErasedReplicaLeaveTheJournalAlsoAfterARestart(boolean restarts) throws Exception {
        JournalConfig frequent = new JournalConfig(1 << 20, 1 << 20, 64 << 10, 50, 200);
        if (!restarts) {
            hosts.stop(NODE);
            hosts.journal(frequent);
            hosts.start(NODE);
            // A journal in earlier files would begin with an erasure.
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> Files.notExists(journal().resolve("1.journal")));
        }
        UUID erased = hosts.create("erased", LogConfig.DEFAULT);
        append(erased, "a secret");
        assertThat(journalHas("a secret")).isTrue();

        hosts.host(NODE).removeWithTopic(erased, true).get();
        if (restarts) {
            hosts.stop(NODE);
            hosts.journal(frequent);
            hosts.start(NODE);
        }

        await().atMost(Duration.ofMinutes(3)).ignoreExceptions().until(() -> !journalHas("a secret"));
        assertThat(append(partition, "e")).isInstanceOf(AppendOutcome.Appended.class);
        assertThat(Batches.readAll(hosts.leader(partition))).startsWith("0=a", "1=b", "2=c");
    }

    private boolean journalHas(String text) throws IOException {
        try (Stream<Path> files = Files.list(journal())) {
            for (Path file : files.toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
        }
        return false;
    }

    @Test
    void aStopThatCannotOpenAFileKeepsTheJournal() throws Exception {
        disk.only(logOf(partition));
        disk.haveDescriptors(false);
        hosts.stop(NODE);
        disk.haveDescriptors(true);
        TestFolders.delete(logOf(partition));
        hosts.start(NODE);
        assertThat(failure(partition)).isEmpty();
        assertThat(Batches.readAll(hosts.leader(partition))).containsExactly("0=a", "1=b", "2=c");
    }

    /** A metadata directory that was formatted anew has the oldest feature level until the node has joined its cluster. */
    @Test
    void aDamagedJournalIsNoticedAtTheOldestFeatureLevel() throws Exception {
        losePower();
        Files.createDirectory(logOf(partition));
        TestFolders.delete(journal());
        hosts.haveRecoveryPoints(false);
        hosts.start(NODE);
        assertThat(failure(partition).orElseThrow()).contains("journal");
    }

    @Test
    void truncatedRecordsAreNotReplayedAtTheOldestFeatureLevel() throws Exception {
        try (LocalHosts three = new LocalHosts(directory.resolve("three"), 3, FlushMode.SYNC)) {
            three.journal(NO_CHECKPOINTS);
            three.stop(NODE);
            three.start(NODE);
            UUID id = three.create("t", LogConfig.DEFAULT);
            three.leader(id);
            PartitionReplica deposed = three.host(NODE).replica(id).orElseThrow();
            three.network().cutOff(NODE);
            deposed.append(Batches.of("truncated"), Acks.LEADER);
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> !deposed.leadership().local());
            assertThat(three.leader(id)
                            .append(Batches.of("kept"), Acks.MAJORITY)
                            .get())
                    .isEqualTo(new AppendOutcome.Appended(0, 0));
            three.network().join(NODE);
            await().atMost(Duration.ofMinutes(3)).until(() -> three.leader(id).followerEndOffset(NODE) == 1);

            Path log = losePower(three, id);
            Files.createDirectories(log);
            three.haveRecoveryPoints(false);
            PartitionReplica restarted = three.start(NODE).replica(id).orElseThrow();
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> restarted.offsets().highWatermark() == 1);
            assertThat(Batches.readAll(restarted)).containsExactly("0=kept");
        }
    }

    private Path journal() {
        return hosts.directory(NODE).resolve("journal");
    }

    private void damageRound(int round) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(journal().resolve("0.journal").toFile(), "rw")) {
            file.seek((long) round * BLOCK + 100);
            int before = file.read();
            file.seek((long) round * BLOCK + 100);
            file.write(before ^ 1);
        }
    }
}
