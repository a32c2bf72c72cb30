package io.barnabas.cli.shared;

import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds connection options to the commands that a message advises, so that a pasted command reaches the same cluster.
 *
 * <p>Nodes of any release write advice too, so it is recognized by its form: a command in single quotes, or one that runs to
 * the end of its line after an indent, a colon or a pipe. Words such as "there" or "at the source" after the quotes mean
 * another cluster. That advice gets a placeholder, since it would otherwise go to the profile in use.
 */
public final class Advice {

    static final String OTHER_CLUSTER = "--bootstrap-server HOST:PORT";

    /** A word that {@link Program#quoted} has written. */
    private static final String WORD = "(?:[^\\s']++|'[^'\\n]*+'(?:\\\\''[^'\\n]*+')*+)";

    private static final String COMMAND = "(?:barnabas|" + Pattern.quote(Program.name()) + ")((?: " + WORD + ")++)";
    private static final Pattern ADVICE = Pattern.compile("(?m)'" + COMMAND + "(?=')|(?:^ +|[:|] )" + COMMAND + "$");
    private static final Pattern ELSEWHERE = Pattern.compile(
            "' (there|at the source|on the original|on the (old|other|new) (cluster|primary|standby))\\b");
    private static final Pattern COMPLETE =
            Pattern.compile(" (--bootstrap-server|--client-config|--profile|-X|--help)\\b");

    /** The commands that work on a running cluster. A test compares them with those that have the options. */
    private static final Pattern CONNECTS = Pattern.compile(
            " (apply|audit|balance|bundle|consume|events|export|find|follow|get|produce|restore|status|tail|take|top"
                    + "|(access|acl|client|cluster|config|delayed|group|link|partition|quota|schema|set-aside|space|storage"
                    + "|table|topic|transaction|upgrade|user) \\S+|node (?!start)\\S+"
                    + "|quorum (add-voter|confirm-settings|remove-voter|status|transfer))( |$)");

    private Advice() {}

    /** Adds the options that a function returns for the first word of each advised command, such as {@code topic}. */
    public static String complete(String text, Function<String, List<String>> options) {
        return ADVICE.matcher(text).replaceAll(advice -> {
            String words = Objects.requireNonNullElse(advice.group(1), advice.group(2));
            StringJoiner completed = new StringJoiner(" ").add(advice.group());
            if (CONNECTS.matcher(words).lookingAt() && !COMPLETE.matcher(words).find()) {
                if (ELSEWHERE.matcher(text).region(advice.end(), text.length()).lookingAt()) {
                    completed.add(OTHER_CLUSTER);
                } else {
                    options.apply(words.split(" ", 3)[1]).forEach(word -> completed.add(Program.quoted(word)));
                }
            }
            return Matcher.quoteReplacement(completed.toString());
        });
    }
}
