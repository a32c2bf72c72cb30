package io.barnabas.metadata.rules.regex;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;

/**
 * Compiles a client's regular expression within a limit of memory. RE2/J writes counted repetitions out and has no limit of
 * its own: three nested ones of twenty characters in all would fill a node's heap.
 */
public final class BoundedRegex {

    private static final long MAX_SIZE = 200_000;
    private static final Pattern REPETITION = Pattern.compile("(\\)|\\\\E)?\\{(?:\\d+,)?(\\d{1,4}),?\\}");

    private BoundedRegex() {}

    /** @throws PatternSyntaxException when the expression is invalid or too large */
    public static Pattern compile(String expression) {
        if (size(expression) > MAX_SIZE) {
            throw new PatternSyntaxException("it is too long when its repetitions are expanded", expression);
        }
        return Pattern.compile(expression);
    }

    /** An upper bound of the length written out: a repeated group counts as if it held all that stands before it. */
    private static long size(String expression) {
        long size = 0;
        int counted = 0;
        Matcher repetition = REPETITION.matcher(expression);
        while (size <= MAX_SIZE && repetition.find()) {
            int times = Math.max(1, Integer.parseInt(repetition.group(2)));
            size += repetition.start() - counted;
            size = repetition.group(1) == null ? size + times : size * times;
            counted = repetition.end();
        }
        return size + expression.length() - counted;
    }
}
