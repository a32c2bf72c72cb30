package io.barnabas.cli;

import io.barnabas.cli.access.AccessCommand;
import io.barnabas.cli.access.AclCommand;
import io.barnabas.cli.access.QuotaCommand;
import io.barnabas.cli.access.UserCommand;
import io.barnabas.cli.apply.ApplyCommand;
import io.barnabas.cli.apply.ExportCommand;
import io.barnabas.cli.aside.SetAsideCommand;
import io.barnabas.cli.balance.BalanceCommand;
import io.barnabas.cli.config.ConfigCommand;
import io.barnabas.cli.container.ContainerStart;
import io.barnabas.cli.delayed.DelayedCommand;
import io.barnabas.cli.demo.DemoCommand;
import io.barnabas.cli.follow.FollowCommand;
import io.barnabas.cli.group.GroupCommand;
import io.barnabas.cli.link.LinkCommands;
import io.barnabas.cli.log.LogCommand;
import io.barnabas.cli.node.NodeCommand;
import io.barnabas.cli.node.NodeStartCommand;
import io.barnabas.cli.partition.PartitionCommand;
import io.barnabas.cli.partition.PartitionTailCommand;
import io.barnabas.cli.quorum.QuorumCommand;
import io.barnabas.cli.records.ConsumeCommand;
import io.barnabas.cli.records.FindCommand;
import io.barnabas.cli.records.GetCommand;
import io.barnabas.cli.records.ProduceCommand;
import io.barnabas.cli.records.TakeCommand;
import io.barnabas.cli.restore.RestoreCommand;
import io.barnabas.cli.schema.SchemaCommand;
import io.barnabas.cli.shared.DecimalConverter;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.OutputException;
import io.barnabas.cli.shared.RepeatedKeys;
import io.barnabas.cli.shared.Shutdown;
import io.barnabas.cli.shared.StandardOutput;
import io.barnabas.cli.start.StartCommand;
import io.barnabas.cli.top.StatusCommand;
import io.barnabas.cli.top.TopCommand;
import io.barnabas.cli.topic.TopicCommand;
import io.barnabas.cli.transaction.TransactionCommand;
import io.barnabas.cli.upgrade.UpgradeCommand;
import io.barnabas.net.Causes;
import io.barnabas.net.common.text.Controls;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * The root of all commands. Exits the process with 0 when a command is done, 1 when it failed, 2 when it was wrongly called.
 */
@Command(
        name = "barnabas",
        mixinStandardHelpOptions = true,
        versionProvider = Barnabas.Version.class,
        description = "Barnabas is a Kafka-compatible distributed log that needs no other services.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Examples:",
            "  barnabas demo",
            "  barnabas quorum bootstrap --local 3 --dir my-cluster",
            "  barnabas topic create orders --partitions 6 --replication-factor 3",
            "  barnabas partition tail orders:0 --from beginning"
        })
public final class Barnabas implements Callable<Integer> {

    private static final List<Class<?>> COMMANDS = List.of(
            DemoCommand.class,
            StartCommand.class,
            StatusCommand.class,
            TopCommand.class,
            BundleCommand.class,
            QuorumCommand.class,
            UpgradeCommand.class,
            NodeCommand.class,
            BalanceCommand.class,
            TopicCommand.class,
            ConfigCommand.class,
            ExportCommand.class,
            ApplyCommand.class,
            ProduceCommand.class,
            PartitionTailCommand.class,
            ConsumeCommand.class,
            TakeCommand.class,
            FindCommand.class,
            GetCommand.class,
            DelayedCommand.class,
            SchemaCommand.class,
            GroupCommand.class,
            TransactionCommand.class,
            PartitionCommand.class,
            UserCommand.class,
            AclCommand.class,
            QuotaCommand.class,
            AccessCommand.class,
            LogCommand.class,
            FollowCommand.class,
            LinkCommands.class,
            RestoreCommand.class,
            SetAsideCommand.class,
            ModuleGroup.Bench.class,
            ModuleGroup.Chaos.class,
            ManualCommand.class,
            CompletionCommand.class);

    private static final int MIN_CARRIER_THREADS = 16;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--verbose",
            scope = ScopeType.INHERIT,
            description = "Show the Kafka client log, and the stack trace of a failure.")
    private boolean verbose;

    /** Runs one command and ends the process with its exit code. */
    public static void main(String[] arguments) {
        // Java does not preempt virtual threads. With one carrier for each core, two long computations would stop a
        // node's heartbeats.
        System.getProperties()
                .putIfAbsent(
                        "jdk.virtualThreadScheduler.parallelism",
                        Integer.toString(Math.max(
                                MIN_CARRIER_THREADS, Runtime.getRuntime().availableProcessors())));
        NodeStartCommand.ofUsualArguments(arguments)
                .or(() -> ContainerStart.ofArguments(arguments))
                .ifPresent(node -> System.exit(runNode(node)));
        if (Arrays.asList(arguments).contains("--verbose")) {
            System.setProperty("barnabas.log.level", "INFO");
        }
        CommandLine commandLine = commandLine(arguments);

        commandLine.setOut(StandardOutput.open());
        System.exit(commandLine.execute(arguments));
    }

    private static int runNode(Runnable node) {
        try {
            node.run();
            return CommandLine.ExitCode.OK;
        } catch (RuntimeException e) {
            if (!Shutdown.isUnderWay()) {
                System.err.println("barnabas: " + Controls.shown(Failures.line(e)));
            }
            return e instanceof ContainerStart.InvalidClusterIdException
                    ? CommandLine.ExitCode.USAGE
                    : CommandLine.ExitCode.SOFTWARE;
        }
    }

    /**
     * Creates the command line with only the command that the arguments begin with, if there is one: creating all of them
     * takes as long as a node's start.
     */
    public static CommandLine commandLine(String... arguments) {
        Barnabas root = new Barnabas();
        CommandLine commandLine = new CommandLine(root);
        List<Class<?>> named = COMMANDS.stream()
                .filter(command -> arguments.length > 0
                        && command.getAnnotation(Command.class).name().equals(arguments[0]))
                .toList();
        (named.isEmpty() ? COMMANDS : named).forEach(commandLine::addSubcommand);
        ModuleGroup.addCommands(commandLine);
        commandLine.registerConverter(double.class, new DecimalConverter());
        commandLine.registerConverter(Double.class, new DecimalConverter());
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        // A key or a name may begin with @, which picocli would take for a file of arguments.
        commandLine.setExpandAtFiles(false);
        // Examples are for copying: picocli would break them at 80 columns, where no shell goes on.
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(commandLine.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, Barnabas::footer);
        commandLine.setHelpSectionMap(sections);
        commandLine.setParameterExceptionHandler((failure, given) -> {
            CommandLine command = failure.getCommandLine();
            command.getErr()
                    .println(
                            command.getColorScheme().errorText("barnabas: " + Controls.shown(Causes.message(failure))));
            UnmatchedArgumentException.printSuggestions(failure, command.getErr());
            command.getErr().println("See '" + command.getCommandSpec().qualifiedName() + " --help'.");
            return CommandLine.ExitCode.USAGE;
        });
        commandLine.setExecutionStrategy(parsed -> run(parsed, commandLine.getOut()));
        commandLine.setExecutionExceptionHandler((failure, command, parsed) -> {
            if (Shutdown.isUnderWay()) {
                // The user pressed Ctrl-C, and what the command used went away beneath it.
                return command.getCommandSpec().exitCodeOnExecutionException();
            }
            Optional<OutputException> unheard = OutputException.behind(failure);
            if (unheard.filter(OutputException::isReaderGone).isPresent()) {
                return OutputException.CLOSED_PIPE_EXIT;
            }
            String line = Failures.line(unheard.<Throwable>map(e -> e).orElse(failure));
            command.getErr().println(command.getColorScheme().errorText("barnabas: " + Controls.shown(line)));
            if (root.verbose) {
                failure.printStackTrace(command.getErr());
            }
            return command.getCommandSpec().exitCodeOnExecutionException();
        });
        return commandLine;
    }

    private static String footer(CommandLine.Help help) {
        return Stream.of(help.commandSpec().usageMessage().footer())
                .map(line -> line + System.lineSeparator())
                .collect(Collectors.joining());
    }

    /** A command has succeeded only when all that it printed has arrived. */
    private static int run(ParseResult parsed, PrintWriter out) {
        RepeatedKeys.refuse(parsed);
        try {
            Integer helped = CommandLine.executeHelpRequest(parsed);
            if (helped == null && out instanceof StandardOutput standard) {
                standard.showControls();
            }
            int exit = helped == null ? new CommandLine.RunLast().execute(parsed) : helped;
            out.flush();
            return exit;
        } catch (OutputException e) {
            // Outside of commands picocli takes only its own exceptions to the handler.
            throw new ExecutionException(parsed.commandSpec().commandLine(), e.getMessage(), e);
        }
    }

    /** Called without any command: prints the usage. */
    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return CommandLine.ExitCode.USAGE;
    }

    /** The version of the jar that this class came in. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Barnabas.class.getPackage().getImplementationVersion();
            return new String[] {"barnabas " + (version == null ? "(not packaged)" : version)};
        }
    }
}
