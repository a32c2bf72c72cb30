package io.barnabas.log;

import static io.barnabas.log.TieredPartition.CONFIG;
import static io.barnabas.log.TieredPartition.DAY_MS;
import static io.barnabas.log.TieredPartition.DIRECTORY;
import static io.barnabas.log.TieredPartition.MANIFEST;
import static io.barnabas.log.TieredPartition.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.tier.rules.RemoteSegment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The only replica loses segments. Readers skip what was never uploaded, and wait for what the bucket has lost. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("cluster")
class TieredLostSegmentsTest {
    private static final LogConfig BACKED_UP = CONFIG.with(new LogConfig.Tiering(DIRECTORY, true, -1, -1));

    private TieredPartition partition;

    @BeforeEach
    void uploadThirtyRecords(@TempDir Path directory) throws IOException {
        partition = new TieredPartition(directory, 1, BACKED_UP);
        partition.use(DAY_MS, -1);
        partition.changeLeader();
        partition.write(30);
        partition.awaitIntactBucket();
    }

    @AfterEach
    void close() {
        partition.close();
    }

    /** Writes 30 records that are not uploaded, stops the node, and deletes its segments. */
    private void loseSegments(boolean keepsLast) throws IOException {
        int uploaded = partition.written.size();
        partition.store.fail("put");
        partition.write(30);
        partition.hosts.stop(1);
        partition.store.fail();
        List<Path> segments = segments();
        for (Path segment : segments.subList(0, segments.size() - (keepsLast ? 1 : 0))) {
            Files.delete(segment);
        }
        int lastBase =
                Integer.parseInt(segments.getLast().getFileName().toString().substring(0, 20));
        partition
                .written
                .subList(uploaded, keepsLast ? lastBase : uploaded + 30)
                .clear();
    }

    private List<Path> segments() throws IOException {
        try (Stream<Path> files = Files.walk(partition.hosts.directory(1))) {
            return files.filter(file -> file.getFileName().toString().matches("[0-9]{20}\\.log"))
                    .sorted()
                    .toList();
        }
    }

    private void beginRecovery() throws IOException {
        partition.hosts.configure(
                partition.id, BACKED_UP.with(BACKED_UP.tiering().needingRepair()));
        partition.hosts.recover(1, partition.id);
        partition.hosts.start(1);
    }

    private void awaitRepair() {
        until(() -> assertThat(partition.starts.isRepaired()).isTrue());
        partition.hosts.configure(partition.id, BACKED_UP);
    }

    private void recover() throws IOException {
        beginRecovery();
        awaitRepair();
    }

    private void assertContinuesAt(long offset) throws IOException {
        assertThat(partition.manifest().holes()).isEmpty();
        partition.changeLeader();
        partition.write(1);
        partition.awaitIntactBucket();
        assertThat(partition.readAll()).isEqualTo(partition.written);
        assertThat(partition.written.getLast()).startsWith(offset + "=");
        until(() -> assertThat(partition.status().trouble()).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readersSkipTheOffsetsThatWereNeverUploaded(boolean keepsLast) throws Exception {
        loseSegments(keepsLast);
        recover();
        assertContinuesAt(60);
    }

    @Test
    void theGapFollowsRecordsThatHaveLeftTheDisk() throws Exception {
        partition.hosts.configure(partition.id, CONFIG);
        partition.awaitTiered();
        loseSegments(false);
        recover();
        assertContinuesAt(60);
    }

    @Test
    void anInterruptedRepairIsRepeated() throws Exception {
        loseSegments(false);
        partition.store.fail("put");
        beginRecovery();
        until(() -> assertThat(partition
                        .hosts
                        .host(1)
                        .replica(partition.id)
                        .flatMap(PartitionReplica::remoteStatus)
                        .flatMap(RemoteStatus::trouble)
                        .orElse(""))
                .contains("was recovered", "the bucket is away"));
        partition.hosts.stop(1);
        partition.store.fail();
        partition.hosts.start(1);
        awaitRepair();
        assertContinuesAt(60);
    }

    @Test
    void objectsBeyondAnOutdatedManifestKeepTheirRecords() throws Exception {
        byte[] outdated = partition.store.objects().get(MANIFEST);
        partition.write(20);
        partition.awaitIntactBucket();
        loseSegments(false);
        partition.store.objects().put(MANIFEST, outdated);
        recover();
        assertContinuesAt(80);
    }

    @Test
    void anObjectBeyondAnOutdatedManifestReplacesALaterSegmentBeforeTheLeaderServes() throws Exception {
        byte[] outdated = partition.store.objects().get(MANIFEST);
        partition.write(30);
        partition.awaitIntactBucket();
        partition.hosts.stop(1);
        Files.delete(segments().reversed().get(1));
        partition.store.objects().put(MANIFEST, outdated);
        partition.store.before((call, _) -> {
            if (call.equals("list") && partition.starts.isRepaired()) {
                throw new IOException("no sweep may complete the repair");
            }
        });

        recover();

        assertThat(partition.readAll()).isEqualTo(partition.written);
    }

    @Test
    void aSegmentThatReturnsToAnInterruptedRepairIsSetAside() throws Exception {
        partition.hosts.stop(1);
        Path segment = segments().get(1);
        byte[] records = Files.readAllBytes(segment);
        Files.delete(segment);
        partition.store.segments().forEach(partition.store.objects()::remove);
        partition.store.before((call, _) -> {
            if (call.equals("list") && hasPlaceholder()) {
                throw new IOException("the bucket is away");
            }
        });
        beginRecovery();
        until(() -> assertThat(hasPlaceholder()).isTrue());
        partition.hosts.stop(1);
        partition.store.fail();
        Files.write(segment, records);

        recover();

        assertThat(partition.hosts.host(1).setAside().list())
                .filteredOn(kept -> kept.reason() == SetAsideLog.Reason.OVERWRITTEN)
                .singleElement()
                .satisfies(kept -> assertThat(kept.path().resolve("log").resolve(segment.getFileName()))
                        .hasBinaryContent(records));
    }

    private boolean hasPlaceholder() throws IOException {
        return partition.manifest().segments().stream().anyMatch(RemoteSegment::isPlaceholder);
    }

    @Test
    void missingObjectsAreReportedAndCanReturn() throws Exception {
        loseSegments(false);
        Map<String, byte[]> complete = Map.copyOf(partition.store.objects());
        partition.store.segments().forEach(partition.store.objects()::remove);
        recover();
        assertThat(partition.manifest().holes()).containsExactly(new OffsetRange(0, 30));

        complete.forEach(partition.store.objects()::putIfAbsent);
        partition.awaitIntactBucket();
        assertContinuesAt(60);
    }

    @Test
    void offsetsThatHadLeftTheDiskAreNotSkippedInAnOutdatedBucket() throws Exception {
        Map<String, byte[]> outdated = Map.copyOf(partition.store.objects());
        partition.hosts.configure(partition.id, CONFIG);
        partition.write(30);
        partition.awaitTiered();
        long localStart = partition.leader().offsets().localStartOffset();
        loseSegments(false);
        partition.store.objects().clear();
        partition.store.objects().putAll(outdated);
        recover();

        assertThat(partition.manifest().holes()).containsExactly(new OffsetRange(30, localStart));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void objectsThatReturnToAnOutdatedOrEmptyBucketAreReadAgain(boolean isEmpty) throws Exception {
        Map<String, byte[]> outdated = Map.copyOf(partition.store.objects());
        partition.write(20);
        partition.awaitIntactBucket();
        loseSegments(false);
        Map<String, byte[]> complete = Map.copyOf(partition.store.objects());
        partition.store.objects().keySet().removeIf(key -> key.startsWith(DIRECTORY));
        if (!isEmpty) {
            partition.store.objects().putAll(outdated);
        }
        recover();
        assertThat(partition.readAll()).hasSize(isEmpty ? 0 : 30);

        complete.forEach(partition.store.objects()::putIfAbsent);
        partition.changeLeader();
        until(() -> assertThat(partition.readAll()).isEqualTo(partition.written));
        assertContinuesAt(80);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "2, true", "2, false"})
    void anObjectThatWasMissingWithALaterSegmentIsReadAgain(int segment, boolean keepsManifest) throws Exception {
        partition.hosts.stop(1);
        assertThat(segments()).hasSize(3);
        Files.delete(segments().get(segment));
        Map<String, byte[]> complete = Map.copyOf(partition.store.objects());
        partition.store.segments().forEach(partition.store.objects()::remove);
        if (!keepsManifest) {
            partition.store.objects().remove(MANIFEST);
        }
        recover();
        partition.write(1);
        partition.awaitIntactBucket();
        assertThat(partition.readAll())
                .hasSizeLessThan(30)
                .contains(partition.written.getFirst(), partition.written.getLast());

        complete.forEach(partition.store.objects()::putIfAbsent);
        partition.changeLeader();
        until(() -> assertThat(partition.readAll()).isEqualTo(partition.written));
        assertContinuesAt(31);
    }
}
