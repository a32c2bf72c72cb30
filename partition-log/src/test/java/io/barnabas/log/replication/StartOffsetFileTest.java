package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.segment.PowerLossFiles;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartOffsetFileTest {

    @TempDir
    Path directory;

    @Test
    void aLogWithoutTheFileBeginsAtZero() throws IOException {
        assertThat(read().offset()).isZero();
    }

    @Test
    void theHighestOffsetIsReadBack() throws IOException {
        StartOffsetFile file = read();
        for (long offset : new long[] {5, 900, 3, 1L << 40}) {
            file.raiseTo(offset);
            assertThat(read().offset()).isEqualTo(file.offset());
        }
        assertThat(file.offset()).isEqualTo(1L << 40);
    }

    @Test
    void atTornOrDamagedSlotTheOlderOneCounts() throws IOException {
        StartOffsetFile file = read();
        file.raiseTo(5);
        file.raiseTo(9);
        Path path = directory.resolve("start-offset");
        byte[] whole = Files.readAllBytes(path);
        for (int at = 16; at < 32; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            Files.write(path, damaged);
            assertThat(read().offset()).isEqualTo(5);
        }
        Files.write(path, java.util.Arrays.copyOf(whole, 20));
        assertThat(read().offset()).isEqualTo(5);
    }

    @Test
    void aFileWithoutAWholeSlotIsAnError() throws IOException {
        Files.write(directory.resolve("start-offset"), new byte[32]);
        assertThatThrownBy(this::read).isInstanceOf(IOException.class).hasMessageContaining("damaged");
    }

    @Test
    void dataFoundAfterAKillSurvivesAPowerLoss() throws IOException {
        Path log = Path.of("/disk/log");
        for (int seed = 0; seed < 100; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            PowerLossFiles disk = new PowerLossFiles(random.split());
            disk.createDirectory(log);
            StartOffsetFile file = StartOffsetFile.read(disk, log);
            disk.cutPowerAtStep(seed % 10);
            try {
                file.raiseTo(9);
                file.raiseTo(22);
            } catch (PowerLossFiles.PowerLost killed) {
                // The page cache keeps what was written.
            }
            disk.cutPower();
            PowerLossFiles afterKill = disk.afterProcessCrash();
            StartOffsetFile found = StartOffsetFile.read(afterKill, log);

            found.recover(0);

            afterKill.cutPower();
            assertThat(StartOffsetFile.read(afterKill.afterPowerLoss(random), log)
                            .offset())
                    .as("seed %s", seed)
                    .isEqualTo(found.offset());
        }
    }

    private StartOffsetFile read() throws IOException {
        return StartOffsetFile.read(SegmentFiles.direct(), directory);
    }
}
