package io.barnabas.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.index.IndexConfig;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.proto.DurableLog;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.SegmentLogConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas that are created without files; no replica runs. */
class DeferredFilesTest {

    private static final PartitionProperties NAME = new PartitionProperties("orders", 3);
    private static final LogDirectories.FirstState FIRST = new LogDirectories.FirstState(new byte[1], new byte[0]);
    private static final SegmentLogConfig CONFIG =
            new SegmentLogConfig(2_000, 3_600_000, 300, DecompressionBudget.alone());

    @TempDir
    Path home;

    private final UUID partition = UUID.randomUUID();
    private final List<Path> synced = new ArrayList<>();

    private final SegmentFiles files = new ForwardingFiles(SegmentFiles.direct()) {
        @Override
        public void syncDirectory(Path directory) {
            synced.add(directory);
        }
    };

    private LogDirectories open(String... away) throws IOException {
        List<LogDirectoryConfig> configs = Stream.of("a", "b")
                .map(id -> new LogDirectoryConfig(
                        id, home.resolve(id), List.of(away).contains(id) ? Optional.of("away") : Optional.empty()))
                .toList();
        return LogDirectories.open(
                configs, home.resolve("replica-places"), IndexConfig.DEFAULT, files, (path, reason, left) -> {});
    }

    private void register(LogDirectories directories, UUID id, String where) throws IOException {
        directories.prefer(id, directories.at(home.resolve(where)).orElseThrow());
        directories.creation().register(id, NAME, 1, FIRST, Runnable::run).join();
    }

    private static SegmentLog write(LogDirectories directories, UUID id) throws IOException {
        LogDirectories.Home replica = directories.home(id);
        SegmentLog log = SegmentLog.open(replica.files(), replica.root().resolve("log"), CONFIG, IndexSink.NONE, 0);
        log.skipTo(log.logEndOffset() + 1, 0, 0);
        return log;
    }

    private Path root(String where, UUID id) {
        return home.resolve(where).resolve("partitions").resolve(id.toString());
    }

    @Test
    void theFirstWriteSyncsNothingAndTheFirstFlushAllNames() throws Exception {
        UUID other = UUID.randomUUID();
        try (LogDirectories directories = open()) {
            register(directories, partition, "a");
            register(directories, other, "a");
            try (SegmentLog first = write(directories, partition);
                    SegmentLog second = write(directories, other)) {
                assertThat(synced).isEmpty();
                first.flush();
                second.flush();
                first.flush();
            }
            assertThat(synced)
                    .containsExactly(
                            root("a", partition).resolve("log"),
                            root("a", partition),
                            home.resolve("a/partitions"),
                            root("a", other).resolve("log"),
                            root("a", other));
        }
        synced.clear();
        // A killed process may have left the names in the cache only, and the recovery point does not say otherwise.
        try (LogDirectories directories = open();
                SegmentLog again = write(directories, partition)) {
            assertThat(again.flush()).isEqualTo(2);
            assertThat(synced).contains(root("a", partition), home.resolve("a/partitions"));
        }
    }

    @Test
    void thousandsAreSpreadEvenlyAndRemembered() throws Exception {
        List<UUID> ids = Stream.generate(UUID::randomUUID).limit(2_000).toList();
        try (LogDirectories directories = open()) {
            List<CompletableFuture<Void>> all = new ArrayList<>();
            for (UUID id : ids) {
                all.add(directories.creation().register(id, NAME, 1, FIRST, Runnable::run));
            }
            all.forEach(CompletableFuture::join);
        }
        try (LogDirectories directories = open()) {
            assertThat(directories.present()).hasSameSizeAs(ids);
            assertThat(directories.replicasOf(directories.at(home.resolve("a")).orElseThrow()))
                    .hasSizeBetween(800, 1_200);
        }
    }

    @Test
    void theFilesOfAnEarlierReplicaOnAnotherDiskAreNotAdopted() throws Exception {
        try (LogDirectories directories = open()) {
            register(directories, partition, "a");
            write(directories, partition).close();
        }
        try (LogDirectories directories = open("a")) {
            directories.disposal().forget(partition);
            register(directories, partition, "b");
        }
        try (LogDirectories directories = open()) {
            assertThat(directories.home(partition).root()).isEqualTo(root("b", partition));
            assertThat(root("a", partition)).doesNotExist();
            write(directories, partition).close();
            byte[] written = DurableLog.newBuilder().setEndOffset(1).build().toByteArray();
            directories.storeRecoveryPoint(partition, written).join();
            Utils.delete(root("b", partition).toFile());
            assertThatThrownBy(() -> directories.home(partition)).hasMessageContaining("its files are missing");
        }
        // The first disk still has the state of a replica that was never written.
        try (LogDirectories directories = open()) {
            assertThat(directories.lost().get(partition)).contains("its files are missing");
        }
    }

    @Test
    void aMoveThatStopsBeforeTheCopyHasItsNameIsFinished() throws Exception {
        Path copy = PlaceScan.beside(root("b", partition), PlaceScan.COPY);
        try (LogDirectories directories = open()) {
            register(directories, partition, "a");
            write(directories, partition).close();
            new ReplicaCopy(root("a", partition), copy, files, () -> VolumeSpace.UNKNOWN).copyRest();
            directories.moved(partition, directories.at(home.resolve("b")).orElseThrow());
        }
        Files.move(root("b", partition), copy);
        open().close();
        assertThat(root("b", partition).resolve("log/00000000000000000000.log")).isNotEmptyFile();
    }
}
