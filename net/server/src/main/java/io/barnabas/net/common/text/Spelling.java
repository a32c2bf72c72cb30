package io.barnabas.net.common.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;

/** Finds the known name that is most like a misspelled one. */
public final class Spelling {

    private Spelling() {}

    /** Returns the name with the least {@link #distance} from the word, whatever the word's letter case. */
    public static String closest(String word, Collection<String> names) {
        return names.stream()
                .min(Comparator.comparingInt(name -> distance(lower(word), lower(name))))
                .orElseThrow();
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
