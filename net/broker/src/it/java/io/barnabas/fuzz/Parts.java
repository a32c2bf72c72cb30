package io.barnabas.fuzz;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The encoding of several byte strings in one input of a fuzzer. A separator survives insertions, which a length would not. */
public final class Parts {

    /** Two bytes that never occur in UTF-8, read as ISO 8859-1. */
    private static final String SEPARATOR = "\u00fe\u00fd";

    private Parts() {}

    public static byte[] join(byte[]... parts) {
        return Stream.of(parts)
                .map(part -> new String(part, StandardCharsets.ISO_8859_1))
                .collect(Collectors.joining(SEPARATOR))
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns exactly {@code count} parts: missing ones are empty, and the last one has the rest of the input. */
    public static List<byte[]> split(byte[] input, int count) {
        List<byte[]> parts = new ArrayList<>();
        for (String part : new String(input, StandardCharsets.ISO_8859_1).split(SEPARATOR, count)) {
            parts.add(part.getBytes(StandardCharsets.ISO_8859_1));
        }
        while (parts.size() < count) {
            parts.add(new byte[0]);
        }
        return parts;
    }
}
