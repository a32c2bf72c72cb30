package io.barnabas.log;

import static io.barnabas.log.TieredPartition.CONFIG;
import static io.barnabas.log.TieredPartition.DAY_MS;
import static io.barnabas.log.TieredPartition.DIRECTORY;
import static io.barnabas.log.TieredPartition.MANIFEST;
import static io.barnabas.log.TieredPartition.until;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.tier.rules.RemoteSegment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A recovered log is repaired from the bucket, and never takes the place of better objects. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class TieredRepairTest {
    private static final LogConfig BACKED_UP = CONFIG.with(new LogConfig.Segments(1 << 20, Long.MAX_VALUE, 500))
            .with(new LogConfig.Tiering(DIRECTORY, true, -1, -1));
    private static final LogConfig RECOVERED =
            BACKED_UP.with(BACKED_UP.tiering().needingRepair());

    @TempDir
    Path directory;

    private TieredPartition backedUp(int records) throws IOException {
        TieredPartition partition = new TieredPartition(directory, 1, BACKED_UP);
        partition.use(DAY_MS, -1);
        partition.write(records);
        partition.awaitIntactBucket();
        return partition;
    }

    /** Damages the middle of the only segment, and recovers the partition with what is left. */
    private static void salvage(TieredPartition partition, LogConfig config) throws IOException {
        partition.hosts.stop(1);
        try (Stream<Path> files = Files.walk(partition.hosts.directory(1))) {
            Path segment = files.filter(file -> file.endsWith("0".repeat(20) + ".log"))
                    .findFirst()
                    .orElseThrow();
            try (FileChannel channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                channel.write(ByteBuffer.allocate(400), 1_000);
            }
        }
        partition.hosts.configure(partition.id, config);
        partition.hosts.recover(1, partition.id);
        partition.hosts.start(1);
    }

    /** Ends the repair as the metadata does. */
    private static void awaitRepair(TieredPartition partition) {
        until(() -> assertThat(partition.starts.isRepaired()).isTrue());
        partition.hosts.configure(partition.id, BACKED_UP);
    }

    @Test
    void aSalvagedLogGetsItsRecordsBackAndServesNoClientBefore() throws Exception {
        try (TieredPartition partition = backedUp(30)) {
            partition.store.fail("get");
            salvage(partition, RECOVERED);
            until(() -> assertThat(partition
                            .hosts
                            .host(1)
                            .replica(partition.id)
                            .flatMap(PartitionReplica::remoteStatus)
                            .flatMap(RemoteStatus::trouble)
                            .orElse(""))
                    .contains("was recovered", "the bucket is away"));
            PartitionReplica replica =
                    partition.hosts.host(1).replica(partition.id).orElseThrow();
            assertThat(replica.leadership().local()).isFalse();
            assertThat(replica.append(Batches.of("early"), PartitionReplica.Acks.MAJORITY)
                            .join())
                    .isInstanceOf(AppendOutcome.Refused.class);

            // The node reports a leader to the metadata when it is told that the leader serves.
            AtomicBoolean isAnnounced = new AtomicBoolean();
            partition
                    .hosts
                    .host(1)
                    .onElected(elected -> isAnnounced.set(elected.leadership().local()));
            partition.store.fail();
            awaitRepair(partition);
            until(() -> assertThat(isAnnounced).isTrue());
            partition.write(5);
            partition.awaitIntactBucket();
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void aTransactionWhoseMarkerWasDamagedStaysCommittedAndHoldsNothingBack() throws Exception {
        try (TieredPartition partition = backedUp(4)) {
            PartitionReplica leader = partition.leader();
            // The marker lies within the bytes that salvage damages, and the record before them.
            String value = "x".repeat((int) (950 - leader.status().sizeInBytes()) - 70);
            leader.append(
                            Batches.transactional(7, 0, 0, value),
                            PartitionReplica.Acks.MAJORITY,
                            TieredReadsTest.IN_TRANSACTION,
                            () -> {})
                    .join();
            partition.written.add("4=" + value);
            leader.endTransaction(new TransactionEnd(7, (short) 1, true, 1, TransactionEnd.ToldBy.EPOCH))
                    .join();
            partition.write(10);
            partition.awaitIntactBucket();
            salvage(partition, RECOVERED);
            awaitRepair(partition);

            partition.write(5);
            assertThat(partition.leader().producers().join()).noneMatch(ProducerEntry::isInTransaction);
            partition.awaitIntactBucket();
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    /** Below feature level 5 there is no repair. */
    @Test
    void aSalvagedLogIsNotUploadedInPlaceOfItsObjects() throws Exception {
        try (TieredPartition partition = backedUp(30)) {
            List<RemoteSegment> good = partition.manifest().live();
            salvage(partition, BACKED_UP);
            partition.send(Batches.of("x".repeat(900_000)));
            partition.send(Batches.of("x".repeat(900_000)));
            partition.awaitIntactBucket();
            assertThat(partition.manifest().live())
                    .containsAll(
                            good.stream().filter(one -> one.fromOffset() < 8).toList());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmptyLogGoesOnWhereTheBucketEnds(boolean isManifestLost) throws Exception {
        try (TieredPartition partition = backedUp(30)) {
            partition.hosts.stop(1);
            if (isManifestLost) {
                partition.store.objects().remove(MANIFEST);
            }
            try (TieredPartition emptied =
                    new TieredPartition(directory.resolve("emptied"), 1, BACKED_UP.with(LogConfig.Tiering.OFF))) {
                emptied.leader();
                emptied.changeLeader();
                emptied.store.objects().putAll(partition.store.objects());
                emptied.written.addAll(partition.written);
                emptied.hosts.configure(emptied.id, RECOVERED);
                awaitRepair(emptied);

                emptied.write(5);
                emptied.awaitIntactBucket();
                emptied.changeLeader();
                assertThat(emptied.readAll()).hasSize(35).isEqualTo(emptied.written);
                assertThat(emptied.manifest().abandoned()).isEmpty();
            }
        }
    }

    @Test
    void anEmptyLogWaitsForADirectoryOfWhichTheMetadataKnows() throws Exception {
        try (TieredPartition partition = backedUp(30);
                TieredPartition emptied =
                        new TieredPartition(directory.resolve("emptied"), 1, BACKED_UP.with(LogConfig.Tiering.OFF))) {
            partition.hosts.stop(1);
            PartitionReplica replica = emptied.leader();
            emptied.starts.report(DIRECTORY, 0, new TieredLogStarts.Report(0, 0, false));
            emptied.hosts.configure(emptied.id, RECOVERED);
            until(() -> assertThat(replica.remoteStatus()
                            .flatMap(RemoteStatus::trouble)
                            .orElse(""))
                    .contains("is empty or missing"));
            assertThat(emptied.starts.isRepaired()).isFalse();

            emptied.store.objects().putAll(partition.store.objects());
            emptied.written.addAll(partition.written);
            awaitRepair(emptied);
            assertThat(emptied.readAll()).hasSize(30).isEqualTo(emptied.written);
        }
    }

    @Test
    void aLogThatHasMissedElectionsGoesOnInAnEpochAboveThatOfTheManifest() throws Exception {
        try (TieredPartition partition = backedUp(30)) {
            for (int election = 0; election < 4; election++) {
                partition.changeLeader();
            }
            partition.write(1);
            partition.awaitIntactBucket();
            partition.hosts.stop(1);
            int uploader = partition.manifest().stamp().leaderEpoch();
            try (TieredPartition stale =
                    new TieredPartition(directory.resolve("stale"), 1, BACKED_UP.with(LogConfig.Tiering.OFF))) {
                assertThat(stale.leader().leadership().epoch()).isLessThan(uploader);
                stale.store.objects().putAll(partition.store.objects());
                stale.written.addAll(partition.written);
                stale.hosts.configure(stale.id, RECOVERED);
                awaitRepair(stale);

                stale.write(5);
                stale.awaitIntactBucket();
                assertThat(stale.leader().leadership().epoch()).isGreaterThan(uploader);
                assertThat(stale.readAll()).hasSize(36).isEqualTo(stale.written);
            }
        }
    }

    @Test
    void aWholeLogStaysOnTheDiskAndFillsTheHolesOfTheBucket() throws Exception {
        try (TieredPartition partition = backedUp(30)) {
            partition.hosts.stop(1);
            partition.store.segments().forEach(partition.store.objects()::remove);
            partition.hosts.configure(partition.id, RECOVERED);
            partition.hosts.start(1);
            awaitRepair(partition);

            partition.awaitIntactBucket();
            assertThat(partition.leader().offsets().localStartOffset()).isZero();
            assertThat(partition.readAll()).isEqualTo(partition.written);
        }
    }

    @Test
    void aPartitionThatIsAddedAgainGetsItsUploadsOnAllReplicas() throws Exception {
        try (TieredPartition lost = backedUp(30);
                TieredPartition added =
                        new TieredPartition(directory.resolve("added"), 3, BACKED_UP.with(LogConfig.Tiering.OFF))) {
            lost.hosts.stop(1);
            added.changeLeader();
            added.store.objects().putAll(lost.store.objects());
            added.written.addAll(lost.written);
            added.hosts.configure(added.id, RECOVERED);
            awaitRepair(added);
            added.write(5);
            added.hosts.stop(added.leader().leadership().leader());

            until(() -> assertThat(added.readAll()).hasSize(35).isEqualTo(added.written));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theUploadsOfARivalNeverReplaceRecords(boolean isClaimedByHand) throws Exception {
        try (TieredPartition own = backedUp(30);
                TieredPartition rival =
                        new TieredPartition(directory.resolve("rival"), 1, BACKED_UP.with(LogConfig.Tiering.OFF))) {
            own.hosts.stop(1);
            rival.hosts.skipEpochsTo(10_000);
            rival.changeLeader();
            rival.store.objects().putAll(own.store.objects());
            rival.hosts.configure(rival.id, RECOVERED);
            awaitRepair(rival);
            rival.write(10);
            rival.awaitIntactBucket();
            rival.hosts.stop(1);
            own.store.objects().putAll(rival.store.objects());
            own.hosts.start(1);
            own.write(20);
            until(() -> assertThat(own.status().trouble().orElse("")).contains("rival-histories.md"));
            assertThat(own.manifest()).isEqualTo(rival.manifest());

            if (isClaimedByHand) {
                own.store.objects().keySet().removeIf(key -> key.matches(".*-100\\d\\d-.*"));
                own.store.objects().remove(MANIFEST);
            } else {
                own.starts.giveUpRival();
            }
            own.awaitIntactBucket();
            own.hosts.configure(own.id, CONFIG);
            own.write(1);
            own.awaitTiered();

            assertThat(own.readAll()).hasSize(51).isEqualTo(own.written);
            assertThat(own.manifest().abandoned().isEmpty()).isEqualTo(isClaimedByHand);
        }
    }

    @Test
    void aRepairFromTheUploadsOfARivalSetsTheLocalRecordsAside() throws Exception {
        try (TieredPartition own = backedUp(30);
                TieredPartition rival =
                        new TieredPartition(directory.resolve("rival"), 1, BACKED_UP.with(LogConfig.Tiering.OFF))) {
            rival.hosts.skipEpochsTo(10_000);
            rival.changeLeader();
            rival.store.objects().putAll(own.store.objects());
            rival.hosts.configure(rival.id, RECOVERED);
            awaitRepair(rival);
            rival.write(20);
            rival.awaitIntactBucket();
            assertThat(rival.hosts.host(1).setAside().list()).isEmpty();
            rival.hosts.stop(1);
            own.store.fail("put");
            own.write(5);
            own.hosts.stop(1);
            own.store.fail();
            own.store.objects().putAll(rival.store.objects());
            own.hosts.configure(own.id, RECOVERED);
            own.hosts.start(1);
            awaitRepair(own);

            assertThat(own.readAll()).hasSize(50).endsWith(rival.written.getLast());
            SetAsideLog kept = own.hosts.host(1).setAside().list().getFirst();
            assertThat(own.hosts.host(1).setAside().list()).containsExactly(kept);
            assertThat(kept.reason()).isEqualTo(SetAsideLog.Reason.OVERWRITTEN);
            assertThat(Files.readString(kept.path().resolve("log/00000000000000000030.log"), ISO_8859_1))
                    .contains(own.written.subList(30, 35).stream()
                            .map(line -> line.substring(3))
                            .toList());
        }
    }

    @Test
    void uploadsOfAnEpochBeforeTheWholeLogDoNotStandForItsRecords() throws Exception {
        try (TieredPartition lost = backedUp(30);
                TieredPartition own =
                        new TieredPartition(directory.resolve("own"), 1, BACKED_UP.with(LogConfig.Tiering.OFF))) {
            lost.hosts.stop(1);
            own.changeLeader();
            own.write(40);
            own.store.objects().putAll(lost.store.objects());
            own.hosts.configure(own.id, CONFIG);
            own.write(1);
            own.awaitTiered();

            assertThat(own.readAll()).isEqualTo(own.written);
        }
    }
}
