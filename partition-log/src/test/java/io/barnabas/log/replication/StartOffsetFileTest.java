package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.log.segment.DiskFaults;
import io.barnabas.log.segment.PowerLossFiles;
import io.barnabas.log.segment.SegmentFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartOffsetFileTest {

    @TempDir
    Path directory;

    @Test
    void aLogWithoutTheFileBeginsAtZero() throws IOException {
        assertThat(read().offset()).isZero();
    }

    /** The event loops of all disks read it. */
    @Test
    void theOffsetCanBeReadWhileAWriteHangs() throws Exception {
        DiskFaults disk = new DiskFaults();
        StartOffsetFile file = StartOffsetFile.read(disk, directory);
        file.raiseTo(5);
        disk.holdSyncs();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            Future<?> write = threads.submit(() -> {
                file.moveTo(9);
                return null;
            });
            try {
                await().until(() -> disk.heldSyncs() > 0);
                assertThat(threads.submit(file::offset).get(10, TimeUnit.SECONDS))
                        .isEqualTo(5);
            } finally {
                disk.releaseSyncs();
            }
            write.get();
        }
        assertThat(file.offset()).isEqualTo(9);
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
