package io.barnabas.cli.conditions;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs a command on the host and waits for it, such as {@code ip}, {@code tc} or the distribution's launcher. */
public final class HostCommand {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private HostCommand() {}

    /**
     * Runs a command and returns its output.
     *
     * @throws HostCommandException when it fails, cannot be run, or times out
     */
    public static String run(List<String> words, Duration timeout) {
        try {
            ProcessBuilder builder = new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
            builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
            long begunNs = System.nanoTime();
            Process process = builder.start();
            Thread watch = Thread.ofVirtual().start(() -> endAfterTimeout(process, timeout));
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            int exit = process.waitFor();
            watch.interrupt();
            if (exit != 0) {
                String failure = System.nanoTime() - begunNs >= timeout.toNanos()
                        ? " did not end within " + timeout.toSeconds() + " s"
                        : " failed with " + exit;
                throw new HostCommandException(String.join(" ", words) + failure + ": " + said);
            }
            return said;
        } catch (IOException e) {
            throw new HostCommandException(words.getFirst() + " cannot be run: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new HostCommandException(String.join(" ", words) + " was interrupted", e);
        }
    }

    /** Returns the command line that runs a program with additional environment variables, in the same process. */
    public static List<String> with(Map<String, String> environment, Path program) {
        List<String> words = new ArrayList<>();
        if (!environment.isEmpty()) {
            words.add("env");
            environment.forEach((name, value) -> words.add(name + "=" + value));
        }
        words.add(program.toString());
        return words;
    }

    public static String run(String... words) {
        return run(List.of(words), TIMEOUT);
    }

    /** Runs a command and returns whether it succeeded. For steps that may have been done already. */
    public static boolean attempt(String... words) {
        try {
            run(words);
            return true;
        } catch (HostCommandException e) {
            return false;
        }
    }

    private static void endAfterTimeout(Process process, Duration timeout) {
        try {
            if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
