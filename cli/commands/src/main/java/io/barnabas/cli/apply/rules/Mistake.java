package io.barnabas.cli.apply.rules;

import java.util.Comparator;

/**
 * A reason why a file cannot be applied.
 *
 * @param line counted from 1
 */
public record Mistake(int line, String message) implements Comparable<Mistake> {

    private static final Comparator<Mistake> ORDER =
            Comparator.comparingInt(Mistake::line).thenComparing(Mistake::message);

    @Override
    public int compareTo(Mistake other) {
        return ORDER.compare(this, other);
    }
}
