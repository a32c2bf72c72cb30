package io.barnabas.cli.top;

import io.barnabas.cli.shared.From;
import io.barnabas.net.common.text.DurationText;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/** Parses an option that is a time, or a duration before now. */
final class PastTime {

    private PastTime() {}

    static long ms(CommandLine command, String option, String text) {
        try {
            return isDuration(text)
                    ? System.currentTimeMillis()
                            - DurationText.parse(text.substring(isNegative(text) ? 1 : 0))
                                    .toMillis()
                    : new From.TimeConverter().convert(text).epochMs();
        } catch (IllegalArgumentException | TypeConversionException e) {
            throw new ParameterException(command, option + ": " + e.getMessage(), e);
        }
    }

    private static boolean isDuration(String text) {
        return text.matches("(?i)-?(\\d[\\d_.]* ?[a-z]+ ?)+|P.*") && !text.matches("\\d{8}T.*");
    }

    /** As in the option {@code --from} of other commands. */
    private static boolean isNegative(String text) {
        return text.startsWith("-");
    }
}
