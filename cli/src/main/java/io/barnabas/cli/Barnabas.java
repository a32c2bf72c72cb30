package io.barnabas.cli;

import io.barnabas.cli.container.ContainerStart;
import io.barnabas.cli.shared.AdviceWriter;
import io.barnabas.cli.shared.DashedValues;
import io.barnabas.cli.shared.DecimalConverter;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.OutputException;
import io.barnabas.cli.shared.RepeatedKeys;
import io.barnabas.cli.shared.Shutdown;
import io.barnabas.cli.shared.StandardOutput;
import io.barnabas.cli.start.NodeStartCommand;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Spelling;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
import picocli.CommandLine.ParameterException;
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
        footer = {"", "Examples:", "  barnabas topic create --help", "  barnabas --help --verbose"})
public final class Barnabas implements Callable<Integer> {

    private static final int MIN_CARRIER_THREADS = 16;
    private static final String OVERVIEW = "overview";

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--verbose",
            scope = ScopeType.INHERIT,
            description = "Show the Kafka client log, and the stack trace of a failure.")
    private boolean verbose;

    /** Runs one command and ends the process with its exit code. */
    public static void main(String[] arguments) {
        if (Overview.answer(arguments)) {
            return;
        }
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

    /** Creates the command line with the commands that these arguments need; with all of them if there are no arguments. */
    public static CommandLine commandLine(String... arguments) {
        Barnabas root = new Barnabas();
        CommandLine commandLine = new CommandLine(root);
        Commands.neededFor(arguments).forEach(commandLine::addSubcommand);
        ModuleGroup.addCommands(commandLine);
        DashedValues.acceptIn(commandLine);
        commandLine.registerConverter(double.class, new DecimalConverter());
        commandLine.registerConverter(Double.class, new DecimalConverter());
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        // A key or a name may begin with @, which picocli would take for a file of arguments.
        commandLine.setExpandAtFiles(false);
        // Examples are for copying: picocli would break them at 80 columns, where no shell goes on.
        Map<String, IHelpSectionRenderer> sections = new HashMap<>(commandLine.getHelpSectionMap());
        sections.put(UsageMessageSpec.SECTION_KEY_FOOTER, Barnabas::footer);
        commandLine.setHelpSectionMap(sections);
        commandLine
                .getCommandSpec()
                .usageMessage()
                .sectionKeys(List.of(OVERVIEW))
                .sectionMap(Map.of(OVERVIEW, root::overview));
        commandLine.setParameterExceptionHandler((failure, given) -> {
            CommandLine command = failure.getCommandLine();
            command.getErr()
                    .println(
                            command.getColorScheme().errorText("barnabas: " + Controls.shown(Causes.message(failure))));
            ForeignOptions.advice(command)
                    .or(() -> suggestion(failure).map(meant -> "Did you mean " + meant + "?"))
                    .ifPresent(command.getErr()::println);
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

    private String overview(CommandLine.Help help) {
        return Overview.HELP
                + (verbose ? "\nOptions:\n" + help.optionList() + "\nAll commands:\n" + help.commandList() : "");
    }

    /** Returns the command or the option that an unknown word is close to, or else the only one that begins with it. */
    private static Optional<String> suggestion(ParameterException failure) {
        if (!(failure instanceof UnmatchedArgumentException unknown)
                || unknown.getUnmatched().isEmpty()) {
            return Optional.empty();
        }
        String word = unknown.getUnmatched().getFirst().split("=", 2)[0];
        CommandSpec command = failure.getCommandLine().getCommandSpec();
        Set<String> names = word.startsWith("-")
                ? command.optionsMap().keySet()
                : command.subcommands().keySet();
        List<String> longer = names.stream()
                .filter(name -> name.startsWith(word) && !name.equals(word))
                .toList();
        return Spelling.meant(word, names)
                .or(() -> longer.size() == 1 ? Optional.of(longer.getFirst()) : Optional.empty());
    }

    private static String footer(CommandLine.Help help) {
        return Stream.of(help.commandSpec().usageMessage().footer())
                .map(line -> line + System.lineSeparator())
                .collect(Collectors.joining());
    }

    /** A command has succeeded only when all that it printed has arrived. */
    private static int run(ParseResult parsed, PrintWriter out) {
        RepeatedKeys.refuse(parsed);
        ForeignOptions.refuseSingleDash(parsed);
        try {
            Integer helped = CommandLine.executeHelpRequest(parsed);
            if (helped == null && out instanceof StandardOutput standard) {
                standard.showControls();
            }
            AdviceWriter.install(parsed);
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

    /** Gives picocli the version. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {Overview.version()};
        }
    }
}
