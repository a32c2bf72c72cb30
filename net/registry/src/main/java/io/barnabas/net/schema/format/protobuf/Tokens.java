package io.barnabas.net.schema.format.protobuf;

import io.barnabas.net.schema.format.SchemaException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The scanner of a .proto text without comments. The caller says what it expects, because every keyword can also be a name. */
final class Tokens {
    private static final Pattern WORD = Pattern.compile("(?:-\\s*+)?[\\w-]++");
    private static final Pattern LITERAL = Pattern.compile("(?:\\d++\\.?+\\d*+|\\.\\d++)[eE]\\+\\w++|[\\w.-]++");
    private static final Pattern INTEGER =
            Pattern.compile("(?:0[xX](?<hex>\\p{XDigit}++)|(?<octal>0[0-7]++)|\\d++)\\b");
    private static final Pattern NUMERIC_ESCAPE =
            Pattern.compile("[0-7]{1,3}|[xX]\\p{XDigit}{1,2}|u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4}");

    private final String text;
    private final Matcher matcher;
    private final boolean splitsKeywords;
    private int at;

    /** @param splitsKeywords whether {@code stream.a.B} is a keyword and a name, as for protoc, and not one name */
    Tokens(String text, boolean splitsKeywords) {
        this.text = text;
        this.matcher = WORD.matcher(text);
        this.splitsKeywords = splitsKeywords;
    }

    /** Skips white space, and returns whether the text has ended. */
    boolean isAtEnd() {
        while (at < text.length() && " \t\r\n\f\013".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at == text.length();
    }

    /** Whether the next character is one of these. */
    boolean isAt(String characters) {
        return !isAtEnd() && characters.indexOf(text.charAt(at)) >= 0;
    }

    boolean isAt(Pattern pattern) {
        return !isAtEnd() && matches(pattern);
    }

    boolean isAtString() {
        return isAt("\"'");
    }

    private boolean matches(Pattern pattern) {
        return matcher.usePattern(pattern).region(at, text.length()).lookingAt();
    }

    boolean take(char symbol) {
        boolean found = !isAtEnd() && text.charAt(at) == symbol;
        at += found ? 1 : 0;
        return found;
    }

    boolean take(String keyword) {
        if (isAtEnd() || !text.startsWith(keyword, at)) {
            return false;
        }
        int end = at + keyword.length();
        char next = end < text.length() ? text.charAt(end) : ' ';
        if (Character.isLetterOrDigit(next) || next == '_' || (!splitsKeywords && (next == '.' || next == '-'))) {
            return false;
        }
        at = end;
        return true;
    }

    void expect(char symbol) throws SchemaException {
        require(take(symbol), "expected '" + symbol + "'");
    }

    private String read(Pattern pattern, String what) throws SchemaException {
        require(isAt(pattern), "expected " + what);
        at = matcher.end();
        return matcher.group();
    }

    /** Reads a simple name. Stored schemas can have it in parentheses or brackets. */
    String word() throws SchemaException {
        if (!isAt("([")) {
            String word = read(WORD, "a name");
            return word.startsWith("-") ? "-" + word.substring(1).strip() : word;
        }
        char end = character() == '(' ? ')' : ']';
        String word = read(LITERAL, "a name");
        expect(end);
        return word;
    }

    /** Reads a name that may have dots. */
    String name() throws SchemaException {
        StringBuilder name = new StringBuilder(isAt(".") ? "" : word());
        while (take('.')) {
            name.append('.').append(isAt(WORD) ? word() : "");
        }
        return name.toString();
    }

    /** Reads a value without quotes. The canonical text has no plus sign in an exponent. */
    String literal() throws SchemaException {
        return (take('-') ? "-" : "") + read(LITERAL, "a value").replace("+", "");
    }

    int integer() throws SchemaException {
        String sign = take('-') ? "-" : "";
        String digits = read(INTEGER, "an integer");
        String hex = matcher.group("hex");
        try {
            return hex != null
                    ? Integer.parseInt(sign + hex, 16)
                    : Integer.parseInt(sign + digits, matcher.group("octal") != null ? 8 : 10);
        } catch (NumberFormatException e) {
            throw error("expected an integer of 32 bits");
        }
    }

    /** Reads adjacent strings as one. Each escaped byte becomes one character, as stored canonical texts have it. */
    String string() throws SchemaException {
        require(isAtString(), "expected a quoted string");
        StringBuilder value = new StringBuilder();
        while (isAtString()) {
            char quote = character();
            for (char c = character(); c != quote; c = character()) {
                value.appendCodePoint(c == '\\' ? escape() : c);
            }
        }
        return value.toString();
    }

    private int escape() throws SchemaException {
        if (matches(NUMERIC_ESCAPE)) {
            String digits = read(NUMERIC_ESCAPE, "an escape");
            return Character.isDigit(digits.charAt(0))
                    ? Integer.parseInt(digits, 8)
                    : Integer.parseInt(digits.substring(1), 16);
        }
        char c = character();
        require(c != 'x' && c != 'X', "expected a hexadecimal digit");
        int control = "abfnrtv".indexOf(c);
        return control < 0 ? c : "\007\b\f\n\r\t\013".charAt(control);
    }

    private char character() throws SchemaException {
        require(at < text.length(), "a string is not closed");
        return text.charAt(at++);
    }

    void require(boolean condition, String message) throws SchemaException {
        if (!condition) {
            throw error(message);
        }
    }

    SchemaException error(String message) {
        long line = 1 + text.chars().limit(at).filter(c -> c == '\n').count();
        int column = at - text.lastIndexOf('\n', at - 1);
        return new SchemaException("Syntax error in schema:" + line + ":" + column + ": " + message);
    }
}
