package io.barnabas.cli.local;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.ProgressWait;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A node that was started on this machine, as a process of its own.
 *
 * @param id its {@code node.id}
 * @param address where it listens to clients
 * @param usesTls tells whether that address expects TLS
 * @param awaitsUpgrade tells whether a node that answers there serves nothing until the feature level is raised
 * @param log its log file
 * @param handle the node itself, not a shell around it
 */
public record NodeProcess(
        int id,
        InetSocketAddress address,
        BooleanSupplier usesTls,
        BooleanSupplier awaitsUpgrade,
        Path log,
        ProcessHandle handle) {

    private static final Duration DEATH = Duration.ofSeconds(10);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
    private static final long POLL_MS = 10;

    /** Starts a node without TLS, with a command that becomes the node itself. */
    public static NodeProcess start(int id, InetSocketAddress address, Path log, List<String> line) {
        return new NodeProcess(
                id,
                address,
                () -> false,
                () -> false,
                log,
                launch(line, Map.of(), log).toHandle());
    }

    /** Starts a process that reads nothing and prints to the end of a log file, with more environment variables. */
    public static Process launch(List<String> line, Map<String, String> environment, Path log) {
        ProcessBuilder builder = new ProcessBuilder(line)
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new CommandFailedException("cannot start " + line.getFirst() + ": " + Failures.line(e), e);
        }
    }

    public boolean isRunning() {
        return handle.isAlive();
    }

    /**
     * Waits briefly until the launcher script has become the JVM. While a process changes its program it has no command line,
     * and {@link LocalNode#process} would take the node for stopped.
     */
    public void awaitJava() {
        new ProgressWait(DEATH, _ -> {})
                .await(
                        () -> !isRunning()
                                || handle.info()
                                        .command()
                                        .filter(program -> program.endsWith("java"))
                                        .isPresent(),
                        () -> "the JVM");
    }

    /** Whether it answers clients, which a node does once it is registered, has its replicas and has finished any recovery. */
    public boolean serves() {
        return ClientPortProbe.answers(address, usesTls, ANSWER_TIMEOUT) && !awaitsUpgrade.getAsBoolean();
    }

    /** Kills it as {@code kill -9} does; it is gone on return. */
    public void kill() {
        handle.destroyForcibly();
        await(DEATH);
    }

    /** Asks it to stop, as at a restart, and returns at once. */
    public void terminate() {
        handle.destroy();
    }

    /** Waits for the end of a node that was asked to stop; returns false when it had to be killed after that time. */
    public boolean awaitEnd(Duration timeout) {
        boolean graceful = await(timeout);
        if (!graceful) {
            kill();
        }
        return graceful;
    }

    /**
     * Waits for the process to end. Polls instead of using {@code onExit}, whose future is completed by the common pool,
     * which on two processors is one thread that the caller may well be keeping busy.
     */
    private boolean await(Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (handle.isAlive()) {
                if (System.nanoTime() > deadline) {
                    return false;
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
