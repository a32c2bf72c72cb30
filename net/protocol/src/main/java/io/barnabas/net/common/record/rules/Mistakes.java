package io.barnabas.net.common.record.rules;

import java.time.DateTimeException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes unquoted names and values that were meant as syntax, numbers or times. As text they would select the wrong records. */
final class Mistakes {

    private record Mistake(Pattern pattern, String reason) {

        Mistake(String pattern, String reason) {
            this(Pattern.compile("(?isU)" + pattern), reason);
        }
    }

    private static final String OPERATORS = "the operators are = != < <= > >=";
    private static final Mistake QUOTES = new Mistake(
            "^([`\\u2018-\\u201F\\u00AB\\u00BB]|\\\\[\"'])", "only the plain quotes \" and ' are supported");

    /** A condition in SQL, from the blank after its field on. */
    private static final List<Mistake> SQL = List.of(
            new Mistake("\\sis\\s++(not\\s++)?null\\b", "'is null' is not supported; write a=null or a!=null"),
            new Mistake("\\sin\\s*+[(\\[]", "'in' is not supported; write a=1 or a=2"),
            new Mistake("\\sbetween\\s++[-\\d\"']", "'between' is not supported; write a>=1 and a<=2"),
            new Mistake(
                    "\\s(i?like|contains|matches)\\s++([\"']|\\S*[%*])",
                    "patterns are not supported; search for contained text instead"));

    private static final List<Mistake> PATHS = List.of(
            QUOTES,
            new Mistake("^(!|not[\\s(])", "'not' is not supported; use the opposite operator, such as !="),
            new Mistake("^(and|or)\\s", "a comparison is missing before 'and' or 'or'"),
            new Mistake("^[\\w.]++\\(|\\|", "functions and pipes are not supported"),
            new Mistake(
                    "\\[(]|[-*?:]|\\d++[:,])|\\.\\.|(^|\\.)\\*",
                    "a path names one field, such as items[0].id, and has no wildcards"),
            new Mistake("[~^*:!]$|[\\u2260\\u2264\\u2265]", OPERATORS));

    private static final List<Mistake> VALUES = List.of(
            QUOTES,
            new Mistake("^([=>]|<[^>]*+$|~[^/])", OPERATORS),
            // OR in capitals is also Oregon.
            new Mistake("&&|\\|\\||\\s(and|(?-i:or))$", "a comparison is missing after 'and' or 'or'"),
            new Mistake(
                    "^[^=<>]*[\\s,;&|][\\w.$@\"'\\[\\]-]++\\s*+(!=|[=<>\\u2260\\u2264\\u2265])=?+[^=]",
                    "join comparisons with 'and' or 'or'"));

    /** Mistakes after {@code <} and {@code >} only: a string may well be equal to {@code 120ms}. */
    private static final List<Mistake> BOUNDS = List.of(
            new Mistake("^$", "a value is missing"),
            new Mistake("^null$", "null has no order; use = or !="),
            new Mistake("[=<>]", "a comparison has one operator; write a>1 and a<5"),
            new Mistake("\\s(and|or)\\s", "a comparison is missing after 'and' or 'or'"),
            new Mistake("^[-+]?[\\d.]++e[-+]?\\d++$", "the number is out of range"),
            new Mistake(
                    "^(now|today|yesterday)\\W|^tomorrow$|\\sago$",
                    "expected a time such as 2026-11-21T10:00, yesterday or -10m"));

    private static final Mistake NUMBER = new Mistake(
            "^[-+]?[\\d.]++([,;_'\\s%*+/)\\p{Sc}\\u00B0]|\\p{L}++(/\\p{L}++)?$)|^[\\p{Sc}\\u2212\\u2013(]\\s?\\d|^\\d{1,3}(\\.\\d{3}){2}$",
            "expected a plain number such as 1200.5, without a unit or separators");

    private static final Pattern TIME =
            Pattern.compile("\\d{4}([-/.])\\d\\d?\\1\\d\\d?(?!\\d)|\\d\\d?([-/.])\\d\\d?\\2\\d{4}|\\d\\d?:\\d\\d|@\\d");

    private static final Pattern CONNECTIVE = Pattern.compile("(?iU)\\s(and|or)\\s");
    private static final Pattern SYNTAX = Pattern.compile("[,;|&*%=<>()\\[\\]~!^\"]");

    private Mistakes() {}

    /** Returns why a path is rejected. */
    static Optional<String> inPath(String path) {
        return first(SQL, path)
                .or(() -> first(PATHS, path))
                .map(reason -> reason + "; if it is a name, put it in quotes");
    }

    /** Returns why a value is rejected. */
    static Optional<String> inValue(Operator operator, Literal value) {
        if (value.isQuoted() || !value.isText()) {
            return Optional.empty();
        }
        String[] joined = CONNECTIVE.split(value.text(), 2);
        return first(SQL, joined.length == 2 ? joined[1] : "")
                .or(() -> first(VALUES, value.text()))
                .or(() -> operator.orders() ? inBound(value) : Optional.empty())
                .map(reason -> reason + "; if it is text, put it in quotes");
    }

    /** Whether a value that is accepted as text may have been meant as a list, a pattern or a number. Only the records can tell. */
    static boolean isDoubtful(Literal value) {
        return !value.isQuoted()
                && value.isText()
                && (CONNECTIVE.matcher(value.text() + " ").find()
                        || SYNTAX.matcher(value.text()).find()
                        || NUMBER.pattern().matcher(value.text()).find());
    }

    private static Optional<String> inBound(Literal value) {
        return first(BOUNDS, value.text()).or(() -> inTime(value)).or(() -> first(List.of(NUMBER), value.text()));
    }

    private static Optional<String> inTime(Literal value) {
        try {
            if (TIME.matcher(value.text()).lookingAt()) {
                Literal.typedTime(value.text(), value.now());
            }
            return Optional.empty();
        } catch (DateTimeException e) {
            return Optional.of("'" + value.text() + "' is not a valid time: " + e.getMessage());
        }
    }

    private static Optional<String> first(List<Mistake> mistakes, String text) {
        return mistakes.stream()
                .filter(mistake -> mistake.pattern().matcher(text).find())
                .map(Mistake::reason)
                .findFirst();
    }
}
