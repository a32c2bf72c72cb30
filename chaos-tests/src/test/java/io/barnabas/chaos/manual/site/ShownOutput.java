package io.barnabas.chaos.manual.site;

import java.util.Iterator;
import java.util.Optional;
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
    private static final Pattern NUMBER = Pattern.compile("\\d+([.,]\\d+)*");
    private static final String ANY_TEXT = "...";

    /** Returns the first shown line that was not printed. */
    public Optional<String> missingFrom(String printed) {
        return missingFrom(printed, false);
    }

    /** @param anyNumbers whether numbers may differ too, as the ids of leaders do */
    public Optional<String> missingFrom(String printed, boolean anyNumbers) {
        Iterator<String> rest =
                printed.lines().map(line -> normalized(line, anyNumbers)).iterator();
        for (String shown : text.lines().toList()) {
            if (shown.isBlank() || shown.strip().equals(ANY_TEXT)) {
                continue;
            }
            Pattern expected = Pattern.compile(
                    Stream.of(normalized(shown, anyNumbers).split(" ?" + Pattern.quote(ANY_TEXT) + " ?", -1))
                            .map(Pattern::quote)
                            .collect(Collectors.joining(".*")));
            boolean isFound = false;
            while (!isFound && rest.hasNext()) {
                isFound = expected.matcher(rest.next()).matches();
            }
            if (!isFound) {
                return Optional.of(shown);
            }
        }
        return Optional.empty();
    }

    private static String normalized(String line, boolean anyNumbers) {
        String stable =
                VARYING.matcher(line).replaceAll("#").replaceAll("\\s+", " ").strip();
        return anyNumbers ? NUMBER.matcher(stable).replaceAll("#") : stable;
    }
}
