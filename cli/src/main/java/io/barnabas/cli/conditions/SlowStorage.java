package io.barnabas.cli.conditions;

import io.barnabas.cli.conditions.rules.Conditions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Slows a process's fsyncs and its bucket down, with a preloaded library. Needs Linux and a C compiler. */
public final class SlowStorage {

    private static final String SOURCE = "slow-storage.c";
    private static final String PRELOAD = "LD_PRELOAD";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Map<String, String> variables;

    private SlowStorage(Map<String, String> variables) {
        this.variables = variables;
    }

    /**
     * Builds the library in a directory, if the conditions need it.
     *
     * @param bucket the directory that serves as the bucket
     * @throws HostCommandException when the host cannot give the conditions
     */
    public static SlowStorage build(Conditions conditions, Path directory, Optional<Path> bucket) {
        if (conditions.fsyncMs() == 0 && conditions.bucketMs() == 0) {
            return new SlowStorage(Map.of());
        }
        if (conditions.bucketMs() > 0 && bucket.isEmpty()) {
            throw new HostCommandException("only a bucket in a directory (storage.url=file://...) can be slowed down");
        }
        Path library = directory.resolve("slow-storage.so").toAbsolutePath();
        Map<String, String> variables = new TreeMap<>(Map.of(PRELOAD, library.toString()));
        bucket.ifPresent(
                present -> variables.put("SLOW_BUCKET", present.toAbsolutePath().normalize() + "/"));
        try {
            compile(conditions, library);
            // The loader only warns of a library that it cannot load, for example from a file system with noexec.
            String warning = HostCommand.run(HostCommand.with(variables, Path.of("true")), TIMEOUT);
            if (!warning.isEmpty()) {
                throw new HostCommandException(warning);
            }
        } catch (IOException | HostCommandException e) {
            throw new HostCommandException(
                    "slow fsyncs and a slow bucket need Linux and a C compiler (cc): " + e.getMessage(), e);
        }
        return new SlowStorage(variables);
    }

    private static void compile(Conditions conditions, Path library) throws IOException {
        Path source = library.resolveSibling(SOURCE);
        Files.createDirectories(source.getParent());
        try (InputStream text = Objects.requireNonNull(SlowStorage.class.getResourceAsStream(SOURCE))) {
            Files.copy(text, source, StandardCopyOption.REPLACE_EXISTING);
        }
        HostCommand.run(
                List.of(
                        "cc",
                        "-shared",
                        "-fPIC",
                        "-DFSYNC_MS=" + conditions.fsyncMs(),
                        "-DBUCKET_MS=" + conditions.bucketMs(),
                        "-o",
                        library.toString(),
                        source.toString()),
                TIMEOUT);
    }

    /** Returns a process's environment variables with those that slow it down. Other preloaded libraries stay. */
    public Map<String, String> addTo(Map<String, String> environment) {
        Map<String, String> all = new TreeMap<>(environment);
        variables.forEach((name, value) -> all.merge(name, value, (other, ours) -> ours + ":" + other));
        return all;
    }
}
