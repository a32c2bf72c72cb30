package io.barnabas.chaos.command;

import io.barnabas.chaos.rules.checkpoint.LagFigures;
import io.barnabas.chaos.run.standby.StandbyPlan;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.Output;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs the scenario of a standby cluster. */
@Command(
        name = "standby",
        description = {
            "Start two linked clusters on this machine, and repeatedly fail over and reverse the link under load.",
            "As root, or where user namespaces are allowed, the network between the clusters is delayed and can be cut."
                    + " The exit code is 1 if a guarantee was violated or could not be checked, or a round did not finish."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas chaos standby",
            "  barnabas chaos standby --rounds 58 --seed 42",
            "  barnabas chaos standby --nodes 3 --standby-nodes 3 --delay 100ms"
        })
public final class ChaosStandbyCommand implements Callable<Integer> {

    private static final Set<Integer> SIZES = Set.of(1, 3, 5);
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(1);
    private static final String LAG_ROW = "%-36s %7s %7s  %-26s %-26s %s%n";

    @Spec
    private CommandSpec spec;

    @Mixin
    private Output output;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "7",
            description = "The number of failovers; one in seven is a drain (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "1",
            description = "The number of nodes of the initial source: 1, 3 or 5 (default: ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(
            names = "--standby-nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "The number of nodes of the initial standby: 1, 3 or 5 (default: ${DEFAULT-VALUE}).")
    private int standbyNodes;

    @Option(
            names = "--delay",
            paramLabel = "TIME",
            defaultValue = "50ms",
            converter = Durations.Converter.class,
            description = "The delay between the clusters in each direction (default: ${DEFAULT-VALUE}).")
    private Duration delay;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Repeat the rounds of this seed (default: a random seed).")
    private @Nullable Long seed;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The directory for the nodes and the command log (default: chaos-runs/standby-SEED).")
    private @Nullable Path directory;

    @Option(
            names = "--node-config",
            paramLabel = "KEY=VALUE",
            description = "A setting for all nodes. Can be repeated.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--loopback",
            description = "Run all nodes on 127.0.0.1, even as root, without network delay or cuts.")
    private boolean loopback;

    @Override
    public Integer call() throws IOException, InterruptedException {
        validate();
        if (!loopback && RunSetup.needsUserNamespace()) {
            return RunSetup.callAsRoot(spec);
        }
        long number = RunSetup.seed(seed);
        Path home = RunSetup.directory(directory, "standby-" + number);
        PrintWriter out = output.messages();
        out.println("seed " + number + ", directory " + home);
        StandbyPlan.Clusters clusters = new StandbyPlan.Clusters(nodes, standbyNodes, delay, settings, !loopback);
        StandbyPlan.Outcome outcome = new StandbyPlan(
                        new StandbyPlan.Options(RunSetup.home(), home, number, rounds, clusters), line -> {
                            out.println(line);
                            out.flush();
                        })
                .run();
        print(out, outcome);
        if (output.isJson()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("passed", outcome.passed());
            fields.put("seed", number);
            fields.put("network", outcome.network());
            fields.put("promises", VerdictText.promises(outcome.judgements()));
            fields.put("rounds", outcome.rounds());
            fields.put("lag", outcome.lag());
            fields.put("troubles", outcome.troubles());
            Output.json(spec.commandLine().getOut(), fields);
        }
        return outcome.passed() ? 0 : 1;
    }

    private void validate() {
        if (rounds < 1) {
            throw new ParameterException(spec.commandLine(), "--rounds must be at least 1, not " + rounds);
        }
        if (!SIZES.contains(nodes) || !SIZES.contains(standbyNodes)) {
            throw new ParameterException(spec.commandLine(), "--nodes and --standby-nodes must be 1, 3 or 5");
        }
        if (delay.compareTo(LONGEST_DELAY) > 0) {
            throw new ParameterException(spec.commandLine(), "--delay must be at most 1s");
        }
    }

    private static void print(PrintWriter out, StandbyPlan.Outcome outcome) {
        out.println();
        VerdictText.print(out, outcome.judgements());
        out.println();
        out.println("Lag in ms, as minimum / median / 99th percentile / maximum:");
        out.printf(Locale.ROOT, LAG_ROW, "", "samples", "unknown", "reported", "real", "reported minus real");
        for (LagFigures lag : outcome.lag()) {
            out.printf(
                    Locale.ROOT,
                    LAG_ROW,
                    lag.series(),
                    lag.samples(),
                    lag.unknown(),
                    lag.reportedMs(),
                    lag.realMs(),
                    lag.excessMs());
        }
        out.println();
        outcome.troubles().forEach(trouble -> out.println("trouble: " + trouble));
        List<StandbyPlan.RoundFigures> done = outcome.rounds();
        long drains = done.stream().filter(StandbyPlan.RoundFigures::drained).count();
        out.printf(
                Locale.ROOT,
                "%s%s: %d kills of the source, %d drains, %,d records acknowledged, %,d of them beyond the reported ends%n",
                outcome.troubles().isEmpty() ? "" : "NOT RECOVERED, ",
                VerdictText.verdict(outcome.judgements()),
                done.size() - drains,
                drains,
                done.stream().mapToLong(StandbyPlan.RoundFigures::acknowledged).sum(),
                done.stream().mapToLong(StandbyPlan.RoundFigures::beyondFork).sum());
    }
}
