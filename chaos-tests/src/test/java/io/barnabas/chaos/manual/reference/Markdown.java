package io.barnabas.chaos.manual.reference;

import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts the plain texts of the program to Markdown. */
final class Markdown {

    /** A phrase in single quotes, or a word without the punctuation around it. */
    private static final Pattern TOKEN =
            Pattern.compile("'(?<quoted>\\S.*?)'(?=[.,;:)]*(\\s|$))|(?<word>[^\\s(]\\S*?)(?=[.,;:)]*(\\s|$))");

    /** Options, paths, dotted names, addresses, and words with characters that prose does not have. */
    private static final Pattern CODE = Pattern.compile(
            "^(--?[a-zA-Z]|[/%~]|\\.\\w)|[a-zA-Z]\\.[a-zA-Z]|\\w[:,]\\D|[a-zA-Z]:\\d|\\w/$|[=_$<>*\\\\|\\[^@{`]");

    private Markdown() {}

    /** Marks quoted phrases, and words that are typed literally, as code. */
    static String prose(String text) {
        return TOKEN.matcher(text).replaceAll(token -> {
            String quoted = token.group("quoted");
            String word = token.group();
            return Matcher.quoteReplacement(
                    quoted != null ? code(quoted) : CODE.matcher(word).find() ? code(word) : word);
        });
    }

    static String code(String text) {
        return "`" + text + "`";
    }

    /** Returns the items as code, separated by commas. */
    static String codes(Stream<String> items) {
        return items.map(Markdown::code).collect(Collectors.joining(", "));
    }

    /** Returns a table followed by an empty line, or nothing if there are no rows. */
    static String table(List<String> header, Stream<List<String>> rows) {
        String body = rows.map(Markdown::row).collect(Collectors.joining());
        return body.isEmpty()
                ? ""
                : row(header) + "|" + String.join("", Collections.nCopies(header.size(), "---|")) + "\n" + body + "\n";
    }

    private static String row(List<String> cells) {
        return cells.stream().map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }
}
