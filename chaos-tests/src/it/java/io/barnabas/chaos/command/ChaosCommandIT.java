package io.barnabas.chaos.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.chaos.rules.plan.Scenario;
import io.barnabas.chaos.rules.plan.Scenarios;
import io.barnabas.cli.Barnabas;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code barnabas chaos} of the built distribution. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class ChaosCommandIT {

    private static final int LONGEST_RUN_SECONDS = 480;
    private static final List<String> SCENARIOS =
            List.of("power-loss-all", "freeze", "isolate-leader", "cut-one-way", "storm");

    /** Kept, with the journal and the logs, when a test fails. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /** The exit code and the output of a command. */
    private record Ended(int exit, List<String> lines) {}

    /** A chaos run, with the journal that it wrote. */
    private record Run(List<String> lines, Path journal) {

        long faults() {
            return lines.stream()
                    .filter(line -> SCENARIOS.stream().anyMatch(name -> line.contains(name + ": ")))
                    .count();
        }

        boolean hasLineWith(String text) {
            return lines.stream().anyMatch(line -> line.contains(text));
        }
    }

    @Tag("long")
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aRunOfTwoMinutesKeepsEveryPromiseAndItsJournalSaysSoAgain() throws Exception {
        Run run = runUntil(String.join(",", SCENARIOS), 120, one -> one.faults() > SCENARIOS.size());

        assertThat(run.lines().stream().filter(line -> line.startsWith("not tried")))
                .as("every promise was tried, except those that only other scenarios check")
                .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("a new client is served"),
                        line -> assertThat(line).contains("service resumes"),
                        line -> assertThat(line).contains("leadership does not move"),
                        line -> assertThat(line).contains("the last copy"),
                        line -> assertThat(line).contains("second meaning"),
                        line -> assertThat(line).contains("is confirmed"),
                        line -> assertThat(line).contains("an ordered queue"),
                        line -> assertThat(line).contains("a revoked reader"),
                        line -> assertThat(line).contains("a table catches up"),
                        line -> assertThat(line).contains("a current standby"),
                        line -> assertThat(line).contains("after a failover"),
                        line -> assertThat(line).contains("lost.TOPIC"),
                        line -> assertThat(line).contains("its lag"));
        assertThat(run.faults()).as("faults that began").isGreaterThan(SCENARIOS.size());

        Ended replay = barnabas("chaos", "replay", "--journal", run.journal().toString());

        assertThat(replay.exit()).isZero();
        assertThat(replay.lines().getLast()).isEqualTo(run.lines().getLast());
    }

    @Tag("long")
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void theDisksOfAllNodesAreReplacedInTurnAndNothingIsLost() throws Exception {
        Run run = runUntil("replace-disks", 60, one -> one.hasLineWith("replace-disk of node 3"));

        assertThat(String.join("\n", run.lines()))
                .contains("replace-disk of node 1", "replace-disk of node 2", "replace-disk of node 3");
    }

    @Test
    void aJournalThatShowsALossIsExitCodeOne() throws Exception {
        Path journal = directory.resolve("loss.jsonl");
        Files.writeString(journal, """
                {"event":"run","t":0,"scenario":"none","seed":1,"nodes":3,"wall":0}
                {"event":"invoke","t":1,"op":1,"client":1,"call":{"do":"send","p":"a-0","session":1,"seq":0,"v":7,\
                "key":-1,"acks":"ALL","idem":true}}
                {"event":"complete","t":2,"op":1,"result":{"is":"ok","answer":{"got":"sent","o":0}}}
                {"event":"invoke","t":3,"op":2,"client":2,"call":{"do":"poll","p":"a-0","at":0,"reading":"FINAL"}}
                {"event":"complete","t":4,"op":2,"result":{"is":"ok","answer":{"got":"polled","node":-1,"hw":0,\
                "start":0,"next":0,"records":{"o":[],"v":[],"ts":[]}}}}
                """);

        Ended replay = barnabas("chaos", "replay", "--journal", journal.toString());

        assertThat(replay.lines().getLast()).startsWith("BROKEN: ");
        assertThat(replay.exit()).isEqualTo(1);
        StringWriter json = new StringWriter();
        Barnabas.commandLine()
                .setOut(new PrintWriter(json))
                .setErr(new PrintWriter(new StringWriter()))
                .execute("chaos", "replay", "--journal", journal.toString(), "--output", "json");
        JsonNode verdict = new ObjectMapper().readTree(json.toString());
        assertThat(verdict.get("passed").toString()).isEqualTo("false");
        assertThat(verdict.findValues("broken")).anyMatch(count -> count.intValue() > 0);
    }

    @Test
    void theListNamesEveryScenarioAndWrongUseIsToldInOneLine() throws Exception {
        Ended list = barnabas("chaos", "list");

        assertThat(list.exit()).isZero();
        assertThat(list.lines().stream().map(line -> line.split(" ", 2)[0]))
                .containsExactlyElementsOf(
                        Stream.concat(Scenarios.all().stream().map(Scenario::name), Stream.of("everything"))
                                .toList());
        assertThat(barnabas("chaos", "run", "--scenario", "flood").exit()).isEqualTo(2);
        assertThat(barnabas("chaos", "replay", "--journal", "none").exit()).isEqualTo(1);
    }

    @Test
    void aSettingThatNodesRefuseIsTold() throws Exception {
        Ended run =
                barnabas("chaos", "run", "--duration", "20s", "--dir", "run", "--node-config", "num.partitions=many");

        assertThat(run.exit()).isEqualTo(1);
        assertThat(run.lines()).last().asString().contains("num.partitions=many is not valid");
    }

    /**
     * Runs scenarios until a run has had enough faults, each time for twice as long. A fault begins only when the cluster has
     * recovered from the previous one, so their number depends on the speed of the machine. Every run must keep every promise.
     */
    private Run runUntil(String scenarios, int firstSeconds, Predicate<Run> hasEnoughFaults)
            throws IOException, InterruptedException {
        for (int seconds = firstSeconds; true; seconds *= 2) {
            Run run = runThatKeepsEveryPromise(scenarios, seconds + "s");
            if (hasEnoughFaults.test(run) || seconds >= LONGEST_RUN_SECONDS) {
                return run;
            }
        }
    }

    private Run runThatKeepsEveryPromise(String scenarios, String duration) throws IOException, InterruptedException {
        Path runDirectory = directory.resolve("run-" + duration);
        String seed = Long.toString(Seeds.draw());
        Ended run = barnabas(
                "chaos",
                "run",
                "--scenario",
                scenarios,
                "--duration",
                duration,
                "--seed",
                seed,
                "--dir",
                runDirectory.toString());
        run.lines().forEach(System.out::println);
        assertThat(run.exit()).as(String.join("\n", run.lines())).isZero();
        assertThat(run.lines().getLast()).startsWith("all promises kept: ");
        return new Run(run.lines(), runDirectory.resolve("journal.jsonl"));
    }

    private Ended barnabas(String... words) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("barnabas.home"), "bin", "barnabas").toString()));
        line.addAll(List.of(words));
        Path said = Files.createTempFile(directory, "command", ".log");
        ProcessBuilder builder = new ProcessBuilder(line)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(said.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // On two cores, the optimizing compilers would take the time that a starting node needs.
        builder.environment().put("BARNABAS_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        Process process = builder.start();
        try {
            return new Ended(process.waitFor(), Files.readAllLines(said));
        } finally {
            // SIGTERM, so that the command stops its nodes too.
            process.destroy();
        }
    }
}
