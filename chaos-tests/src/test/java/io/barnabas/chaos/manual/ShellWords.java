package io.barnabas.chaos.manual;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads a line as a shell does, as far as the manual needs: quotes, comments, pipes and redirections. */
final class ShellWords {

    private static final String OPERATORS = "|<>;&()";
    private static final Pattern SUDO = Pattern.compile("^\\s*sudo (-u \\S+ )?");
    /** A command substitution, which is replaced by a number. */
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\([^)]*\\)");

    private final List<List<String>> commands = new ArrayList<>(List.of(new ArrayList<>()));
    private final StringBuilder word = new StringBuilder();
    private boolean inWord;
    /** Whether the next word follows {@code <} or {@code >}, and so is a file instead of an argument. */
    private boolean skipsWord;

    private ShellWords() {}

    /** Returns the words of each command in a line, without a leading {@code sudo}. */
    static List<List<String>> commands(String line) {
        ShellWords words = new ShellWords();
        words.read(SUDO.matcher(line).replaceAll(""));
        return words.commands;
    }

    private void read(String text) {
        String line = SUBSTITUTION.matcher(text).replaceAll("1");
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote != 0) {
                if (c == quote) {
                    quote = 0;
                } else {
                    word.append(c);
                }
            } else if (c == '\'' || c == '"') {
                quote = c;
                inWord = true;
            } else if (c == '#' && !inWord) {
                break;
            } else if (Character.isWhitespace(c)) {
                endWord();
            } else if (OPERATORS.indexOf(c) >= 0) {
                endWord();
                skipsWord = c == '<' || c == '>';
                if (!skipsWord) {
                    commands.add(new ArrayList<>());
                }
            } else {
                word.append(c);
                inWord = true;
            }
        }
        endWord();
    }

    private void endWord() {
        if (inWord && !skipsWord) {
            commands.getLast().add(word.toString());
        }
        skipsWord = skipsWord && !inWord;
        word.setLength(0);
        inWord = false;
    }
}
