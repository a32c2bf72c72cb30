package io.barnabas.log.segment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class FileAdviceTest {

    private static final int HALF = 2 << 20;

    @TempDir
    Path directory;

    @Test
    void theFirstBytesLeaveThePageCacheAndStayInTheFile() throws IOException {
        assumeTrue(
                Set.of("ext4", "xfs", "btrfs", "overlay")
                        .contains(Files.getFileStore(directory).type()),
                "a file system with a page cache");
        byte[] bytes = new byte[2 * HALF];
        new SplittableRandom(1).nextBytes(bytes);
        Path file = Files.write(directory.resolve("segment"), bytes);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(false);
        }

        SegmentFiles.direct(1, false).evict(file, HALF);
        assertThat(isCached(file, 0)).isTrue();

        SegmentFiles.direct(1, true).evict(file, HALF);
        assertThat(isCached(file, 0)).isFalse();
        assertThat(isCached(file, HALF)).isTrue();
        assertThat(file).hasBinaryContent(bytes);
    }

    @Test
    void aFileThatWasDeletedMeanwhileIsNotCreated() {
        FileAdvice.dontNeed(directory.resolve("gone"), HALF);

        assertThat(directory).isEmptyDirectory();
    }

    private static boolean isCached(Path file, long position) throws IOException {
        try (FileChannel channel = FileChannel.open(file);
                Arena arena = Arena.ofConfined()) {
            return channel.map(FileChannel.MapMode.READ_ONLY, position, HALF, arena)
                    .isLoaded();
        }
    }
}
