package io.barnabas.chaos.command;

import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Scenarios;
import io.barnabas.cli.shared.Output;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lists the scenarios. */
@Command(
        name = "list",
        description = "List the scenarios and what each does.",
        mixinStandardHelpOptions = true,
        footer = {"", "Example:", "  barnabas chaos list"})
public final class ChaosListCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Mixin
    private Output output;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        List<Row> rows = Stream.concat(
                        Scenarios.all().stream()
                                .map(scenario -> new Row(
                                        scenario.name(),
                                        scenario.does(),
                                        alwaysMet(scenario.needs())
                                                ? null
                                                : scenario.needs().words())),
                        Stream.of(new Row(
                                EverythingScenario.NAME, EverythingScenario.DESCRIPTION, Fault.Needs.DEVICES.words())))
                .toList();
        if (output.isJson()) {
            Output.json(out, rows);
            return 0;
        }
        int width = rows.stream().mapToInt(row -> row.name().length()).max().orElse(0);
        for (Row row : rows) {
            out.println(row.name()
                    + " ".repeat(width - row.name().length() + 2)
                    + row.description()
                    + (row.needs() == null ? "" : " (needs " + row.needs() + ")"));
        }
        return 0;
    }

    record Row(String name, String description, @Nullable String needs) {}

    private static boolean alwaysMet(Fault.Needs needs) {
        return needs == Fault.Needs.NOTHING || needs == Fault.Needs.SPARE || needs == Fault.Needs.BALANCER;
    }
}
