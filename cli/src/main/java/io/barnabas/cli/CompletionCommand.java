package io.barnabas.cli;

import io.barnabas.cli.completion.Completion;
import io.barnabas.cli.completion.rules.TypedLine;
import io.barnabas.cli.shared.Durations;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints the shell completion script, and answers that script's questions for names. */
@Command(
        name = "completion",
        description = {
            "Print a completion script for bash and zsh.",
            "The script also completes the names of topics, groups, nodes, users and subjects. It gets"
                    + " them from the cluster that the command line refers to."
        },
        footer = {"", "Example:", "  source <(barnabas completion)"},
        mixinStandardHelpOptions = true)
final class CompletionCommand implements Runnable {

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--names",
            hidden = true,
            description = "Complete the command line on standard input for this shell. A zero byte marks the cursor.")
    private Completion.@Nullable Shell shell;

    @Option(
            names = "--timeout",
            hidden = true,
            defaultValue = "2s",
            converter = Durations.Converter.class,
            description = "How long to wait for names from the cluster.")
    private Duration timeout;

    @Override
    public void run() {
        PrintWriter out = spec.commandLine().getOut();
        if (shell == null) {
            out.print(Completion.script(Barnabas.commandLine()));
            return;
        }
        String[] parts = input().split("\0", 2);
        TypedLine line = new TypedLine(parts[0], parts.length > 1 ? parts[1] : "", System.getenv());
        CommandLine root = Barnabas.commandLine(line.words().stream().skip(1).toArray(String[]::new));
        Completion.names(root, line, shell, timeout).forEach(out::println);
    }

    private static String input() {
        try {
            return new String(
                    System.in.readAllBytes(),
                    Charset.forName(System.getProperty("stdin.encoding", "UTF-8"), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
