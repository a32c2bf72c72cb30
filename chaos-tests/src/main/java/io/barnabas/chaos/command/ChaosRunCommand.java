package io.barnabas.chaos.command;

import io.barnabas.chaos.report.ReportPage;
import io.barnabas.chaos.run.ChaosRun;
import io.barnabas.chaos.run.load.Journal;
import io.barnabas.cli.ChaosSubcommand;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.Causes;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs scenarios. */
@Command(
        name = "run",
        description = {
            "Start a cluster on this machine, let faults befall it under load, and check every promise.",
            "As root, or where user namespaces are allowed, each node has a network of its own, so that links can be cut"
                    + " too. Exit code 1 when a promise was broken or the cluster did not come back."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas chaos run --duration 10m",
            "  barnabas chaos run --scenario kill-leader,isolate-leader --duration 2m --seed 42",
            "  barnabas chaos run --scenario storm --nodes 5",
            "  barnabas chaos run --scenario replace-disks --duration 4m",
            "  barnabas chaos run --scenario kill-to-the-last --nodes 5 --duration 4m",
            "  barnabas chaos run --scenario balance --duration 4m",
            "  barnabas chaos run --scenario bucket --duration 2m",
            "  barnabas chaos run --scenario delayed --duration 140s",
            "  barnabas chaos run --scenario upgrade --upgrade-from barnabas-0.1.0 --duration 3m",
            "  barnabas chaos run --scenario power-loss-all --duration 30s --node-config log.flush=async"
        })
public final class ChaosRunCommand implements ChaosSubcommand {

    private static final Duration SHORTEST = Duration.ofSeconds(20);

    @Spec
    private CommandSpec spec;

    @Mixin
    private Output output;

    @Option(
            names = "--scenario",
            paramLabel = "NAME[,NAME]...",
            defaultValue = "all",
            converter = ScenarioChoice.Converter.class,
            description = {
                "Scenarios that share the duration, or all but rolling-replacement, replace-disks, lose-files, upgrade,"
                        + " balance, bucket, delayed and kill-to-the-last (default: ${DEFAULT-VALUE}). Scenarios that are named beside all get their time first."
                        + " 'barnabas chaos list' shows them."
            })
    private ScenarioChoice scenario;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "10m",
            converter = Durations.Converter.class,
            description = "For how long, such as 90s or 10m (default: ${DEFAULT-VALUE}).")
    private Duration duration;

    @Option(names = "--seed", paramLabel = "N", description = "Repeats the plan of that seed (default: a new one).")
    private @Nullable Long seed;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "3 or 5 (default: ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "For the journal and the nodes' logs (default: chaos-runs/SCENARIO-SEED).")
    private @Nullable Path directory;

    @Option(
            names = "--node-config",
            paramLabel = "KEY=VALUE",
            description = "A setting of all nodes, such as log.flush=async; may be given several times.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--upgrade-from",
            paramLabel = "DIR",
            description = "An unpacked distribution of an earlier release, with which the nodes begin.")
    private @Nullable Path earlier;

    @Option(names = "--loopback", description = "All nodes on 127.0.0.1 even as root; no faults of links and disks.")
    private boolean loopback;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (nodes != 3 && nodes != 5) {
            throw new ParameterException(spec.commandLine(), "--nodes is 3 or 5, not " + nodes);
        }
        if (duration.compareTo(SHORTEST) < 0) {
            throw new ParameterException(spec.commandLine(), "--duration is " + SHORTEST.toSeconds() + "s or more");
        }
        if (!loopback && RunSetup.needsUserNamespace()) {
            return RunSetup.callAsRoot(spec);
        }
        long number = RunSetup.seed(seed);
        Path directory = RunSetup.directory(this.directory, scenario.text().replace(',', '+') + "-" + number);
        PrintWriter out = output.messages();
        out.println("seed " + number + ", journal " + ChaosRun.journal(directory));
        ChaosRun.Options options = new ChaosRun.Options(
                RunSetup.home(),
                directory,
                scenario.text(),
                scenario.scenarios(),
                scenario.named(),
                duration,
                number,
                nodes,
                settings,
                !loopback,
                Optional.ofNullable(earlier));
        ChaosRun.Outcome outcome;
        try {
            outcome = new ChaosRun(options, line -> {
                        out.println(line);
                        out.flush();
                    })
                    .run();
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new CommandFailedException(Causes.message(e), e);
        }
        VerdictText.print(out, outcome.report());
        outcome.troubles().forEach(trouble -> out.println("trouble: " + trouble));
        Path page = directory.resolve("report.html");
        ReportPage.write(Journal.of(outcome.journal()), outcome.report(), repeat(number), page);
        out.println("journal: " + outcome.journal());
        out.println("report:  " + page);
        if (!outcome.passed()) {
            out.println("repeat:  " + repeat(number));
        }
        out.println((outcome.recovered() ? "" : "NOT RECOVERED, ") + VerdictText.line(outcome.report()));
        if (output.isJson()) {
            Map<String, Object> fields = VerdictText.fields(outcome.report());
            fields.put("passed", outcome.passed());
            fields.put("recovered", outcome.recovered());
            fields.put("troubles", outcome.troubles());
            fields.put("seed", number);
            fields.put("journal", outcome.journal().toString());
            fields.put("report", page.toString());
            Output.json(spec.commandLine().getOut(), fields);
        }
        return outcome.passed() ? 0 : 1;
    }

    private String durationText() {
        return duration.toSeconds() + "s";
    }

    private String repeat(long number) {
        StringBuilder config = new StringBuilder();
        settings.forEach((key, value) ->
                config.append(" --node-config ").append(key).append('=').append(value));
        return "barnabas chaos run --scenario " + scenario.text() + " --duration " + durationText() + " --seed "
                + number + " --nodes " + nodes + config + (earlier == null ? "" : " --upgrade-from " + earlier)
                + (loopback ? " --loopback" : "");
    }
}
