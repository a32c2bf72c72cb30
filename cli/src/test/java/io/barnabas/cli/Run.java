package io.barnabas.cli;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * The result of one command line that was run inside this process.
 *
 * @param exit its exit code
 * @param out what it printed
 * @param err what it complained about
 */
public record Run(int exit, String out, String err) {

    static {
        // That of this process belongs to the build, which talks to its tests through it.
        System.setIn(InputStream.nullInputStream());
    }

    public static Run of(String... arguments) {
        return of(new StringWriter(), arguments);
    }

    /** The same with a standard error that other threads can read while the command runs. */
    public static Run of(StringWriter err, String... arguments) {
        return of(new StringWriter(), err, arguments);
    }

    /** The same with a standard output that the test can watch, too. */
    public static Run of(StringWriter out, StringWriter err, String... arguments) {
        return execute(Barnabas.commandLine(arguments), out, err, arguments);
    }

    /** The same after the test has changed what no option of the command can change, such as a fixed waiting time. */
    public static <T> Run adjusted(Class<T> type, Consumer<T> adjust, StringWriter err, String... arguments) {
        CommandLine commandLine = Barnabas.commandLine(arguments);
        CommandLine command = commandLine;
        for (int word = 0; !type.isInstance(command.getCommand()); word++) {
            command = command.getSubcommands().get(arguments[word]);
        }
        adjust.accept(type.cast(command.getCommand()));
        return execute(commandLine, new StringWriter(), err, arguments);
    }

    private static Run execute(CommandLine commandLine, StringWriter out, StringWriter err, String... arguments) {
        commandLine.setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF));
        commandLine.setOut(new PrintWriter(out, true));
        commandLine.setErr(new PrintWriter(err, true));
        int exit = commandLine.execute(arguments);
        return new Run(exit, out.toString(), err.toString());
    }

    /** The same with {@code input} as the standard input, which no other command may be reading. */
    public static Run with(String input, String... arguments) {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
        try {
            return of(arguments);
        } finally {
            System.setIn(before);
        }
    }
}
