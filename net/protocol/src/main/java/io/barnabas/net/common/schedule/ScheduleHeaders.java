package io.barnabas.net.common.schedule;

import io.barnabas.net.common.text.DurationText;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;

/**
 * Parses the headers with which a producer schedules a record. Stored records are parsed again by every new leader, so a later
 * release must give each accepted value the same meaning. A time is never guessed: a wrong guess would deliver early.
 */
public final class ScheduleHeaders {

    /** Begins the names of all these headers. Other names that begin so are reserved for the records of the nodes. */
    public static final String PREFIX = "barnabas.deliver.";

    public static final String AT = PREFIX + "at";
    public static final String AFTER = PREFIX + "after";
    public static final String CANCEL = PREFIX + "cancel";
    public static final String REPLACE = PREFIX + "replace";

    /** The longest value of one of these headers. */
    public static final int MAX_VALUE_BYTES = 100;

    private static final Set<String> NAMES = Set.of(AT, AFTER, CANCEL, REPLACE);
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");
    private static final Pattern PRINTABLE = Pattern.compile("[ -~]*");

    /** A time whose offset has no colon, as the %z of strftime prints it. */
    private static final Pattern BASIC_OFFSET = Pattern.compile("(T[0-9:.]+[+-][0-9]{2})([0-9]{2})$");

    /** Milliseconds since 1970 have this many digits from 2001 to 2286. */
    private static final int MILLIS_DIGITS = 13;

    private static final String EXPECTED_TIME =
            "expected milliseconds since 1970, or ISO 8601 with a zone, such as 2027-06-30T09:00:00Z";

    private ScheduleHeaders() {}

    /** Whether a header of this name is one that producers schedule with. */
    public static boolean isRequest(String name) {
        return NAMES.contains(name);
    }

    /**
     * Returns what a record asks for. Headers that do not begin with {@link #PREFIX} are ignored.
     *
     * @param appendTimeMs the time from which a duration counts
     */
    public static ScheduleRequest parse(List<? extends Header> headers, boolean hasKey, long appendTimeMs) {
        try {
            return request(values(headers), hasKey, appendTimeMs);
        } catch (IllegalArgumentException e) {
            return new ScheduleRequest.Invalid(String.valueOf(e.getMessage()));
        }
    }

    private static Map<String, String> values(List<? extends Header> headers) {
        Map<String, String> values = new HashMap<>();
        for (Header header : headers) {
            String name = header.key();
            if (!name.startsWith(PREFIX)) {
                continue;
            }
            require(
                    isRequest(name),
                    "the header " + name + " is unknown or reserved; expected " + AT + ", " + AFTER + ", " + CANCEL
                            + " or " + REPLACE);
            String value = header.value() == null ? "" : new String(header.value(), StandardCharsets.ISO_8859_1);
            require(
                    value.length() <= MAX_VALUE_BYTES
                            && PRINTABLE.matcher(value).matches(),
                    "the value of " + name + " must be ASCII text of at most " + MAX_VALUE_BYTES + " characters");
            require(values.put(name, value.strip()) == null, "it has the header " + name + " twice");
        }
        return values;
    }

    private static ScheduleRequest request(Map<String, String> values, boolean hasKey, long appendTimeMs) {
        if (flag(values, CANCEL, hasKey)) {
            require(values.size() == 1, CANCEL + " cannot be combined with other headers that begin with " + PREFIX);
            return new ScheduleRequest.Cancel();
        }
        boolean replace = flag(values, REPLACE, hasKey);
        String at = values.get(AT);
        String after = values.get(AFTER);
        if (at != null) {
            require(after == null, "it has both " + AT + " and " + AFTER);
            return new ScheduleRequest.Deliver(time(at), replace);
        }
        if (after == null) {
            throw new IllegalArgumentException("it has none of the headers " + AT + ", " + AFTER + " and " + CANCEL);
        }
        return new ScheduleRequest.Deliver(
                appendTimeMs + Math.min(duration(after), Long.MAX_VALUE - Math.max(appendTimeMs, 0)), replace);
    }

    private static boolean flag(Map<String, String> values, String name, boolean hasKey) {
        String value = values.get(name);
        if (value == null) {
            return false;
        }
        require(
                value.isEmpty() || value.equals("1") || value.equalsIgnoreCase("true"),
                name + "=" + value + " is not valid; expected true or no value, or leave the header out");
        require(hasKey, name + " needs a record with a key");
        return true;
    }

    /**
     * Parses a stored time. The parsers of typed times cannot do this: they round down, guess units and zones, and reject an
     * offset that the named region does not have, which can change with the JDK's zone data. They also accept forms that a
     * leader of an earlier release could not read. {@code produce --at} converts a typed time to this form.
     */
    private static long time(String text) {
        String invalid = AT + "=" + text + " is not a valid time: ";
        if (NUMBER.matcher(text).matches()) {
            require(
                    text.length() == MILLIS_DIGITS && text.charAt(0) != '0',
                    invalid + "milliseconds since 1970 have 13 digits"
                            + (text.length() == MILLIS_DIGITS - 3 ? ", and this looks like seconds" : ""));
            return Long.parseLong(text);
        }
        // RFC 3339 allows a space before the time, and Python prints one.
        String iso = BASIC_OFFSET.matcher(text.replace(' ', 'T')).replaceFirst("$1:$2");
        try {
            Instant time = ZonedDateTime.parse(iso).toInstant();
            // Rounded up, so that a fraction of a millisecond does not make the record early.
            return time.plusNanos(999_999).toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            String reason = e.getCause() instanceof DateTimeException field ? field.getMessage() + "; " : "";
            throw new IllegalArgumentException(
                    invalid + (lacksZone(iso) ? "it has no zone; " : reason) + EXPECTED_TIME, e);
        }
    }

    private static boolean lacksZone(String iso) {
        try {
            var _ = LocalDateTime.parse(iso);
            return true;
        } catch (DateTimeException e) {
            return false;
        }
    }

    private static long duration(String text) {
        String invalid = AFTER + "=" + text + " is not a valid duration: ";
        require(!NUMBER.matcher(text).matches(), invalid + "it has no unit; expected " + text + "ms or " + text + "s");
        try {
            return DurationText.parse(withoutSign(text)).toMillis();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(invalid + e.getMessage(), e);
        }
    }

    /** The command line writes a duration with a plus sign. */
    private static String withoutSign(String duration) {
        return duration.startsWith("+") ? duration.substring(1) : duration;
    }

    private static void require(boolean condition, String reason) {
        if (!condition) {
            throw new IllegalArgumentException(reason);
        }
    }
}
