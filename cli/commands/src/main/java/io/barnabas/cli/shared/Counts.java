package io.barnabas.cli.shared;

import io.barnabas.net.common.text.Words;

/** Formats numbers of things for sentences. */
public final class Counts {

    private Counts() {}

    /** Returns {@code 1 record}, {@code 2 records} and so on. */
    public static String of(long count, String thing) {
        return Words.count(count, thing);
    }

    /** Returns the thing without its number, in singular or plural. */
    public static String thing(long count, String thing) {
        return Words.thing(count, thing);
    }
}
