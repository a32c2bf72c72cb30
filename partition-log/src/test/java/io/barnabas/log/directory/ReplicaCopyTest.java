package io.barnabas.log.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.compact.IoThrottle;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.AbortedTransactions;
import io.barnabas.log.segment.FilePrefix;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.SegmentLogConfig;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaCopyTest {

    @TempDir
    Path home;

    @Test
    void aCopyOfAChangingLogEndsEqualToIt() throws Exception {
        Seeds.run("replica copies", 10, this::copyWhileChanging);
    }

    @Test
    void filesThatWereDeletedFromTheCopyAreCopiedAgain() throws IOException {
        Path from = Files.createDirectories(home.resolve("from/log"));
        Path to = home.resolve("to");
        Path closed = Files.writeString(from.resolve("00000000000000000000.log"), "closed");
        Path growing = Files.writeString(from.resolve("00000000000000000001.log"), "growing");
        ReplicaCopy copy = new ReplicaCopy(from.getParent(), to, SegmentFiles.direct(), () -> VolumeSpace.UNKNOWN);
        copy.copyClosed(List.of(new FilePrefix(growing, 4, () -> true)), IoThrottle.NONE);

        Utils.delete(to.toFile());
        copy.copyRest();

        assertThat(to.resolve("log").resolve(growing.getFileName())).hasContent("growing");
        assertThat(to.resolve("log").resolve(closed.getFileName())).hasContent("closed");
    }

    private void copyWhileChanging(SplittableRandom random) throws IOException {
        Path root = Files.createTempDirectory(home, "move");
        Path from = Files.createDirectories(root.resolve("from/log"));
        ReplicaCopy copy =
                new ReplicaCopy(from.getParent(), root.resolve("to"), SegmentFiles.direct(), () -> VolumeSpace.UNKNOWN);
        try (SegmentLog log = SegmentLog.open(
                        from, SegmentLogConfig.of(LogConfig.DEFAULT, DecompressionBudget.alone()), IndexSink.NONE, 0);
                AbortedTransactions aborted = AbortedTransactions.open(SegmentFiles.direct(), from)) {
            for (int step = 0; step < 30; step++) {
                long end = log.logEndOffset();
                switch (random.nextInt(12)) {
                    case 0 -> {
                        log.truncateTo(end / 2);
                        aborted.truncateTo(end / 2);
                    }
                    case 1 -> {
                        log.restartAt(0);
                        aborted.truncateTo(0);
                    }
                    case 2 -> aborted.keepOnly(_ -> random.nextBoolean());
                    case 3, 4, 5 -> copy.copyClosed(List.of(log.newestPrefix(), aborted.prefix()), IoThrottle.NONE);
                    default -> {
                        aborted.add(new AbortedTransaction(step, end, end + 1), end + 2);
                        log.skipTo(end + 2, step, 0);
                    }
                }
            }
        }
        copy.copyRest();

        for (Path file : SegmentFiles.direct().list(from)) {
            assertThat(root.resolve("to/log").resolve(file.getFileName())).hasSameBinaryContentAs(file);
        }
    }
}
