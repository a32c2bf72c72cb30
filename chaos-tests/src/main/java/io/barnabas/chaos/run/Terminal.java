package io.barnabas.chaos.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.cli.Barnabas;
import io.barnabas.cli.local.NodeProcess;
import io.barnabas.cli.shared.ClientSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the commands of the distribution as an operator does, and keeps their output in files. For any thread. */
public final class Terminal {

    /** The time after which the operator interrupts a command. */
    public enum Wait {
        /** Until shortly after the first output, when most commands have begun their work. */
        BRIEF(20),
        USUAL(20),
        LONG(90),
        /** Longer than {@code quorum recover} waits for partitions that make no progress. */
        RECOVERY(160),
        /** The command is not interrupted, so it runs in this process, which saves the start of a JVM. */
        NEVER(0);

        private final int seconds;

        Wait(int seconds) {
            this.seconds = seconds;
        }

        /** Returns one wait for each run of a command. */
        public List<Wait> in(PlanStep.Manner manner) {
            return switch (manner) {
                case ONCE, BACKGROUND -> List.of(this);
                case INTERRUPTED -> List.of(BRIEF);
                case REPEATED -> List.of(BRIEF, this);
            };
        }
    }

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int USAGE_ERROR = 2;
    private static final Duration POLL = Duration.ofMillis(50);

    /** The exit code of a command that the operator has interrupted. */
    public static final int INTERRUPTED = -1;

    private final ChaosCluster cluster;
    private final Path directory;
    private final Commentary commentary;
    private final AtomicInteger count = new AtomicInteger();
    private final Set<String> unfinished = new ConcurrentSkipListSet<>();

    public record Result(String command, int exit, String output) {
        /** Returns this result, or throws {@link IllegalStateException} if the command has failed. */
        public Result succeeded() {
            if (exit != 0) {
                throw new IllegalStateException("'barnabas " + command + "' failed: " + output.strip());
            }
            return this;
        }

        /** Returns the JSON object in the output, or throws {@link IllegalStateException}. */
        public JsonNode requiredJson() {
            JsonNode json = json();
            if (!json.isObject()) {
                throw new IllegalStateException("'barnabas " + command + "' printed no JSON: " + output.strip());
            }
            return json;
        }

        /** Returns the JSON object in the output, or a missing node. */
        public JsonNode json() {
            try {
                return JSON.readTree(output.substring(Math.max(0, output.indexOf('{'))));
            } catch (IOException e) {
                return JSON.missingNode();
            }
        }
    }

    /** @param directory gets a file in {@code commands} for each process, and {@code commands.log} for all other commands */
    Terminal(ChaosCluster cluster, Path directory, Commentary commentary) {
        this.cluster = cluster;
        this.directory = directory;
        this.commentary = commentary;
    }

    /** Runs a command against the cluster. Its words are separated by spaces. */
    public Result run(String command, Wait wait) throws InterruptedException {
        return wait == Wait.NEVER
                ? runInThisProcess(command)
                : run(command, cluster.commandLine(connected(command, cluster.bootstrap())), wait);
    }

    /** Runs a command with the address of one node. */
    public Result runAt(int node, String command, Wait wait) throws InterruptedException {
        return run(command, cluster.commandLine(connected(command, cluster.address(node))), wait);
    }

    /** As {@link #runAt}, on that node's machine. */
    public Result runInside(int node, String command, Wait wait) throws InterruptedException {
        return run(command, cluster.commandLineOn(node, connected(command, cluster.address(node))), wait);
    }

    /** Runs a command in a manner, and returns whether its last run exited with 0. */
    public boolean succeeds(String command, PlanStep.Manner manner) throws InterruptedException {
        boolean hasSucceeded = false;
        for (Wait wait : Wait.USUAL.in(manner)) {
            hasSucceeded = run(command, wait).exit() == 0;
        }
        return hasSucceeded;
    }

    /** Whether the release has a command, which an earlier one may lack. */
    public boolean offers(String word) throws InterruptedException {
        Result help = run("--help", cluster.commandLine(List.of("--help")), Wait.LONG);
        return List.of(help.output().split("[,\\s]+", -1)).contains(word);
    }

    /** Returns the commands with these first words whose last run did not exit with 0. */
    public List<String> unfinished(String words) {
        return unfinished.stream()
                .filter(command -> command.startsWith(words + " "))
                .toList();
    }

    /** Runs a command with the settings of a node, on its machine. */
    public Result runOn(int node, String command, Wait wait) throws InterruptedException {
        List<String> words = words(command, "--config " + cluster.node(node).settings());
        return run(command, cluster.commandLineOn(node, words), wait);
    }

    private List<String> connected(String command, String servers) {
        return words(command, "--bootstrap-server " + servers + loginOption("--client-config", ClientSettings.ADMIN));
    }

    /** Returns a space and an option with a user's client file, or nothing if the cluster is not secure. */
    public String loginOption(String option, String user) {
        return cluster.security()
                .map(security -> " " + option + " " + security.clientFile(user))
                .orElse("");
    }

    private static List<String> words(String command, String options) {
        List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
        words.addAll(words.contains("--") ? words.indexOf("--") : words.size(), List.of(options.split(" ", -1)));
        return words;
    }

    private Result runInThisProcess(String command) {
        // The command does not wait for a dead node.
        String running = cluster.members().stream()
                .filter(id -> cluster.node(id).isRunning())
                .map(cluster::address)
                .collect(Collectors.joining(","));
        String[] words = connected(command, running).toArray(String[]::new);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Instant begun = Instant.now();
        int exit = Barnabas.commandLine(words)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words);
        append(
                directory.resolve("commands.log"),
                begun + " barnabas " + String.join(" ", words) + "\n" + err + out + Instant.now() + " exit code " + exit
                        + "\n\n");
        return new Result(command, exit, out.toString() + err);
    }

    /** The terminals of two clusters may share a log. */
    private static synchronized void append(Path log, String text) {
        try {
            Files.writeString(log, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + log, e);
        }
    }

    private Path newLog() {
        try {
            return Files.createDirectories(directory.resolve("commands"))
                    .resolve(String.format(Locale.ROOT, "%03d.log", count.incrementAndGet()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to " + directory, e);
        }
    }

    private Result run(String command, List<String> line, Wait wait) throws InterruptedException {
        Path file = newLog();
        // Linux gives each session its share of the processors, so the command does not wait behind all threads of the
        // nodes.
        Process process = NodeProcess.launch(
                Stream.concat(Stream.of("setsid"), line.stream()).toList(), Map.of(), file);
        try {
            int exit = endsInTime(process, file, wait) ? process.exitValue() : INTERRUPTED;
            if (exit == USAGE_ERROR) {
                throw new IllegalStateException("'barnabas " + command + "' is not understood; see " + file);
            }
            if (exit == 0) {
                unfinished.remove(command);
            } else {
                unfinished.add(command);
            }
            process.destroy();
            process.waitFor(Duration.ofSeconds(10));
            commentary.say("  barnabas " + command.replaceFirst("--token=\\S+", "--token") + ": "
                    + (exit == INTERRUPTED ? "interrupted" : "exit code " + exit) + ", "
                    + file.subpath(file.getNameCount() - 3, file.getNameCount()));
            return new Result(command, exit, new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        } finally {
            process.destroyForcibly();
        }
    }

    private boolean endsInTime(Process process, Path output, Wait wait) throws InterruptedException {
        // Without the optimizing compiler, TLS and logins make a reverse or a restore much slower.
        long factor = wait == Wait.LONG && cluster.security().isPresent() ? 2 : 1;
        long deadlineNs =
                System.nanoTime() + Duration.ofSeconds(factor * wait.seconds).toNanos();
        while (!process.waitFor(POLL) && System.nanoTime() - deadlineNs < 0) {
            if (wait == Wait.BRIEF && output.toFile().length() > 0) {
                return process.waitFor(Duration.ofMillis(600L * (count.get() % 4)));
            }
        }
        return !process.isAlive();
    }
}
