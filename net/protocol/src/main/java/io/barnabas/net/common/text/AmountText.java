package io.barnabas.net.common.text;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses amounts: {@code 1_000_000}, {@code 1MB}, {@code 512 KiB}, {@code 5MB/s}, {@code 50%}. Each method accepts only the
 * units of its kind of amount. A KB has 1024 bytes, as in the defaults and limits of Kafka's settings.
 *
 * <p>The parsers throw an {@link IllegalArgumentException} for text that is invalid or ambiguous.
 */
public final class AmountText {

    /** A decimal number without a sign. Underscores may group its digits. */
    static final String DIGITS = "\\d++(?:_\\d++)*+(?:\\.\\d++)?";

    private static final String PREFIXES = "kmgtp";
    private static final Pattern NUMBER = Pattern.compile("[-+]?(?:" + DIGITS + "|\\.\\d+)(?:[eE][-+]?\\d{1,2})?");
    private static final Pattern BYTES =
            Pattern.compile("(-?" + DIGITS + ") *(?:([" + PREFIXES + "])i?)?b?", Pattern.CASE_INSENSITIVE);

    /** In many countries {@code 100.000} is one hundred thousand. */
    private static final Pattern THOUSANDS = Pattern.compile("[-+]?[1-9]\\d{0,2}\\.\\d{3}");

    private static final Pattern BITS = Pattern.compile(".*[KMGTP]i?b");

    private AmountText() {}

    /** Parses a number without a unit. */
    public static BigDecimal number(String text) {
        String digits = text.strip();
        if (!NUMBER.matcher(digits).matches()) {
            throw new IllegalArgumentException("'" + text + "' is not a number such as 1000 or 0.5");
        }
        if (THOUSANDS.matcher(digits).matches()) {
            throw new IllegalArgumentException("'" + digits + "' is ambiguous: write " + digits.replace(".", "")
                    + " if the point separates thousands, or " + digits + "0 if it is a decimal point");
        }
        return decimal(digits);
    }

    /** Returns a {@link #number} that is exactly whole, such as {@code 6.048e+08} or {@code 3.0}; empty for all other text. */
    public static OptionalLong whole(String text) {
        try {
            return OptionalLong.of(number(text).longValueExact());
        } catch (IllegalArgumentException | ArithmeticException e) {
            return OptionalLong.empty();
        }
    }

    static BigDecimal decimal(String digits) {
        return new BigDecimal(digits.replace("_", ""));
    }

    /** Parses a percentage, with or without its sign. */
    public static BigDecimal percent(String text) {
        return number(without(text, "%"));
    }

    /** Parses a number of events per second, with or without {@code /s}. */
    public static BigDecimal perSecond(String text) {
        return number(without(text, "/s"));
    }

    /** Parses the value of a quota in the unit of its limit, which has Kafka's name; an unknown limit is a byte rate. */
    public static BigDecimal quota(String limit, String text) {
        return switch (limit) {
            case "request_percentage" -> percent(text);
            case "max_connections" -> number(text);
            case "controller_mutation_rate", "connection_creation_rate" -> perSecond(text);
            default -> bytesPerSecond(text);
        };
    }

    /** Parses a size. */
    public static BigDecimal bytes(String text) {
        return bytes(text, text.strip());
    }

    /** Parses a number of bytes per second, with or without {@code /s}. */
    public static BigDecimal bytesPerSecond(String text) {
        String size = without(text, "/s");
        if (BITS.matcher(size).matches()) {
            throw new IllegalArgumentException("'" + text + "' is ambiguous: in a rate, a small b usually means bits;"
                    + " give bytes per second, such as 10MB/s");
        }
        return bytes(text, size);
    }

    private static BigDecimal bytes(String text, String size) {
        if (NUMBER.matcher(size).matches()) {
            return number(size);
        }
        Matcher parts = BYTES.matcher(size);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid amount; expected a value such as 1000000, 1MB or 512KiB");
        }
        if (parts.group(2) == null) {
            return number(parts.group(1));
        }
        int power = PREFIXES.indexOf(parts.group(2).toLowerCase(Locale.ROOT)) + 1;
        return decimal(parts.group(1)).multiply(BigDecimal.valueOf(1_024).pow(power));
    }

    private static String without(String text, String unit) {
        String stripped = text.strip();
        int end = stripped.length() - unit.length();
        return stripped.regionMatches(true, end, unit, 0, unit.length())
                ? stripped.substring(0, end).strip()
                : stripped;
    }
}
