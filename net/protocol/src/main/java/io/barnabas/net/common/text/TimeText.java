package io.barnabas.net.common.text;

import io.barnabas.net.schema.format.value.DateTimeText;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses points in time as people type them and programs write them, in UTC unless they name a zone: the forms of
 * {@link DateTimeText}, counts since 1970 with or without {@code @}, and words such as {@code yesterday}.
 */
public final class TimeText {

    private static final Pattern NUMBER = Pattern.compile("\\d{1,30}(\\.\\d{1,30})?([eE]\\+?\\d{1,2})?");

    /** Digits that are a date, with or without a time. As a count since 1970 they would be in 1970, or centuries ahead. */
    private static final Pattern DATE_DIGITS = Pattern.compile("((?:19|20)\\d{6})(?:(\\d{6})(\\d{3})?)?");

    private static final Pattern MINUTE_DIGITS =
            Pattern.compile("(19|20)\\d\\d(0[1-9]|1[0-2])(0[1-9]|[12]\\d|3[01])([01]\\d|2[0-3])[0-5]\\d");

    /** From 1973 on, seconds, milliseconds, microseconds and nanoseconds since 1970 have numbers of their own. */
    private static final long LEAST_SECONDS = 100_000_000L;

    private static final long LEAST_MILLIS = 100_000_000_000L;
    private static final long LEAST_MICROS = 100_000_000_000_000L;
    private static final long LEAST_NANOS = 100_000_000_000_000_000L;

    private TimeText() {}

    /**
     * Returns a time in milliseconds since 1970.
     *
     * @param now the day that {@code 10:00}, {@code today} and {@code yesterday} count from
     * @throws DateTimeException that gives the reason, when the text is not a time or is ambiguous
     */
    public static long parse(String text, Instant now) {
        return millis(instant(text, now));
    }

    /** Returns a time as {@link #parse} does, but with its fraction of a millisecond. */
    public static Instant instant(String text, Instant now) {
        String stripped = text.strip().replaceFirst("^@(?=\\d)", "");
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        return switch (stripped.toLowerCase(Locale.ROOT)) {
            case "now" -> now;
            case "today" -> utc(today.atStartOfDay());
            case "yesterday" -> utc(today.minusDays(1).atStartOfDay());
            default ->
                NUMBER.matcher(stripped).matches() ? number(stripped) : instant(DateTimeText.parse(stripped), now);
        };
    }

    /** Completes a time that lacks a date or a zone. */
    public static Instant instant(DateTimeText time, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, time.zone().orElse(ZoneOffset.UTC));
        return time.toInstant(today, ZoneOffset.UTC);
    }

    /** Whether a text has the form of a duration before now, such as {@code -10m}. */
    public static boolean isRelative(String text) {
        return text.matches("-\\d[\\d_.]* ?[a-zA-Z].*");
    }

    /** Whether a number can be a time after 1973, in seconds or a smaller unit. */
    public static boolean countsFrom1970(long number) {
        return number >= LEAST_SECONDS;
    }

    private static Instant utc(LocalDateTime time) {
        return time.toInstant(ZoneOffset.UTC);
    }

    static long millis(Instant instant) {
        try {
            return instant.toEpochMilli();
        } catch (ArithmeticException e) {
            throw new DateTimeException("the year is out of range", e);
        }
    }

    /** Parses a count since 1970 in any usual unit, or the digits of a date. */
    private static Instant number(String digits) {
        Matcher date = DATE_DIGITS.matcher(digits);
        if (date.matches()) {
            String clock = date.group(2) == null ? "" : "T" + date.group(2);
            return instant(
                    DateTimeText.parse(date.group(1) + clock + (date.group(3) == null ? "" : "." + date.group(3))),
                    Instant.EPOCH);
        }
        if (MINUTE_DIGITS.matcher(digits).matches()) {
            throw new DateTimeException("it could be a date without seconds, or a time in 1976 in milliseconds");
        }
        BigDecimal count = new BigDecimal(digits);
        if (count.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
            throw new DateTimeException("the number is too large for a time");
        }
        if (countsFrom1970(count.longValue())) {
            BigDecimal millis = count.movePointRight(power(count.longValue()));
            return Instant.ofEpochMilli(millis.longValue())
                    .plusNanos(
                            millis.remainder(BigDecimal.ONE).movePointRight(6).longValue());
        }
        // Spreadsheets count days, with the time as their fraction.
        if (count.stripTrailingZeros().scale() > 0) {
            throw new DateTimeException("the number is too small for seconds since 1970");
        }
        return Instant.ofEpochMilli(count.longValue());
    }

    /** Returns the power of ten that turns a count into milliseconds. */
    private static int power(long count) {
        if (count < LEAST_MILLIS) {
            return 3;
        } else if (count < LEAST_MICROS) {
            return 0;
        }
        return count < LEAST_NANOS ? -3 : -6;
    }
}
