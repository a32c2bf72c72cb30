package io.barnabas.cli;

import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.ModuleCommands;
import java.util.Map;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A group whose commands come from {@link ModuleCommands}. */
abstract class ModuleGroup implements Runnable {

    @Spec
    private CommandSpec spec;

    @Command(
            name = "bench",
            description = "Benchmark a Barnabas cluster, or any other cluster that speaks the Kafka protocol.",
            mixinStandardHelpOptions = true,
            synopsisSubcommandLabel = "COMMAND",
            footer = {"", "Examples:", "  barnabas bench produce", "  barnabas bench end-to-end"})
    static final class Bench extends ModuleGroup {

        @Override
        String absence() {
            return "the benchmarks are not on the class path; run bin/barnabas of a complete distribution";
        }
    }

    @Command(
            name = "chaos",
            description = "Inject faults into a cluster under load, and check that its guarantees hold.",
            mixinStandardHelpOptions = true,
            synopsisSubcommandLabel = "COMMAND",
            footer = {"", "Examples:", "  barnabas chaos run --duration 10m", "  barnabas chaos list"})
    static final class Chaos extends ModuleGroup {

        @Override
        String absence() {
            return "the chaos tests are not part of this distribution; use barnabas from a checkout of its sources";
        }
    }

    /** Returns the message for a class path without the module. */
    abstract String absence();

    /** Adds the commands that are on the class path to the groups that the root has. */
    static void addCommands(CommandLine root) {
        Map<String, CommandLine> groups = root.getSubcommands();
        if (groups.values().stream().anyMatch(group -> group.getCommand() instanceof ModuleGroup)) {
            for (ModuleCommands module : ServiceLoader.load(ModuleCommands.class)) {
                CommandLine group = groups.get(module.group());
                if (group != null) {
                    module.commands().forEach(group::addSubcommand);
                }
            }
        }
    }

    @Override
    public void run() {
        if (spec.subcommands().isEmpty()) {
            throw new CommandFailedException(absence());
        }
        throw new ParameterException(spec.commandLine(), "Missing required subcommand");
    }
}
