package io.barnabas.net.schema.format.value;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;

/**
 * Reads offsets, partitions, ids and other whole numbers. Jackson's {@code asLong} and Java's casts would turn a fraction, a
 * number that is too large, or any text into some other number.
 */
public final class WholeNumber {

    private WholeNumber() {}

    /**
     * Returns a JSON number, or a string of digits, as programs write numbers that a double cannot hold.
     *
     * @param name the field, for the message
     * @throws IllegalArgumentException when it is not a whole number from {@code min} to {@code max}
     */
    public static long of(String name, JsonNode value, long min, long max) {
        return value.isNumber()
                ? within(name, value.asText(), min, max)
                : parse(name, value.isTextual() ? value.asText() : value.toString(), min, max);
    }

    /**
     * Returns the number that a text spells.
     *
     * @throws IllegalArgumentException when the text is not the digits of a number from {@code min} to {@code max}
     */
    public static long parse(String name, String text, long min, long max) {
        if (!text.strip().matches("[-+]?\\d+")) {
            throw invalid(name, text, min, max);
        }
        return within(name, text.strip(), min, max);
    }

    private static long within(String name, String text, long min, long max) {
        return Numbers.parse(text)
                .filter(number -> number.compareTo(BigDecimal.valueOf(min)) >= 0
                        && number.compareTo(BigDecimal.valueOf(max)) <= 0
                        && number.compareTo(BigDecimal.valueOf(number.longValue())) == 0)
                .orElseThrow(() -> invalid(name, text, min, max))
                .longValue();
    }

    private static IllegalArgumentException invalid(String name, String text, long min, long max) {
        return new IllegalArgumentException(name + "=" + text + " is not a whole number"
                + (min == Long.MIN_VALUE ? "" : " from " + min + " to " + max));
    }
}
