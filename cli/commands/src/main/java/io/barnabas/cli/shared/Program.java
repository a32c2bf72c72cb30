package io.barnabas.cli.shared;

import java.util.Optional;
import java.util.regex.Matcher;

/** The name that the program was called by, so that printed commands can be copied: {@code ./barnabas} in a checkout. */
public final class Program {

    private static final String USUAL = "barnabas";

    private Program() {}

    /** Returns the name, which the launchers pass on. */
    public static String name() {
        return Optional.ofNullable(System.getenv("BARNABAS_PROGRAM"))
                .filter(name -> !name.isBlank())
                .map(Program::quoted)
                .orElse(USUAL);
    }

    /** Returns a word of a command, such as a path, as a shell takes it for one argument. */
    public static String quoted(Object word) {
        String text = word.toString();
        return text.matches("[\\w@%+=:,./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /** Returns a command line that begins with {@code barnabas}, or has it behind a pipe, as it is typed here. */
    public static String line(String command) {
        return command.replaceAll("(^|\\| )" + USUAL + " ", "$1" + Matcher.quoteReplacement(name()) + " ");
    }
}
