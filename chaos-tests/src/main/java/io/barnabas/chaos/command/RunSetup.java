package io.barnabas.chaos.command;

import io.barnabas.cli.conditions.HostRights;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The seed, the directory and the privileges of a run. */
final class RunSetup {

    private static final int SEEDS = 1_000_000;

    private RunSetup() {}

    /** Returns the unpacked distribution. */
    static Path home() {
        return Path.of(System.getProperty("barnabas.home", ""));
    }

    /** Returns the given seed, or a new one. */
    static long seed(@Nullable Long given) {
        return given == null ? new SplittableRandom().nextInt(SEEDS) : given;
    }

    /** Returns the given directory, or one below {@code chaos-runs} that does not exist yet. */
    static Path directory(@Nullable Path given, String name) {
        if (given != null) {
            return given.toAbsolutePath();
        }
        Path wanted = Path.of("chaos-runs", name).toAbsolutePath();
        Path free = wanted;
        for (int i = 2; Files.exists(free); i++) {
            free = wanted.resolveSibling(wanted.getFileName() + "-" + i);
        }
        return free;
    }

    /** Returns whether this process cannot create network namespaces, but one that {@link #callAsRoot} starts can. */
    static boolean needsUserNamespace() {
        return !HostRights.isRoot() && HostRights.mayBecomeRoot();
    }

    /** Runs the same command as root of new namespaces, which end with it. */
    static int callAsRoot(CommandSpec spec) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>();
        words.add(home().resolve("bin").resolve("barnabas").toString());
        words.addAll(spec.root().commandLine().getParseResult().originalArgs());
        ProcessBuilder builder = new ProcessBuilder(HostRights.asRoot(words)).inheritIO();
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        // The child ends its nodes on SIGTERM, but does not receive a signal that is sent only to this process.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(process)));
        return process.waitFor();
    }

    private static void end(Process process) {
        process.destroy();
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
