package io.barnabas.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.barnabas.log.index.IndexConfig;
import io.barnabas.log.rules.SpaceLimits;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.log.segment.ForwardingFiles;
import io.barnabas.log.segment.Inodes;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.VolumeSize;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumesTest {

    private static final long MB = 1 << 20;

    @TempDir
    Path root;

    /** A volume with many free bytes. */
    private static final class Scarce extends ForwardingFiles {
        Inodes inodes = Inodes.UNKNOWN;
        boolean isOverQuota;

        Scarce() {
            super(SegmentFiles.direct());
        }

        @Override
        public VolumeSize volume(Path directory) {
            return new VolumeSize(directory, 128 * MB, 100 * MB);
        }

        @Override
        public Inodes inodes(Path directory) {
            return inodes;
        }

        @Override
        public FileChannel open(Path file) throws IOException {
            if (isOverQuota) {
                throw new FileSystemException(file.toString(), null, "Disk quota exceeded");
            }
            return super.open(file);
        }
    }

    private LogDirectories open(SegmentFiles files, String... names) throws IOException {
        return LogDirectories.open(
                Stream.of(names)
                        .map(name -> new LogDirectoryConfig(name, root.resolve(name), Optional.empty()))
                        .toList(),
                root.resolve("places"),
                IndexConfig.DEFAULT,
                files,
                (directory, reason, remaining) -> {});
    }

    private static SpaceStage measure(LogDirectories directories) {
        new Volumes(directories, some -> Map.of()).measure(SpaceLimits.AUTOMATIC);
        return directories.online().getFirst().space().stage();
    }

    @ParameterizedTest
    @CsvSource({"5000, AMPLE", "1999, LOW", "999, FULL", "1, EXHAUSTED"})
    void inodesHaveTheStagesOfBytes(long free, SpaceStage stage) throws IOException {
        Scarce files = new Scarce();
        try (LogDirectories directories = open(files, "a")) {
            files.inodes = new Inodes(100_000, free);
            assertThat(measure(directories)).isEqualTo(stage);
            assertThat(directories.online().getFirst().status().lacksFiles()).isEqualTo(stage != SpaceStage.AMPLE);
        }
    }

    @ParameterizedTest
    @CsvSource({"5000, 1000", "1003, 0", "1, 0"})
    void newReplicasHaveRoomOnlyBeyondTheReserveOfInodes(long free, long replicas) throws IOException {
        Scarce files = new Scarce();
        try (LogDirectories directories = open(files, "a")) {
            files.inodes = new Inodes(100_000, free);
            measure(directories);
            assertThat(directories.online().getFirst().space().roomForReplicas())
                    .isEqualTo(replicas);
        }
    }

    @Test
    void filesThatAreYetToBeCreatedCountAtOnceAndAfterAMeasurement() throws IOException {
        Scarce files = new Scarce();
        try (LogDirectories directories = open(files, "a")) {
            files.inodes = new Inodes(100_000, 5_000);
            measure(directories);
            LogDirectory home = directories.online().getFirst();
            List<UUID> replicas =
                    LongStream.range(0, 1_001).mapToObj(id -> new UUID(0, id)).toList();

            replicas.forEach(home::reserveFilesOf);
            assertThat(home.space().stage()).isEqualTo(SpaceStage.FULL);
            assertThat(measure(directories)).isEqualTo(SpaceStage.FULL);

            replicas.forEach(home::releaseFilesOf);
            assertThat(measure(directories)).isEqualTo(SpaceStage.AMPLE);
        }
    }

    @Test
    void aVolumeThatReportsNoFreeInodeIsFullOnlyIfNoFileCanBeCreated() throws IOException {
        Scarce files = new Scarce();
        try (LogDirectories directories = open(files, "a")) {
            files.inodes = new Inodes(100_000, 0);
            assertThat(measure(directories)).isEqualTo(SpaceStage.AMPLE);
            files.isOverQuota = true;
            assertThat(measure(directories)).isEqualTo(SpaceStage.EXHAUSTED);
        }
    }

    @Test
    void afterAFailedWriteAVolumeIsFullUntilAFileCanBeWritten() throws IOException {
        Scarce files = new Scarce();
        try (LogDirectories directories = open(files, "a")) {
            files.isOverQuota = true;
            directories.online().getFirst().room().writeFailed();
            assertThat(measure(directories)).isEqualTo(SpaceStage.EXHAUSTED);
            assertThat(measure(directories)).isEqualTo(SpaceStage.EXHAUSTED);
            files.isOverQuota = false;
            assertThat(measure(directories)).isEqualTo(SpaceStage.AMPLE);
        }
    }

    @Test
    void directoriesOnOneVolumeShareItsSpaceAndFillItWithoutAnotherMeasurement() throws IOException {
        SegmentFiles oneVolume = new ForwardingFiles(SegmentFiles.direct()) {
            @Override
            public VolumeSize volume(Path directory) {
                return new VolumeSize(root, 128 * MB, 100 * MB);
            }
        };
        try (LogDirectories directories = open(oneVolume, "a", "b")) {
            new Volumes(directories, some -> Map.of()).measure(SpaceLimits.AUTOMATIC);
            VolumeSpace first = directories.online().getFirst().space();
            VolumeSpace second = directories.online().getLast().space();
            assertThat(root.resolve("a/.reserve")).hasSize(2 * MB);

            first.take(80 * MB);
            assertThat(second.roomBytes()).isEqualTo(4 * MB);
            second.takeBefore(SpaceStage.FULL, 5 * MB);
            assertThat(first.stage()).isEqualTo(SpaceStage.FULL);
            assertThatIOException().isThrownBy(() -> first.takeBefore(SpaceStage.FULL, 1));
        }
    }
}
