package io.barnabas.net.common.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Parses lengths of time: {@code 30s}, {@code 5m}, {@code 1h30m}, {@code 7 days}, {@code 1.5h}, or ISO 8601 as {@code PT1H30M}.
 * The result is a whole number of milliseconds that fits a {@code long}.
 */
public final class DurationText {

    private static final Pattern PART = Pattern.compile(
            "\\G(" + AmountText.DIGITS + ") ?"
                    + "(ms|millis|milliseconds?|s|secs?|seconds?|m|mins?|minutes?|h|hours?|d|days?|w|weeks?)(?![a-z]) ?",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern CALENDAR_UNIT = Pattern.compile("(?i)\\d ?(mo|mon|months?|y|yrs?|years?)(?![a-z])");
    private static final long SECOND_MS = 1_000;
    private static final long DAY_MS = 86_400_000;

    private DurationText() {}

    /**
     * Returns the length of time that a text spells. A fraction of a millisecond is rounded up, so that no wait ends early.
     *
     * @throws IllegalArgumentException when the text is not a length of time, or is ambiguous
     */
    public static Duration parse(String text) {
        return Duration.ofMillis(
                exactMillis(text).setScale(0, RoundingMode.CEILING).longValueExact());
    }

    /** Whether any part of a text has a fraction of a millisecond. It throws as {@link #parse} does. */
    public static boolean hasFraction(String text) {
        // A sum has the largest scale of its terms.
        return exactMillis(text).scale() > 0;
    }

    private static BigDecimal exactMillis(String text) {
        String stripped = text.strip();
        List<MatchResult> parts = PART.matcher(stripped).results().toList();
        try {
            BigDecimal millis =
                    !parts.isEmpty() && parts.getLast().end() == stripped.length() ? sum(text, parts) : iso(stripped);
            if (millis.signum() < 0) {
                throw invalid(text, "; it is negative");
            }
            if (millis.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
                throw invalid(text, "; it is too long");
            }
            return millis;
        } catch (DateTimeException e) {
            throw invalid(
                    text,
                    CALENDAR_UNIT.matcher(text).find() ? "; months and years differ in length, so write days" : "");
        }
    }

    private static IllegalArgumentException invalid(String text, String reason) {
        return new IllegalArgumentException(
                "'" + text + "' is not a valid duration such as 30s, 5m, 2h, 7d or PT1H30M" + reason);
    }

    private static BigDecimal iso(String text) {
        Duration duration = Duration.parse(text);
        return BigDecimal.valueOf(duration.toSeconds())
                .add(BigDecimal.valueOf(duration.toNanosPart(), 9))
                .movePointRight(3)
                .stripTrailingZeros();
    }

    private static BigDecimal sum(String text, List<MatchResult> parts) {
        // Months would be the first part, and seconds would not follow them directly: 1H30M and 1M30S have minutes.
        if (parts.getFirst().group(2).equals("M")
                && (parts.size() == 1 || millis(parts.get(1).group(2)) > SECOND_MS)) {
            throw new IllegalArgumentException("'" + text + "' is ambiguous: M can mean minutes or months; write "
                    + parts.getFirst().group(1) + "m for minutes, or days such as 30d");
        }
        BigDecimal sum = BigDecimal.ZERO;
        for (MatchResult part : parts) {
            long unit = millis(part.group(2));
            BigDecimal amount = unit == 1 ? AmountText.number(part.group(1)) : AmountText.decimal(part.group(1));
            sum = sum.add(amount.multiply(BigDecimal.valueOf(unit)).stripTrailingZeros());
        }
        return sum;
    }

    private static long millis(String written) {
        String unit = written.toLowerCase(Locale.ROOT);
        if (unit.equals("ms") || unit.startsWith("milli")) {
            return 1;
        }
        return switch (unit.charAt(0)) {
            case 's' -> SECOND_MS;
            case 'm' -> 60 * SECOND_MS;
            case 'h' -> 3_600 * SECOND_MS;
            case 'd' -> DAY_MS;
            default -> 7 * DAY_MS;
        };
    }
}
