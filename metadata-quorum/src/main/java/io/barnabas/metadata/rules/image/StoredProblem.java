package io.barnabas.metadata.rules.image;

import io.barnabas.metadata.rules.codec.Tag;

/**
 * A problem that the last check of a link has found in something other than a mirror partition.
 *
 * @param check the name of the check, whose next result replaces this problem
 * @param kind the name of the problem's kind in the link's status
 */
public record StoredProblem(
        @Tag(1) String check,
        @Tag(2) String kind,
        @Tag(3) String text,
        @Tag(4) String advice) {

    /** The most problems of one link. */
    public static final int MOST = 200;

    private static final int MOST_CHARACTERS = 4_000;

    public StoredProblem {
        text = shortened(text);
        advice = shortened(advice);
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= MOST_CHARACTERS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MOST_CHARACTERS));
    }
}
