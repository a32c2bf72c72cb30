package io.barnabas.chaos.manual.site;

import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The output that a page shows for a command. The command must print these lines in this order, and may print others
 * between them. {@code ...} stands for any text. Spacing, times, durations, sizes and generated ids may differ.
 */
public record ShownOutput(String text) {

    private static final Pattern VARYING = Pattern.compile(String.join(
            "|",
            "\\d{4}-\\d\\d-\\d\\d([T ]\\d\\d:\\d\\d(:\\d\\d([.,]\\d+)?)?(Z| UTC|[+-]\\d\\d:?\\d\\d)?)?",
            "\\b\\d\\d:\\d\\d:\\d\\d([.,]\\d+)?",
            "\\b\\d[\\d.,]* ?(ms|s|min|h|[kKMGT]?i?B)\\b",
            // Cluster and topic ids have 22 characters of Base64; a word of that length has no capital inside.
            "(?<![\\w-])(?=.[\\w-]*[A-Z])(?=[\\w-]*[a-z])[\\w-]{22}(?![\\w-])"));
    private static final String NUMBER = "\\d+(?:[.,]\\d+)*";
    private static final String ANY_TEXT = "...";

    /** Stands for a number that may differ. It is a character for private use, which no page has. */
    private static final String ANY_NUMBER = "\uE000";

    /**
     * Returns this output with some numbers that may differ, as the ids of leaders do.
     *
     * @param fragment a part of one or more lines, with {@code #} for each such number, and single spaces
     * @throws IllegalArgumentException when no line has the fragment
     */
    public ShownOutput varying(String fragment) {
        Matcher places = Pattern.compile("(?<!\\d)" + joined(fragment, "#", "\\d+") + "(?!\\d)")
                .matcher(text.replaceAll("\\h+", " "));
        if (!fragment.contains("#") || !places.find()) {
            throw new IllegalArgumentException("'" + fragment + "' marks no number in:\n" + text);
        }
        return new ShownOutput(places.replaceAll(Matcher.quoteReplacement(fragment.replace("#", ANY_NUMBER))));
    }

    /** Returns the first shown line that was not printed. */
    public Optional<String> missingFrom(String printed) {
        Iterator<String> rest = printed.lines().map(ShownOutput::normalized).iterator();
        for (String shown : text.lines().toList()) {
            if (shown.isBlank() || shown.strip().equals(ANY_TEXT)) {
                continue;
            }
            Pattern expected =
                    Pattern.compile(Stream.of(normalized(shown).split(" ?" + Pattern.quote(ANY_TEXT) + " ?", -1))
                            .map(part -> joined(part, ANY_NUMBER, NUMBER))
                            .collect(Collectors.joining(".*")));
            boolean isFound = false;
            while (!isFound && rest.hasNext()) {
                isFound = expected.matcher(rest.next()).matches();
            }
            if (!isFound) {
                return Optional.of(shown.replace(ANY_NUMBER, "#"));
            }
        }
        return Optional.empty();
    }

    /** Returns this output as an example, in which every number may differ. */
    ShownOutput asExample() {
        return new ShownOutput(text.lines()
                .map(line -> normalized(line).replaceAll(NUMBER, ANY_NUMBER))
                .collect(Collectors.joining("\n")));
    }

    /** Returns a regular expression for a literal text in which a placeholder stands for a pattern. */
    private static String joined(String text, String placeholder, String pattern) {
        return Stream.of(text.split(placeholder, -1)).map(Pattern::quote).collect(Collectors.joining(pattern));
    }

    private static String normalized(String line) {
        return VARYING.matcher(line).replaceAll("#").replaceAll("\\s+", " ").strip();
    }
}
