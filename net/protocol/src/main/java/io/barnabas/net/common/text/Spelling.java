package io.barnabas.net.common.text;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds the known name that is most like a misspelled one. */
public final class Spelling {

    private static final int MOST_EDITS = 4;

    private Spelling() {}

    /** Returns the name with the least {@link #distance} from the word, whatever the word's letter case. */
    public static String closest(String word, Collection<String> names) {
        return names.stream()
                .min(Comparator.comparingInt(name -> distance(lower(word), lower(name))))
                .orElseThrow();
    }

    /** Returns the closest name, if it is so close that the word is probably a misspelling of it. */
    public static Optional<String> meant(String word, Collection<String> names) {
        List<String> close = names.stream()
                .filter(name -> !name.equals(word) && isClose(lower(word), lower(name)))
                .sorted()
                .toList();
        return close.isEmpty() ? Optional.empty() : Optional.of(closest(word, close));
    }

    /** Returns the end of a message about an unknown name: {@code ; did you mean orders?}, or nothing if no name is close. */
    public static String suggestion(String word, Collection<String> names) {
        return suggestion(word, names, "");
    }

    /** The same, with other advice for a word to which no name is close. */
    public static String suggestion(String word, Collection<String> names, String otherwise) {
        return meant(word, names).map(name -> "; did you mean " + name + "?").orElse(otherwise);
    }

    private static boolean isClose(String word, String name) {
        int edits = Math.min(MOST_EDITS, word.length() / 3);
        if (Math.abs(word.length() - name.length()) > edits) {
            return false;
        }
        // Two swapped letters are one slip, but two edits.
        boolean isSwapped = Arrays.equals(
                word.chars().sorted().toArray(), name.chars().sorted().toArray());
        return distance(word, name) <= (isSwapped ? Math.max(2, edits) : edits);
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** Returns the number of letters to add, leave out or change to make one word the other (Levenshtein distance). */
    public static int distance(String one, String other) {
        int[] row = new int[other.length() + 1];
        for (int j = 0; j <= other.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= one.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= other.length(); j++) {
                int changed = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(changed, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[other.length()];
    }
}
