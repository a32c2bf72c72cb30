package io.barnabas.chaos.manual.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** The machines of the manual's examples, as the script {@code src/test/scripts/machines} provides them. */
public final class Site {

    /** How long a command may run, and how long a condition may take to come true. */
    static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("manual.timeout.seconds", 120));

    private static final String SCRIPT =
            Path.of("src/test/scripts/machines").toAbsolutePath().toString();

    private final Path directory;
    private final List<String> testedPages;
    private final Process network;
    private final Map<String, Machine> machines = new HashMap<>();
    private final List<Walk> walks = new ArrayList<>();
    private final List<Job> jobs = new ArrayList<>();

    Site(Path directory, List<String> testedPages) throws IOException {
        this.directory = directory;
        this.testedPages = testedPages;
        ProcessBuilder up = new ProcessBuilder(SCRIPT, directory.toString(), "up", System.getProperty("barnabas.home"))
                .redirectErrorStream(true);
        up.environment().put("JAVA_HOME", System.getProperty("java.home"));
        up.environment().put("END_WITH_INPUT", "true");
        network = up.start();
        assertThat(network.inputReader().readLine())
                .as("the start of the machines, which needs Linux, and root or user namespaces")
                .isEqualTo("up");
    }

    /** Returns a wait for a condition, with the deadline of all waits on a site. */
    public static ConditionFactory await() {
        return Awaitility.await()
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .pollInSameThread();
    }

    public Machine machine(String name) {
        return machines.computeIfAbsent(name, _ -> new Machine(this, name));
    }

    /** Opens a page or a {@link Section}. The test fails at its end unless it has run or skipped all its commands. */
    public Walk open(String page) throws IOException {
        assertThat(testedPages).as("the pages in @TestsPage").contains(page);
        Walk walk = new Walk(this, page);
        walks.add(walk);
        return walk;
    }

    /** Installs and starts the manual's example cluster on these machines, with node ids from 1, until all is well. */
    public void cluster(String... names) {
        cluster("", List.of(names));
    }

    /** @param settings further lines for the settings of each node */
    public void cluster(String settings, List<String> names) {
        configure(settings, names);
        for (String name : names) {
            machine(name).run("barnabas quorum format --config " + Machine.SETTINGS);
        }
        names.forEach(name -> machine(name).startNode());
        for (String name : names) {
            machine(name).await("curl --silent --fail http://127.0.0.1:9090/health/ready");
        }
        machine(names.getFirst()).await("barnabas status");
    }

    /** Writes the settings of the example cluster, and neither formats nor starts its nodes. */
    public void configure(String settings, List<String> names) {
        String voters = IntStream.range(0, names.size())
                .mapToObj(index -> (index + 1) + "@" + names.get(index) + ":9192")
                .collect(Collectors.joining(","));
        for (String name : names) {
            machine(name)
                    .write(
                            Machine.SETTINGS,
                            String.join(
                                    "\n",
                                    "node.id=" + (names.indexOf(name) + 1),
                                    "listeners=PLAINTEXT://0.0.0.0:9092",
                                    "advertised.listeners=PLAINTEXT://" + name + ":9092",
                                    "quorum.voters=" + voters,
                                    "raft.listener=0.0.0.0:9192",
                                    "http.listener=0.0.0.0:9090",
                                    "schema.registry.listener=0.0.0.0:8081",
                                    "log.dirs=/var/lib/barnabas",
                                    "default.replication.factor=" + Math.min(3, names.size()),
                                    "insecure.listeners=true",
                                    settings,
                                    ""));
        }
    }

    Job start(String machine, String script, String input) {
        try {
            Path output = directory.resolve("job-" + jobs.size() + ".out");
            Process process = new ProcessBuilder(SCRIPT, directory.toString(), "on", machine, script)
                    .redirectInput(Files.writeString(directory.resolve("job-" + jobs.size() + ".in"), input)
                            .toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            jobs.add(new Job(machine + "$ " + script.strip(), process, output));
            return jobs.getLast();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Fails when the test has left out a page or a command. */
    void checkComplete() {
        assertThat(walks.stream().map(Walk::page)).as("the opened pages").containsAll(testedPages);
        assertThat(walks.stream().flatMap(Walk::commandsLeft))
                .as("commands that were neither run nor skipped")
                .isEmpty();
    }

    /** Returns all scripts that were started, with their output. */
    String transcript() {
        return jobs.stream().map(Job::toString).collect(Collectors.joining("\n"));
    }

    /** Ends all processes on all machines. */
    void close() {
        List<ProcessHandle> first = network.children().toList();
        // The kernel ends all other processes of a pid namespace before its first one has ended.
        Stream.concat(first.stream(), Stream.of(network.toHandle())).forEach(ProcessHandle::destroyForcibly);
        await().until(() -> !network.isAlive() && jobs.stream().noneMatch(Job::isRunning));
    }
}
