package io.barnabas.cli;

import io.barnabas.cli.shared.CommandFailedException;
import java.util.Objects;
import java.util.ServiceLoader;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The group of chaos tests; another module provides its commands. */
@Command(
        name = ChaosCommand.NAME,
        description = "Inject faults into a cluster under load, and check that its guarantees hold.",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        footer = {"", "Examples:", "  barnabas chaos run --duration 10m", "  barnabas chaos list"})
final class ChaosCommand implements Runnable {

    static final String NAME = "chaos";

    @Spec
    private CommandSpec spec;

    /** Adds the commands that are on the class path, if any, to those of the root. */
    static void addCommands(CommandLine root) {
        CommandLine chaos = Objects.requireNonNull(root.getSubcommands().get(NAME));
        ServiceLoader.load(ChaosSubcommand.class).forEach(chaos::addSubcommand);
        chaos.setHelpSectionMap(root.getHelpSectionMap());
    }

    @Override
    public void run() {
        if (spec.subcommands().isEmpty()) {
            throw new CommandFailedException(
                    "the chaos tests are not part of this distribution; use barnabas from a checkout of its sources");
        }
        throw new ParameterException(spec.commandLine(), "Missing required command");
    }
}
