package io.barnabas.chaos.manual.site;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** A script that runs, or has run, on a machine. Its output has both streams. */
public final class Job {

    private final String description;
    private final Process process;
    private final Path output;

    Job(String description, Process process, Path output) {
        this.description = description;
        this.process = process;
        this.output = output;
    }

    public String output() {
        try {
            return new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean isRunning() {
        return process.isAlive();
    }

    /** Waits for the end of the script, and returns its exit code. */
    public int exitCode() {
        try {
            if (!process.waitFor(Site.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new AssertionError("no end within " + Site.TIMEOUT + " of " + this);
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted during " + this, e);
        }
    }

    /** Sends SIGTERM to the script's processes, and waits until they have ended. */
    public void stop() {
        end(false);
    }

    /** Sends SIGKILL to the script's processes, and waits until they have ended. */
    public void kill() {
        end(true);
    }

    private void end(boolean isForced) {
        Set<ProcessHandle> signalled = new HashSet<>();
        // A script that has only just been started has no processes yet.
        Site.await().until(() -> {
            for (ProcessHandle one :
                    process.descendants().filter(signalled::add).toList()) {
                if (isForced) {
                    one.destroyForcibly();
                } else {
                    one.destroy();
                }
            }
            return !process.isAlive() && signalled.stream().noneMatch(ProcessHandle::isAlive);
        });
    }

    @Override
    public String toString() {
        return description + "\n" + output();
    }
}
