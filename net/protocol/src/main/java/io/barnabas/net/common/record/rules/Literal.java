package io.barnabas.net.common.record.rules;

import com.fasterxml.jackson.core.JsonToken;
import io.barnabas.net.common.text.DurationText;
import io.barnabas.net.common.text.FieldPath;
import io.barnabas.net.common.text.TimeText;
import io.barnabas.net.schema.format.value.DateTimeText;
import io.barnabas.net.schema.format.value.Numbers;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The typed value of a comparison: a number, a time or text.
 *
 * @param time also present for a number that counts from 1970
 * @param now the time that words and times of day count from
 */
record Literal(String text, boolean isQuoted, Optional<BigDecimal> number, Optional<Instant> time, Instant now) {

    /** A number as serializers write it into a string. 007, +4930123 and 12e345 are ids, phone numbers and hashes. */
    private static final Pattern SERIALIZED = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]\\d+)?");

    private static final Pattern PREFIXED = Pattern.compile("\\+|-?0\\d");
    private static final Pattern TIME_OF_DAY = Pattern.compile("\\d\\d?:");
    private static final Pattern YEAR_OR_MONTH = Pattern.compile("\\d{4}(-\\d\\d)?");
    private static final Pattern ISO_HOUR = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d");
    private static final Pattern ISO_TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d([T ]\\d\\d:.*)?");

    /** A count outside these years may have another unit: the year 9999 in milliseconds is 1978 in microseconds. */
    private static final Instant FIRST_COUNTED = Instant.parse("1980-01-01T00:00:00Z");

    private static final Instant LAST_COUNTED = Instant.parse("2200-01-01T00:00:00Z");

    static Literal of(String text, boolean isQuoted, Instant now) {
        Optional<BigDecimal> number = Numbers.parse(text);
        if (number.isPresent()) {
            return new Literal(text, isQuoted, number, counted(text), now);
        }
        try {
            return new Literal(text, isQuoted, number, Optional.of(typedTime(text, now)), now);
        } catch (DateTimeException | IllegalArgumentException e) {
            return new Literal(text, isQuoted, number, Optional.empty(), now);
        }
    }

    /** Parses a time, or throws a {@link DateTimeException} or an {@link IllegalArgumentException} with the reason. */
    static Instant typedTime(String text, Instant now) {
        return TimeText.isRelative(text)
                ? now.minus(DurationText.parse(text.substring(1)))
                : TimeText.instant(ISO_HOUR.matcher(text).matches() ? text + ":00" : text, now);
    }

    boolean isText() {
        return number.isEmpty() && time.isEmpty();
    }

    /** Compares a field with this value. All operators use the result. */
    Relation compare(FieldPath.Value field) {
        if (field.token().isScalarValue() && field.text().equals(text)) {
            return Relation.EQUAL;
        }
        if (isText()
                || (YEAR_OR_MONTH.matcher(text).matches()
                        && ISO_TIME.matcher(field.text()).matches())) {
            return compareText(field);
        }
        Optional<BigDecimal> other = Numbers.parse(field.text());
        if (number.isPresent() && other.isPresent()) {
            Relation relation = Relation.of(other.get().compareTo(number.get()));
            return relation == Relation.EQUAL && spellingMatters(field) ? Relation.TIED : relation;
        }
        if (number.isPresent()
                && (field.text().equals("Infinity") || field.text().equals("-Infinity"))) {
            return field.text().startsWith("-") ? Relation.LESS : Relation.GREATER;
        }
        return time.flatMap(wanted -> (other.isPresent() ? counted(field.text()) : written(field.text()))
                        .map(found -> Relation.of(found.compareTo(wanted))))
                .orElse(Relation.INCOMPARABLE);
    }

    private boolean spellingMatters(FieldPath.Value field) {
        return field.token() == JsonToken.VALUE_STRING
                && (isQuoted
                        || PREFIXED.matcher(text).lookingAt()
                        || !SERIALIZED.matcher(field.text()).matches());
    }

    private Relation compareText(FieldPath.Value field) {
        if ((text.equals("null") && !isQuoted)
                || (field.token().isBoolean() && (text.equals("true") || text.equals("false")))) {
            return Relation.DIFFERENT;
        }
        // The order of a time and a word means nothing, but a year or a month sorts just before its days.
        boolean isTime = ISO_TIME.matcher(field.text()).matches()
                && !YEAR_OR_MONTH.matcher(text).matches()
                && !text.isEmpty();
        return field.token() == JsonToken.VALUE_STRING && !isTime
                ? Relation.of(field.text().compareTo(text))
                : Relation.INCOMPARABLE;
    }

    /** Reads a field as a time. A time of day is comparable only with another one. */
    private Optional<Instant> written(String field) {
        try {
            DateTimeText parts = DateTimeText.parse(ISO_HOUR.matcher(field).matches() ? field + ":00" : field);
            return parts.date().isPresent() || TIME_OF_DAY.matcher(text).lookingAt()
                    ? Optional.of(TimeText.instant(parts, now))
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<Instant> counted(String number) {
        try {
            return Optional.of(TimeText.instant(number, Instant.EPOCH))
                    .filter(time -> !time.isBefore(FIRST_COUNTED) && time.isBefore(LAST_COUNTED));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
