package io.barnabas.net.common.text;

import io.barnabas.net.schema.format.value.DateTimeText;
import io.barnabas.net.schema.format.value.Zones;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses times by a pattern of {@link DateTimeFormatter}, in UTC unless the pattern has a zone. It refuses what that class would
 * adjust silently, such as February 30 or a time that the clocks skip.
 */
public final class TimePattern {

    private static final Pattern QUOTED = Pattern.compile("'[^']*'");
    private static final Pattern ZONE_NAME = Pattern.compile("(?<!z)z{1,3}(?!z)");
    private static final Pattern ABBREVIATION = Pattern.compile("[A-Za-z]{1,5}(?![\\w/+-])");

    /** Java reads two digits as 2000 to 2099, and POSIX reads 69 to 99 as 1969 to 1999. */
    private static final int FIRST_AMBIGUOUS_YEAR = 2069;

    private final String pattern;

    /** The pattern with its quoted text blanked out. */
    private final String letters;

    private final DateTimeFormatter english;
    private final DateTimeFormatter local;
    private final Optional<DateTimeFormatter> beforeZoneName;
    private final boolean hasShortYear;

    private TimePattern(String pattern, Locale locale) {
        this.pattern = pattern;
        this.letters = QUOTED.matcher(pattern).replaceAll(text -> " ".repeat(text.end() - text.start()));
        this.english = formatter(pattern);
        this.local = english.withLocale(locale);
        this.beforeZoneName = ZONE_NAME
                .matcher(letters)
                .results()
                .findFirst()
                .map(zone -> formatter(pattern.substring(0, zone.start())));
        this.hasShortYear = has("(?<![yu])(yy|uu)(?![yu])");
    }

    /**
     * Returns the parser of a pattern.
     *
     * @param locale the language of the names of months and days, where they are not English
     * @throws IllegalArgumentException when the pattern is invalid, or has a letter that is a common mistake for another
     */
    public static TimePattern of(String pattern, Locale locale) {
        if (pattern.matches(".*%[A-Za-z].*")) {
            throw new IllegalArgumentException(
                    "expected a Java pattern such as 'yyyy-MM-dd HH:mm:ss', not a strftime pattern");
        }
        TimePattern parsed = new TimePattern(pattern, locale);
        refuse(parsed.has("[YwW]"), "Y, w and W count weeks, which differ between countries; the year is yyyy");
        refuse(
                parsed.has("[hK]") && !parsed.has("[aB]"),
                "hh is the hour from 1 to 12, and needs 'a' for AM and PM; the hour from 0 to 23 is HH");
        refuse(parsed.has("[Hh][:.]MM"), "MM is the month; minutes are mm");
        refuse(parsed.has("S") && !parsed.has("s"), "SS is a fraction of a second; seconds are ss");
        refuse(
                parsed.has("D") && parsed.has("[ML]") && !parsed.has("d"),
                "DD is the day of the year; the day of the month is dd");
        refuse(parsed.has("d") && parsed.has("m") && !parsed.has("[ML]"), "mm is the minute; the month is MM");
        return parsed;
    }

    private static DateTimeFormatter formatter(String pattern) {
        return new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(pattern)
                .toFormatter(Locale.ENGLISH);
    }

    private boolean has(String expression) {
        return Pattern.compile(expression).matcher(letters).find();
    }

    private static void refuse(boolean isMistaken, String reason) {
        if (isMistaken) {
            throw new IllegalArgumentException(reason);
        }
    }

    /**
     * Returns a time in milliseconds since 1970.
     *
     * @throws DateTimeException that gives the reason, when the text does not match, or is impossible or ambiguous
     */
    public long parse(String text) {
        ParsePosition position = new ParsePosition(0);
        boolean isEnglish = english.parseUnresolved(text, position) != null && position.getIndex() == text.length();
        DateTimeFormatter formatter = isEnglish ? english : local;
        TemporalAccessor resolved;
        try {
            resolved = formatter.parse(text);
        } catch (DateTimeParseException e) {
            throw new DateTimeException(
                    e.getCause() == null
                            ? "it does not match '" + pattern + "' at character " + (e.getErrorIndex() + 1)
                            : e.getCause().getMessage(),
                    e);
        }
        TemporalAccessor written = formatter.parseUnresolved(text, new ParsePosition(0));
        LocalDateTime time = localTime(resolved, written);
        ZoneOffset offset = resolved.query(TemporalQueries.offset());
        ZoneId region = resolved.query(TemporalQueries.zoneId());
        if (region == null) {
            return TimeText.millis(time.toInstant(offset == null ? ZoneOffset.UTC : offset));
        }
        Optional<String> abbreviation = abbreviation(text, formatter.getLocale());
        if (offset == null) {
            return TimeText.millis(
                    DateTimeText.resolve(time, abbreviation.map(Zones::parse).orElse(region)));
        }
        if (abbreviation.isEmpty() && !region.getRules().isValidOffset(time, offset)) {
            throw new DateTimeException("the offset of " + region + " at that time is not " + offset);
        }
        return TimeText.millis(time.toInstant(offset));
    }

    private LocalDateTime localTime(TemporalAccessor resolved, TemporalAccessor written) {
        LocalDate date = resolved.query(TemporalQueries.localDate());
        LocalTime clock = resolved.query(TemporalQueries.localTime());
        if (date == null) {
            throw new DateTimeException("'" + pattern + "' is missing the year, the month or the day");
        }
        if (clock == null && hasTimeField(written)) {
            throw new DateTimeException("'" + pattern + "' gives only a part of the time of day");
        }
        // The formatter moves February 30 to the end of the month, and 24:00 to the next day.
        boolean isEndOfDay =
                written.isSupported(ChronoField.HOUR_OF_DAY) && written.getLong(ChronoField.HOUR_OF_DAY) == 24;
        LocalDate day = isEndOfDay ? date.minusDays(1) : date;
        if (written.isSupported(ChronoField.DAY_OF_MONTH)
                && written.getLong(ChronoField.DAY_OF_MONTH) != day.getDayOfMonth()) {
            throw new DateTimeException("that month has only " + day.lengthOfMonth() + " days");
        }
        if (hasShortYear && day.getYear() >= FIRST_AMBIGUOUS_YEAR) {
            throw new DateTimeException("the year can be " + (day.getYear() - 100) + " or " + day.getYear()
                    + "; write it with four digits");
        }
        return date.atTime(clock == null ? LocalTime.MIDNIGHT : clock);
    }

    /** Whether the text has any part of a time of day, which a pattern such as {@code yyyy-MM-dd[ HH:mm]} leaves open. */
    private static boolean hasTimeField(TemporalAccessor written) {
        return Stream.of(ChronoField.values()).anyMatch(field -> field.isTimeBased() && written.isSupported(field));
    }

    /** Returns the abbreviation of the zone as it is written: the formatter picks any region that uses it. */
    private Optional<String> abbreviation(String text, Locale locale) {
        return beforeZoneName.flatMap(formatter -> {
            ParsePosition position = new ParsePosition(0);
            if (formatter.withLocale(locale).parseUnresolved(text, position) == null) {
                return Optional.empty();
            }
            Matcher name = ABBREVIATION.matcher(text).region(position.getIndex(), text.length());
            return name.lookingAt() ? Optional.of(name.group()) : Optional.empty();
        });
    }
}
