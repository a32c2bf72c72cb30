package io.barnabas.chaos.command;

import io.barnabas.chaos.attack.Attack;
import io.barnabas.chaos.run.AttackRun;
import io.barnabas.chaos.run.ChaosRun;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Durations;
import io.barnabas.cli.shared.Output;
import io.barnabas.net.common.text.Causes;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs attacks while a steady producer and consumer use the cluster. */
@Command(
        name = "attack",
        description = {
            "Start three nodes on 127.0.0.1, run the attacks of broken, greedy and hostile clients against "
                    + "them one at a time, and show the effect on a steady producer and its consumer.",
            "The exit code is 1 if a node exited, a guarantee was violated, or a client waited longer than the limit."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas chaos attack",
            "  barnabas chaos attack --only compaction-bomb,greedy-producers --limit 2s",
            "  barnabas chaos attack --list"
        })
public final class ChaosAttackCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private Output output;

    @Option(names = "--only", paramLabel = "NAME", split = ",", description = "Attacks to run (default: all).")
    private List<String> only = new ArrayList<>();

    @Option(names = "--list", description = "List the attacks without running them.")
    private boolean list;

    @Option(
            names = "--limit",
            paramLabel = "TIME",
            defaultValue = "1s",
            converter = Durations.Converter.class,
            description = "The longest time that a client may wait, such as 2s (default: ${DEFAULT-VALUE}).")
    private Duration limit;

    @Option(
            names = "--pressure",
            paramLabel = "TIME",
            defaultValue = "10s",
            converter = Durations.Converter.class,
            description = "How long each continuous attack runs (default: ${DEFAULT-VALUE}).")
    private Duration pressure;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "The directory for the journal and the nodes' logs (default: chaos-runs/attack-PID).")
    private @Nullable Path directory;

    @Override
    public Integer call() throws InterruptedException {
        PrintWriter out = output.messages();
        List<Attack> attacks = attacks();
        if (list && output.isJson()) {
            Output.json(
                    spec.commandLine().getOut(),
                    attacks.stream()
                            .map(attack -> new Listed(attack.name(), attack.does()))
                            .toList());
            return 0;
        } else if (list) {
            attacks.forEach(attack -> out.printf("%-20s %s%n", attack.name(), attack.does()));
            return 0;
        }
        Path home = Path.of(System.getProperty("barnabas.home", ""));
        Path place = directory != null
                ? directory.toAbsolutePath()
                : Path.of("chaos-runs", "attack-" + ProcessHandle.current().pid())
                        .toAbsolutePath();
        AttackRun.Outcome outcome;
        try {
            outcome = new AttackRun(new AttackRun.Options(home, place, attacks, pressure), line -> {
                        out.println(line);
                        out.flush();
                    })
                    .run();
        } catch (IllegalStateException e) {
            throw new CommandFailedException(Causes.message(e), e);
        }
        VerdictText.print(out, outcome.report());
        print(out, outcome.harms());
        out.println("journal: " + ChaosRun.journal(place));
        out.println((outcome.passed(limit) ? "unharmed: " : "HARMED: ") + VerdictText.line(outcome.report()));
        if (output.isJson()) {
            Map<String, Object> fields = VerdictText.fields(outcome.report());
            fields.put("passed", outcome.passed(limit));
            fields.put("recovered", outcome.recovered());
            fields.put("attacks", outcome.harms().stream().map(this::fields).toList());
            fields.put("journal", ChaosRun.journal(place).toString());
            Output.json(spec.commandLine().getOut(), fields);
        }
        return outcome.passed(limit) ? 0 : 1;
    }

    private record Listed(String name, String description) {}

    private Map<String, Object> fields(AttackRun.Harm harm) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", harm.attack());
        fields.put("passed", harm.isWithin(limit));
        fields.put("nodesEnded", harm.ended());
        fields.put("producerWaitMs", harm.waits().acknowledgement() / 1e6);
        fields.put("consumerWaitMs", harm.waits().silence() / 1e6);
        fields.put("newClientWaitMs", harm.newcomerNs() / 1e6);
        fields.put("effect", harm.effect().told());
        return fields;
    }

    private List<Attack> attacks() {
        List<String> names = Attack.all().stream().map(Attack::name).toList();
        only.stream().filter(Predicate.not(names::contains)).findFirst().ifPresent(name -> {
            throw new ParameterException(
                    spec.commandLine(),
                    "'" + name + "' is not a valid attack; expected one of " + String.join(", ", names));
        });
        return Attack.all().stream()
                .filter(attack -> only.isEmpty() || only.contains(attack.name()))
                .toList();
    }

    private void print(PrintWriter out, List<AttackRun.Harm> harms) {
        out.println(
                "Longest waits in milliseconds: the producer's for an acknowledgement, the consumer's for the next");
        out.println("record, and a new client's for its first response. Limit: " + limit.toMillis());
        out.println();
        out.println("| attack | nodes ended | producer | consumer | new client | |");
        out.println("|---|---|---|---|---|---|");
        for (AttackRun.Harm harm : harms) {
            out.printf(
                    Locale.ROOT,
                    "| %s%s | %s | %.0f | %.0f | %.0f | %s |%n",
                    harm.isWithin(limit) ? "" : "HARM: ",
                    harm.attack(),
                    harm.ended().isEmpty() ? "none" : harm.ended(),
                    harm.waits().acknowledgement() / 1e6,
                    harm.waits().silence() / 1e6,
                    harm.newcomerNs() / 1e6,
                    harm.effect().told());
        }
        out.println();
    }
}
