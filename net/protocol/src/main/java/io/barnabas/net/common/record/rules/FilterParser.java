package io.barnabas.net.common.record.rules;

import io.barnabas.net.common.text.Words;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses a filter.
 *
 * <pre>
 * filter = all { "or" all }
 * all    = term { "and" term }
 * term   = "(" filter ")" | path operator value
 * </pre>
 *
 * Names and values may contain blanks without quotes. A value therefore ends at "and" or "or" only if a comparison follows, and
 * {@code genre=rock and roll} is one comparison. {@link Mistakes} keeps other languages from being read as names and values.
 */
final class FilterParser {

    private static final int MAX_DEPTH = 32;
    private static final String QUOTES = "\"'";
    private static final Pattern AND = Pattern.compile("(?iU)&&|(?<=[\\s)\"'])and(?![^\\s(])");
    private static final Pattern OR = Pattern.compile("(?iU)\\|\\||(?<=[\\s)\"'])or(?![^\\s(])");
    private static final Pattern CONNECTIVE = Pattern.compile("(?iU)&&|\\|\\||(?<=\\s)(and|or)(?=[\\s(])");
    private static final Pattern OPERATOR = Pattern.compile("!?==?|<>|[<>]=?");
    private static final Pattern OPEN = Pattern.compile("\\(");
    private static final Pattern CLOSE = Pattern.compile("\\)");

    /** The start of a path in jq and JSONPath. */
    private static final Pattern ROOT = Pattern.compile("[$@]?\\.(?!\\.)|\\$(?=\\[)");

    private static final Pattern INDEX = Pattern.compile("\\[(\\d+)]");
    private static final Pattern BRACKETED_NAME = Pattern.compile("\\[[\"']");

    private final String text;
    private final Instant now;
    private int at;
    private int depth;
    private int comparisons;

    private FilterParser(String text, Instant now) {
        this.text = text;
        this.now = now;
    }

    /** @throws IllegalArgumentException with a message for the user */
    static Condition parse(String text, Instant now) {
        FilterParser parser = new FilterParser(text, now);
        Condition filter = parser.filter();
        if (parser.at < text.length()) {
            throw parser.expected("'and', 'or' or the end");
        }
        return filter;
    }

    private Condition filter() {
        List<Condition> parts = new ArrayList<>();
        do {
            parts.add(all());
        } while (take(OR).isPresent());
        return parts.size() == 1 ? parts.getFirst() : new Condition.Or(parts);
    }

    private Condition all() {
        List<Condition> parts = new ArrayList<>();
        do {
            parts.add(term());
        } while (take(AND).isPresent());
        return parts.size() == 1 ? parts.getFirst() : new Condition.And(parts);
    }

    private Condition term() {
        if (take(OPEN).isEmpty()) {
            return comparison();
        }
        if (++depth > MAX_DEPTH) {
            throw invalid("parentheses are nested more than " + MAX_DEPTH + " deep");
        }
        Condition inner = filter();
        if (take(CLOSE).isEmpty()) {
            throw expected("'and', 'or' or ')'");
        }
        depth--;
        return inner;
    }

    private Condition comparison() {
        comparisons++;
        int start = at;
        int end = pathEnd(start);
        String typed = text.substring(start, end);
        String plain = path(end);
        if (typed.isEmpty()) {
            throw expected("a field");
        }
        Operator operator = Operator.of(take(OPERATOR)
                .orElseThrow(() ->
                        invalid("'" + typed + "' has no operator; expected a field, one of = != < <= > >=, and a value,"
                                + " such as city=Rome or 'delay>120' (a shell needs the quotes)")));
        at = afterBlanks(at);
        boolean isQuoted = isQuote(at);
        Literal value = Literal.of(isQuoted ? quoted() : unquoted(), isQuoted, now);
        reject(Mistakes.inValue(operator, value));
        return new Condition.Comparison(typed, plain, operator, value);
    }

    /** Returns the position after the last character before the next operator or connective that is not in a quoted name. */
    private int pathEnd(int start) {
        int end = start;
        while (end < text.length()
                && match(OPERATOR, end).isEmpty()
                && match(CONNECTIVE, end).isEmpty()) {
            end = startsQuotedName(start, end) ? Math.max(end, closingQuote(end)) + 1 : end + 1;
        }
        return beforeBlanks(start, end);
    }

    private boolean startsQuotedName(int start, int position) {
        return isQuote(position) && (position == start || ".[".indexOf(text.charAt(position - 1)) >= 0);
    }

    /** Reads a path, and returns it with only dots between its names. */
    private String path(int end) {
        int start = at;
        at += match(ROOT, at).map(String::length).orElse(0);
        StringBuilder plain = new StringBuilder();
        // The path with a letter in place of each index and quoted name, which may contain anything.
        StringBuilder outline = new StringBuilder();
        while (at < end) {
            String dot = plain.isEmpty() || text.charAt(at - 1) == '.' ? "" : ".";
            Optional<String> index = match(INDEX, at);
            char shown = 'x';
            if (index.isPresent()) {
                plain.append(dot).append(index.get(), 1, index.get().length() - 1);
                at += index.get().length();
            } else if (match(BRACKETED_NAME, at).isPresent()) {
                at++;
                plain.append(dot).append(quoted());
                if (!text.startsWith("]", at)) {
                    throw expected("']'");
                }
                at++;
            } else if (startsQuotedName(start, at)) {
                plain.append(quoted());
            } else {
                shown = text.charAt(at++);
                plain.append(shown);
            }
            outline.append(shown);
        }
        reject(Mistakes.inPath(outline.toString()));
        return plain.toString();
    }

    private String quoted() {
        int end = closingQuote(at);
        String quote = text.substring(at, at + 1);
        if (end < 0) {
            throw invalid("the quote " + quote + " is not closed");
        }
        String content = text.substring(at + 1, end).replace(quote + quote, quote);
        at = end + 1;
        return content;
    }

    /** Returns -1 if the quote is not closed. A doubled quote stands for itself, as in SQL. */
    private int closingQuote(int opening) {
        char quote = text.charAt(opening);
        int end = text.indexOf(quote, opening + 1);
        while (end >= 0 && end + 1 < text.length() && text.charAt(end + 1) == quote) {
            end = text.indexOf(quote, end + 2);
        }
        return end;
    }

    private String unquoted() {
        int start = at;
        int open = 0;
        for (; at < text.length() && !joinsComparison(at); at++) {
            if (text.charAt(at) == '(') {
                open++;
            } else if (text.charAt(at) == ')') {
                if (open == 0 && depth > 0) {
                    break;
                }
                open--;
            }
        }
        String value = text.substring(start, beforeBlanks(start, at));
        boolean isAlone = comparisons == 1 && at == text.length();
        if (!isAlone && open != 0) {
            throw invalid("the parentheses in '" + value + "' are not balanced; put text in quotes");
        }
        if (!isAlone && value.isEmpty()) {
            throw invalid("a value is missing; write \"\" for empty text");
        }
        return value;
    }

    /** Whether "and" or "or" is at a position, and a comparison follows it. */
    private boolean joinsComparison(int position) {
        Optional<String> connective = match(CONNECTIVE, position);
        if (connective.isEmpty()) {
            return false;
        }
        int start = afterBlanks(position + connective.get().length());
        while (text.startsWith("(", start)) {
            start = afterBlanks(start + 1);
        }
        return match(OPERATOR, afterBlanks(pathEnd(start))).isPresent();
    }

    /** Skips blanks, and then the token if it is there. */
    private Optional<String> take(Pattern token) {
        at = afterBlanks(at);
        Optional<String> found = match(token, at);
        at += found.map(String::length).orElse(0);
        return found;
    }

    private Optional<String> match(Pattern token, int position) {
        Matcher matcher = token.matcher(text).region(position, text.length()).useTransparentBounds(true);
        return matcher.lookingAt() ? Optional.of(matcher.group()) : Optional.empty();
    }

    private boolean isQuote(int position) {
        return position < text.length() && QUOTES.indexOf(text.charAt(position)) >= 0;
    }

    private int afterBlanks(int start) {
        int end = start;
        while (end < text.length() && isBlank(text.charAt(end))) {
            end++;
        }
        return end;
    }

    private int beforeBlanks(int start, int end) {
        int last = end;
        while (last > start && isBlank(text.charAt(last - 1))) {
            last--;
        }
        return last;
    }

    /** Pasted text may have no-break spaces. */
    private static boolean isBlank(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    private void reject(Optional<String> reason) {
        if (reason.isPresent()) {
            throw invalid(reason.get());
        }
    }

    private IllegalArgumentException expected(String what) {
        return invalid("expected " + what
                + (at == text.length() ? " at the end" : " before '" + Words.shortened(text.substring(at), 20) + "'"));
    }

    private IllegalArgumentException invalid(String reason) {
        return new IllegalArgumentException("'" + Words.shortened(text, 200) + "' is not a valid filter: " + reason);
    }
}
