package io.barnabas.cli.shared;

import io.barnabas.net.common.text.DurationText;
import io.barnabas.net.common.text.Words;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses lengths of time on the command line, and formats them for messages. */
public final class Durations {

    private Durations() {}

    /** @throws TypeConversionException when the text is no length of time */
    public static Duration parse(String text) {
        try {
            return DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new TypeConversionException(e.getMessage());
        }
    }

    /** Returns the whole days, hours, minutes or seconds of a time, in the largest unit that there is more than one of. */
    public static String inWords(Duration duration) {
        return Words.duration(duration);
    }

    /** Parses a duration from a command line. */
    public static final class Converter implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return parse(text);
        }
    }
}
