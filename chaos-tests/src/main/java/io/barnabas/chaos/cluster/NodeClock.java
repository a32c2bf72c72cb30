package io.barnabas.chaos.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The system clock of one node's process, which libfaketime shifts. The machine's clock and the monotonic clock are not changed. */
public final class NodeClock {

    private final Path file;

    /** @param directory the parent of the nodes' directories */
    public NodeClock(Path directory, int node) {
        this.file = directory.resolve("clock-" + node).toAbsolutePath();
    }

    /** Returns the path of libfaketime, if it is installed. */
    public static Optional<Path> library() {
        return Stream.of("lib/x86_64-linux-gnu", "lib/aarch64-linux-gnu", "lib64", "lib", "local/lib")
                .map(directory -> Path.of("/usr", directory, "faketime/libfaketimeMT.so.1"))
                .filter(Files::exists)
                .findFirst();
    }

    /** Resets the clock, and returns the environment of a process that uses it. */
    public Map<String, String> environment() {
        shift(Duration.ZERO);
        return Map.of(
                "LD_PRELOAD", library().orElseThrow().toString(),
                "FAKETIME_TIMESTAMP_FILE", file.toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "NO_FAKE_STAT", "1",
                "DONT_FAKE_MONOTONIC", "1",
                // With this workaround on, timed waits in a JVM return early.
                "FAKETIME_FORCE_MONOTONIC_FIX", "0");
    }

    /** Sets the difference to the machine's clock. A running process follows within two seconds. */
    public void shift(Duration ahead) {
        try {
            Path draft = Files.writeString(
                    Path.of(file + ".new"), (ahead.isNegative() ? "" : "+") + ahead.toSeconds() + "\n");
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
