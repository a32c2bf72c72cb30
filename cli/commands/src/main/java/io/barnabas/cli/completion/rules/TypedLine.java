package io.barnabas.cli.completion.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The words of a command line that is being typed in a shell. Quotes and backslashes are removed, and {@code ~/} and variables of
 * the environment are replaced. Nothing is run: {@code $(...)} and unknown variables stay as they are written.
 */
public final class TypedLine {

    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+))");
    private static final Pattern PLAIN = Pattern.compile("[\\w%+=:,./@-]|[^\\p{ASCII}]");
    private static final String SPECIAL_IN_DOUBLE_QUOTES = "$`\"\\";

    private enum Quote {
        NONE,
        SINGLE,
        DOUBLE
    }

    private final Map<String, String> environment;
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean isInWord;
    private Quote quote = Quote.NONE;
    private boolean isEscaped;

    private final int index;
    private final String prefix;
    private final Quote quoteAtCursor;
    private final boolean isEscapedAtCursor;

    /** Reads the text before the cursor, and the text after it. */
    public TypedLine(String before, String after, Map<String, String> environment) {
        this.environment = environment;
        read(before);
        index = words.size();
        prefix = word.toString();
        quoteAtCursor = quote;
        isEscapedAtCursor = isEscaped;
        isInWord = true;
        read(after);
        endWord();
    }

    /** Returns all words, beginning with the program's name. */
    public List<String> words() {
        return List.copyOf(words);
    }

    /** Returns the index of the word at the cursor. */
    public int index() {
        return index;
    }

    /** Returns the part of that word that is before the cursor. */
    public String prefix() {
        return prefix;
    }

    /** Returns what to type at the cursor so that the shell adds exactly this text to the word. */
    public String quoted(String text) {
        StringBuilder typed = new StringBuilder();
        text.codePoints().mapToObj(Character::toString).forEach(letter -> typed.append(quotedLetter(letter)));
        // The common beginning of several quoted names may have ended with a backslash.
        return isEscapedAtCursor && typed.indexOf("\\") == 0 ? typed.substring(1) : typed.toString();
    }

    /** Whether {@link #quoted} can add the text: a backslash at the cursor has to be the one that the text needs. */
    public boolean canAdd(String text) {
        return !isEscapedAtCursor
                || (!text.isEmpty() && quotedLetter(text.substring(0, 1)).startsWith("\\"));
    }

    private String quotedLetter(String letter) {
        return switch (quoteAtCursor) {
            case NONE -> PLAIN.matcher(letter).matches() ? letter : "\\" + letter;
            case SINGLE -> letter.equals("'") ? "'\\''" : letter;
            case DOUBLE -> {
                // Within double quotes, a backslash that prevents history expansion would stay in the word.
                if (letter.equals("!")) {
                    yield "\"\\!\"";
                }
                yield SPECIAL_IN_DOUBLE_QUOTES.contains(letter) ? "\\" + letter : letter;
            }
        };
    }

    private void read(String text) {
        int at = 0;
        while (at < text.length()) {
            at += isEscaped || quote == Quote.SINGLE ? readLiteral(text.charAt(at)) : readSyntax(text, at);
        }
    }

    private int readLiteral(char letter) {
        if (!isEscaped && letter == '\'') {
            quote = Quote.NONE;
        } else if (isEscaped && quote == Quote.DOUBLE && SPECIAL_IN_DOUBLE_QUOTES.indexOf(letter) < 0) {
            add("\\" + letter);
        } else if (!isEscaped || letter != '\n') {
            add(String.valueOf(letter));
        }
        isEscaped = false;
        return 1;
    }

    /** Returns the number of characters that were read. */
    private int readSyntax(String text, int at) {
        char letter = text.charAt(at);
        Matcher variable = VARIABLE.matcher(text).region(at, text.length());
        if (variable.lookingAt()) {
            add(environment.getOrDefault(
                    Objects.requireNonNullElse(variable.group(1), variable.group(2)), variable.group()));
            return variable.end() - at;
        }
        if (letter == '\\') {
            isEscaped = true;
        } else if (letter == '"') {
            quote = quote == Quote.DOUBLE ? Quote.NONE : Quote.DOUBLE;
            isInWord = true;
        } else if (letter == '\'' && quote == Quote.NONE) {
            quote = Quote.SINGLE;
            isInWord = true;
        } else if (Character.isWhitespace(letter) && letter <= ' ' && quote == Quote.NONE) {
            endWord();
        } else if (!isInWord && text.startsWith("~/", at)) {
            add(environment.getOrDefault("HOME", "~"));
        } else {
            add(String.valueOf(letter));
        }
        return 1;
    }

    private void add(String text) {
        word.append(text);
        isInWord = true;
    }

    private void endWord() {
        if (isInWord) {
            words.add(word.toString());
        }
        word.setLength(0);
        isInWord = false;
    }
}
