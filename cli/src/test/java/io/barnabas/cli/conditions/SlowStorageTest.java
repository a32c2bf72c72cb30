package io.barnabas.cli.conditions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.cli.conditions.rules.Conditions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowStorageTest {

    private static final int DELAY_MS = 150;

    @TempDir
    private Path directory;

    @Test
    void delaysRealFsyncsAndTheBucket() throws IOException {
        assumeTrue(Files.exists(Path.of("/proc/self")) && HostCommand.attempt("cc", "--version"));
        Path bucket = Files.createDirectory(directory.resolve("bucket"));
        Map<String, String> environment = SlowStorage.build(
                        new Conditions(0, 0, DELAY_MS, DELAY_MS), directory, Optional.of(bucket))
                .addTo(Map.of());

        assertThat(millis(environment, "sync", Files.createFile(directory.resolve("log"))))
                .isGreaterThanOrEqualTo(DELAY_MS);
        assertThat(millis(environment, "cat", Files.createFile(bucket.resolve("object"))))
                .isGreaterThanOrEqualTo(DELAY_MS);
        // Only the kernel knows that this file cannot be synced.
        assertThatThrownBy(() -> millis(environment, "sync", Path.of("/dev/null")))
                .isInstanceOf(HostCommandException.class);
    }

    @Test
    void aRunningProcessGetsANewDelayAndItsFsyncsAreCounted() throws IOException {
        assumeTrue(Files.exists(Path.of("/proc/self")) && HostCommand.attempt("cc", "--version"));
        SlowStorage storage = SlowStorage.build(directory, Optional.empty());
        List<String> line = HostCommand.with(storage.addTo(Map.of()), Path.of("dd"));
        line.addAll(List.of("of=" + directory.resolve("log"), "conv=fsync"));
        Process process = new ProcessBuilder(line).start();
        await().until(() -> Files.exists(directory.resolve("log")));

        storage.impose(new Conditions(0, 0, DELAY_MS, 0));
        long begun = System.nanoTime();
        process.getOutputStream().close();

        assertThat(process.onExit()).succeedsWithin(Duration.ofMinutes(1));
        assertThat(Duration.ofNanos(System.nanoTime() - begun).toMillis()).isGreaterThanOrEqualTo(DELAY_MS);
        assertThat(storage.fsyncs()).isEqualTo(1);
    }

    @Test
    void refusesALatencyWithoutABucket() {
        assertThatThrownBy(() -> SlowStorage.build(new Conditions(0, 0, 0, 1), directory, Optional.empty()))
                .hasMessageContaining("only a bucket in a directory");
    }

    private static long millis(Map<String, String> environment, String program, Path file) {
        List<String> line = HostCommand.with(environment, Path.of(program));
        line.add(file.toString());
        long begun = System.nanoTime();
        HostCommand.run(line, Duration.ofMinutes(1));
        return Duration.ofNanos(System.nanoTime() - begun).toMillis();
    }
}
