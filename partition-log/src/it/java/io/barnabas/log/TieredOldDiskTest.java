package io.barnabas.log;

import static io.barnabas.log.TieredPartition.CONFIG;
import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.directory.SetAsideLog.Reason;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.store.ObjectStore.Ancestry;
import io.barnabas.log.tier.OldManifests;
import io.barnabas.log.tier.rules.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The only replica of a tiered partition starts on an old copy of its disk. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class TieredOldDiskTest {

    @TempDir
    Path directory;

    private TieredPartition partition;

    private void takeCopy(int copiedRecords, FlushMode flushMode) throws IOException {
        partition = new TieredPartition(directory, 1, CONFIG, flushMode);
        partition.write(copiedRecords);
        partition.hosts.stop(1);
        TestFolders.copy(partition.hosts.directory(1), directory.resolve("copy"));
    }

    /** Leaves the node stopped, with a copy of its disk that lacks the last 30 records. All are uploaded. */
    private void putBackCopy(int copiedRecords, FlushMode flushMode) throws IOException {
        takeCopy(copiedRecords, flushMode);
        start();
        partition.write(30);
        partition.awaitTiered();
        swapDisk("real", "copy");
    }

    private void swapDisk(String removed, String inserted) throws IOException {
        partition.hosts.stop(1);
        Files.move(partition.hosts.directory(1), directory.resolve(removed));
        Files.move(directory.resolve(inserted), partition.hosts.directory(1));
    }

    private PartitionReplica start() throws IOException {
        return partition.hosts.start(1).replica(partition.id).orElseThrow();
    }

    private static void awaitStop(PartitionReplica replica) {
        until(() -> assertThat(replica.leadership().local()
                        || replica.status().failure().isPresent())
                .isTrue());
        assertThat(replica.status().failure().orElse("")).contains("old copy", ReplicaStatus.NEEDS_REPAIR);
    }

    private void recover() {
        partition.hosts.configure(partition.id, CONFIG.with(CONFIG.tiering().needingRepair()));
        partition.hosts.recover(1, partition.id);
        until(() -> assertThat(partition.starts.isRepaired()).isTrue());
        partition.hosts.configure(partition.id, CONFIG);
    }

    @AfterEach
    void close() {
        partition.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 25})
    void theReplicaStopsAndItsRecoveryKeepsAllUploadedRecords(int copiedRecords) throws Exception {
        putBackCopy(copiedRecords, FlushMode.SYNC);
        awaitStop(start());

        recover();
        assertThat(partition.hosts.host(1).setAside().list()).noneMatch(kept -> kept.reason() == Reason.OVERWRITTEN);
        partition.changeLeader();
        partition.write(5);

        assertThat(partition.readAll()).isEqualTo(partition.written);
    }

    @Test
    void aLogThatBeginsInsideItsLastBatchIsRecovered() throws Exception {
        partition = new TieredPartition(directory, 1, CONFIG.with(LogConfig.Tiering.OFF), FlushMode.SYNC);
        partition.send(Batches.of("trimmed", "kept"));
        assertThat(partition.leader().trimTo(1).join()).isEqualTo(new TrimOutcome.Trimmed(1));
        partition.written.add("1=kept");
        partition.hosts.configure(partition.id, CONFIG);
        partition.hosts.stop(1);
        TestFolders.copy(partition.hosts.directory(1), directory.resolve("copy"));
        start();
        partition.write(3);
        partition.awaitIntactBucket();
        swapDisk("real", "copy");

        awaitStop(start());
        recover();

        assertThat(partition.readAll()).isEqualTo(partition.written);
    }

    @Test
    void anIdlePartitionThatHasForgottenItsLeadersUploadsAgainAfterItsRecovery() throws Exception {
        takeCopy(25, FlushMode.SYNC);
        start();
        partition.awaitTiered();
        int epoch = partition.changeLeader().leadership().epoch();
        until(() -> assertThat(partition.manifest().stamp().leaderEpoch()).isEqualTo(epoch));
        swapDisk("real", "copy");
        awaitStop(start());

        recover();
        partition.write(5);

        partition.awaitIntactBucket();
        assertThat(partition.readAll()).isEqualTo(partition.written);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void recordsThatACopyHasOverwrittenInTheSameEpochAreSetAside(int otherRecords) throws Exception {
        takeCopy(2, FlushMode.SYNC);
        partition.store.fail("get");
        start();
        partition.write(3);
        int epoch = partition.leader().leadership().epoch();
        swapDisk("real", "copy");
        partition.store.fail();
        start();
        partition.write(otherRecords);
        assertThat(partition.leader().leadership().epoch()).isEqualTo(epoch);
        partition.awaitIntactBucket();
        partition.changeLeader();
        until(() -> assertThat(partition.manifest().stamp().leaderEpoch()).isGreaterThan(epoch));
        swapDisk("copy", "real");
        awaitStop(start());

        recover();

        assertThat(partition.hosts.host(1).setAside().list())
                .filteredOn(kept -> kept.reason() == Reason.OVERWRITTEN)
                .extracting(kept -> kept.committed().orElseThrow().endOffset())
                .containsExactly(5L);
    }

    @Test
    void theRealDiskCanStillBePutBack() throws Exception {
        putBackCopy(5, FlushMode.SYNC);
        Manifest before = partition.manifest();
        awaitStop(start());
        assertThat(partition.manifest().segments()).isEqualTo(before.segments());
        until(() -> assertThat(partition.store.count("report")).isOne());

        swapDisk("copy", "real");
        start();

        assertThat(partition.readAll()).isEqualTo(partition.written);
    }

    @Test
    void theReplicaIsNotElectedWhileASlowBucketIsRead() throws Exception {
        putBackCopy(5, FlushMode.SYNC);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        partition.store.before((call, key) -> answer.join());
        PartitionReplica replica = start();

        await().during(Duration.ofSeconds(1)).until(() -> !replica.leadership().local());
        answer.complete(null);

        awaitStop(replica);
    }

    @Test
    void aBucketThatHangsDoesNotKeepThePartitionOffline() throws Exception {
        putBackCopy(5, FlushMode.SYNC);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        partition.store.before((call, key) -> answer.join());
        try {
            start();

            assertThat(partition.send(Batches.of("new"))).isInstanceOf(AppendOutcome.Appended.class);
        } finally {
            answer.complete(null);
        }
    }

    @Test
    void aLogThatHasGoneOnWithOtherRecordsKeepsThem() throws Exception {
        putBackCopy(5, FlushMode.SYNC);
        partition.hosts.skipEpochsTo(10);
        partition.store.fail("get");
        start();
        partition.written.subList(5, 35).clear();
        partition.write(3);
        partition.hosts.stop(1);
        partition.store.fail();

        start();

        assertThat(partition.readAll()).isEqualTo(partition.written);
    }

    @Test
    void theUploadsOfARivalThatWasGivenUpStopNothing() throws Exception {
        putBackCopy(5, FlushMode.SYNC);
        partition.starts.giveUpRival();

        start();

        assertThat(partition.readAll()).isEqualTo(partition.written.subList(0, 5));
    }

    @Test
    void aLogThatIsNotSyncedGoesOn() throws Exception {
        putBackCopy(5, FlushMode.ASYNC);

        start();

        assertThat(partition.readAll()).isEqualTo(partition.written.subList(0, 5));
    }

    private void awaitRefusal(String cause) {
        until(() -> assertThat(partition.send(Batches.of("new")).toString()).contains(cause));
    }

    /** Starts a copy that is not stopped, as one of several replicas is not, while the bucket fails. */
    private void startDuringOutage() throws IOException {
        partition.store.ancestry(Ancestry.UNCONFIRMED);
        partition.store.fail("get", "put", "replace");
        start();
        partition.write(1);
    }

    @Test
    void aLogThatCouldNotBeComparedAtItsStartAcceptsNoWritesOnceTheDirectoryIsDisputed() throws Exception {
        putBackCopy(5, FlushMode.ASYNC);
        startDuringOutage();

        partition.store.ancestry(Ancestry.DISPUTED);
        assertThat(partition.send(Batches.of("new")).toString()).contains("cannot be read");
        partition.store.fail("put", "replace");
        awaitRefusal("its uploads go beyond its log");
        assertThat(partition.leader().offsets().logEndOffset()).isEqualTo(6);

        partition.store.ancestry(Ancestry.OWN);
        partition.write(1);
        partition.store.ancestry(Ancestry.DISPUTED);
        partition.write(1);
    }

    @Test
    void aCloneThatUploadsAfterTheStartOfTheOriginalDoesNotStopIt() throws Exception {
        putBackCopy(5, FlushMode.ASYNC);
        Manifest before = partition.manifest();
        startDuringOutage();
        Manifest later = before.stamped(
                before.stamp().leaderEpoch(), System.currentTimeMillis() + 60_000, before.endOffset(), false);
        partition.store.objects().put(TieredPartition.MANIFEST, OldManifests.withoutPages(later));

        partition.store.ancestry(Ancestry.DISPUTED);
        partition.store.fail("put", "replace");

        until(() -> assertThat(partition.send(Batches.of("new"))).isInstanceOf(AppendOutcome.Appended.class));
    }

    @Test
    void aLeaderReportsUploadsBeyondItsLogWhenTheBucketIsBack() throws Exception {
        putBackCopy(5, FlushMode.ASYNC);
        startDuringOutage();
        assertThat(partition.store.count("report")).isZero();

        partition.store.fail("put", "replace");

        until(() -> assertThat(partition.store.count("report")).isPositive());
    }
}
