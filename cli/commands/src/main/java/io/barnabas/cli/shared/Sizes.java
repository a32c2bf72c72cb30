package io.barnabas.cli.shared;

import io.barnabas.net.common.text.Words;

/** Formats sizes in the units that {@link io.barnabas.net.common.text.AmountText} reads. */
public final class Sizes {

    private Sizes() {}

    /** Returns a number of bytes in the largest unit that fits, such as {@code 512 B} or {@code 1.5 GB}. */
    public static String inWords(long bytes) {
        return Words.size(bytes);
    }
}
