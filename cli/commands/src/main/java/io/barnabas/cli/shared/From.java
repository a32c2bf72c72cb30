package io.barnabas.cli.shared;

import io.barnabas.net.common.text.DurationText;
import io.barnabas.net.common.text.TimeText;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The position where a tail begins. */
public sealed interface From {

    /** The first record that is kept. */
    record Beginning() implements From {}

    /** The next record that is written. */
    record End() implements From {}

    /** One offset, the same in every partition. */
    record Offset(long offset) implements From {}

    /** The first record at or after a time. */
    record Time(long epochMs) implements From {
        public Time {
            // No record is older than 1970, and in Kafka's requests -1 means the end of the log.
            epochMs = Math.max(0, epochMs);
        }
    }

    /** The first record at or after a time that lies this long before now. */
    record Ago(Duration duration) implements From {}

    String FORMS = "beginning, end, an offset, a time such as '2026-11-21 10:00' (UTC), 2026-11-21T10:00+01:00,"
            + " 10:00, yesterday or @EPOCH_MS, or a relative time such as -10m (s, m, h, d)";

    static From parse(String text) {
        // "earliest" and "latest" are Kafka's words.
        if (text.equals("beginning") || text.equals("earliest")) {
            return new Beginning();
        }
        if (text.equals("end") || text.equals("latest")) {
            return new End();
        }
        try {
            return offsetOrTime(text);
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new TypeConversionException("'" + text + "' is not a valid position; expected " + FORMS + reason(e));
        }
    }

    private static From offsetOrTime(String text) {
        if (TimeText.isRelative(text)) {
            Duration duration = DurationText.parse(text.substring(1));
            return duration.toMillis() > System.currentTimeMillis() ? new Time(0) : new Ago(duration);
        }
        if (text.matches("\\d+")) {
            return new Offset(Long.parseLong(text));
        }
        return new Time(TimeText.parse(text, Instant.now()));
    }

    /** Returns the end of a message about a value that was refused. */
    private static String reason(RuntimeException failure) {
        return failure instanceof NumberFormatException ? "; the number is too large" : "; " + failure.getMessage();
    }

    /**
     * Returns the position that is meant when partitions end at these offsets: a number beyond all of them that counts from
     * 1970 is a time, as {@code date +%s} prints it.
     */
    default From within(Collection<Long> ends) {
        return this instanceof Offset(long offset)
                        && TimeText.countsFrom1970(offset)
                        && ends.stream().allMatch(end -> end < offset)
                ? new Time(TimeText.parse(Long.toString(offset), Instant.now()))
                : this;
    }

    /** Parses a time, for options that take no other position. */
    final class TimeConverter implements ITypeConverter<Time> {
        @Override
        public Time convert(String text) {
            String reason = "";
            try {
                if (offsetOrTime(text).within(List.of()) instanceof Time time) {
                    return time;
                }
            } catch (DateTimeException | IllegalArgumentException e) {
                reason = reason(e);
            }
            throw new TypeConversionException(
                    "'" + text + "' is not a valid time; expected a value such as '2026-11-21 10:00' (UTC),"
                            + " 2026-11-21T10:00+01:00, 10:00, yesterday or @EPOCH_MS" + reason);
        }
    }

    /** Parses a position from a command line. */
    final class Converter implements ITypeConverter<From> {
        @Override
        public From convert(String text) {
            return parse(text);
        }
    }
}
