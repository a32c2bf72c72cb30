package io.barnabas.chaos.command;

import io.barnabas.chaos.report.ReportPage;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.run.ChaosRun;
import io.barnabas.chaos.run.ScenarioPlan;
import io.barnabas.chaos.run.load.Journal;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
            "Start a cluster on this machine, inject faults under load, and check that its guarantees hold.",
            "As root, or where user namespaces are allowed, each node has its own network, so links can be cut"
                    + " too. The exit code is 1 if a guarantee was violated or the cluster did not recover."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas chaos run --duration 10m",
            "  barnabas chaos run --scenario kill-leader,isolate-leader --duration 2m --seed 42",
            "  barnabas chaos run --scenario everything --duration 10m --seed 7",
            "  barnabas chaos run --scenario storm --nodes 5",
            "  barnabas chaos run --scenario replace-disks --duration 4m",
            "  barnabas chaos run --scenario kill-to-the-last --nodes 5 --duration 4m",
            "  barnabas chaos run --scenario cut-link,wrong-mtu --duration 422s",
            "  barnabas chaos run --scenario balance --duration 4m",
            "  barnabas chaos run --scenario bucket --duration 2m",
            "  barnabas chaos run --scenario delayed --duration 140s",
            "  barnabas chaos run --scenario upgrade --upgrade-from barnabas-0.4.0 --duration 3m",
            "  barnabas chaos run --scenario power-loss-all --duration 30s --node-config log.flush=async"
        })
public final class ChaosRunCommand implements Callable<Integer> {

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
                "The scenarios to run, which share the duration. 'all' selects every scenario except everything, cut-link, cut-node, wrong-mtu, narrow-link, delay,"
                        + " rolling-replacement, replace-disks, lose-files, upgrade,"
                        + " balance, bucket, clocks, delayed and kill-to-the-last (default: ${DEFAULT-VALUE}). Scenarios listed in addition to 'all' get their time first."
                        + " 'barnabas chaos list' lists the scenarios."
            })
    private ScenarioChoice scenario;

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "10m",
            converter = Durations.Converter.class,
            description = "The duration of the run, such as 90s or 10m (default: ${DEFAULT-VALUE}).")
    private Duration duration;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Repeat the fault plan of this seed (default: a random seed).")
    private @Nullable Long seed;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "The number of nodes: 3 or 5 (default: ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The directory for the journal and the nodes' logs (default: chaos-runs/SCENARIO-SEED).")
    private @Nullable Path directory;

    @Option(
            names = "--node-config",
            paramLabel = "KEY=VALUE",
            description = "A setting for all nodes, such as log.flush=async. Can be repeated.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(
            names = "--upgrade-from",
            paramLabel = "DIR",
            description = "An unpacked distribution of the previous release, which the nodes run first.")
    private @Nullable Path earlier;

    @Option(
            names = "--plan",
            paramLabel = "FILE",
            description = "With --scenario everything: run the plan in this file instead of random plans.")
    private @Nullable Path plan;

    @Option(
            names = "--distribution",
            paramLabel = "DIR",
            description = "Test the nodes and commands of this unpacked distribution.")
    private @Nullable Path distribution;

    @Option(
            names = "--loopback",
            description = "Run all nodes on 127.0.0.1, even as root, without network and disk faults.")
    private boolean loopback;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (nodes != 3 && nodes != 5) {
            throw new ParameterException(spec.commandLine(), "--nodes must be 3 or 5, not " + nodes);
        }
        if (duration.compareTo(SHORTEST) < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--duration must be at least " + SHORTEST.toSeconds() + "s");
        }
        if (scenario.text().equals(EverythingScenario.NAME)) {
            return runEverything();
        }
        if (plan != null) {
            throw new ParameterException(spec.commandLine(), "--plan needs --scenario everything");
        }
        if (!loopback && RunSetup.needsUserNamespace()) {
            return RunSetup.callAsRoot(spec);
        }
        long number = RunSetup.seed(seed);
        Path directory = RunSetup.directory(this.directory, scenario.text().replace(',', '+') + "-" + number);
        PrintWriter out = output.messages();
        out.println("seed " + number + ", journal " + ChaosRun.journal(directory));
        ScenarioPlan.Options options = new ScenarioPlan.Options(
                distribution == null ? RunSetup.home() : distribution,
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
        ScenarioPlan.Outcome outcome;
        try {
            outcome = new ScenarioPlan(options, line -> {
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

    private int runEverything() {
        if (nodes != RandomPlan.FIRST_NODES || loopback) {
            throw new ParameterException(
                    spec.commandLine(), "--nodes and --loopback do not apply to --scenario everything");
        }
        long number = RunSetup.seed(seed);
        PrintWriter out = output.messages();
        EverythingScenario.Outcome outcome = new EverythingScenario(
                        distribution == null ? RunSetup.home() : distribution,
                        Optional.ofNullable(earlier),
                        RunSetup.directory(directory, EverythingScenario.NAME + "-" + (plan == null ? number : "plan")),
                        settings,
                        duration,
                        out)
                .run(
                        plan == null
                                ? EverythingScenario.plans(number, earlier != null)
                                : Stream.of(EverythingScenario.read(plan)));
        outcome.failingPlan()
                .ifPresent(file ->
                        out.println("repeat:  barnabas chaos run --scenario everything --duration 20s --plan " + file
                                + settingsText() + (distribution == null ? "" : " --distribution " + distribution)
                                + (earlier == null ? "" : " --upgrade-from " + earlier)));
        out.println(VerdictText.verdict(outcome.judgements()) + "; plans: " + outcome.plans());
        boolean passed = outcome.failingPlan().isEmpty();
        if (output.isJson()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("passed", passed);
            fields.put("plans", outcome.plans());
            fields.put("promises", VerdictText.promises(outcome.judgements()));
            outcome.failingPlan().ifPresent(file -> fields.put("plan", file.toString()));
            Output.json(spec.commandLine().getOut(), fields);
        }
        return passed ? 0 : 1;
    }

    private String settingsText() {
        return settings.entrySet().stream()
                .map(setting -> " --node-config " + setting)
                .collect(Collectors.joining());
    }

    private String durationText() {
        return duration.toSeconds() + "s";
    }

    private String repeat(long number) {
        return "barnabas chaos run --scenario " + scenario.text() + " --duration " + durationText() + " --seed "
                + number + " --nodes " + nodes + settingsText() + (earlier == null ? "" : " --upgrade-from " + earlier)
                + (distribution == null ? "" : " --distribution " + distribution) + (loopback ? " --loopback" : "");
    }
}
