package io.barnabas.cli.records;

import io.barnabas.cli.shared.From;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The records of each partition that {@code -o} selects in rpk and kcat.
 *
 * @param shift the distance of the first offset from the beginning or the end
 * @param below the offset before which reading ends, unless the log ends earlier; empty to wait for new records
 */
record OffsetRange(From from, long shift, OptionalLong below) {

    static final String FORMS = "start, end, an offset, +N after the start, -N before the end, @TIME, s@EPOCH_MS,"
            + " or a range that excludes its end: 5:9, :9, :end, @TIME:end";

    private static final String NUMBER = "\\d{1,18}";
    /** The forms of rpk, which reads others, such as 10:00, as a range of two times. */
    private static final String TIME = "\\d{10}|\\d{13}|\\d{4}-\\d\\d-\\d\\d(?:T[\\d:.]+Z)?|-(?:[\\d.]+(?:ms|s|m|h))+";

    private static final Pattern OFFSETS = Pattern.compile("(?=:?\\w)(" + NUMBER + ")?(?::(end|" + NUMBER + ")?)?");
    private static final Pattern TIMES = Pattern.compile("@(" + TIME + ")(?::(end)?)?");

    static OffsetRange parse(String text) {
        Matcher offsets = OFFSETS.matcher(text);
        if (offsets.matches()) {
            long first = offsets.group(1) == null ? 0 : Long.parseLong(offsets.group(1));
            OptionalLong below = below(offsets.group(2));
            if (below.orElse(Long.MAX_VALUE) <= first) {
                throw new TypeConversionException("the range '" + text + "' is empty, since it excludes its end");
            }
            return new OffsetRange(new From.Offset(first), 0, below);
        }
        Matcher times = TIMES.matcher(text);
        if (times.matches()) {
            String time = times.group(1);
            return new OffsetRange(From.parse(time.startsWith("-") ? time : "@" + time), 0, below(times.group(2)));
        }
        return switch (text) {
            case "start", "oldest", "beginning" -> open(new From.Beginning(), 0);
            case "end", "newest" -> open(new From.End(), 0);
            case String after when after.matches("\\+" + NUMBER) -> open(new From.Beginning(), Long.parseLong(after));
            case String before when before.matches("-" + NUMBER) -> open(new From.End(), Long.parseLong(before));
            case String time
            when time.matches("s@" + NUMBER) -> open(new From.Time(Long.parseLong(time.substring(2))), 0);
            case "stored" -> throw new TypeConversionException("to continue at stored offsets, use --group");
            case "json" -> throw new TypeConversionException("-o is the offset; for JSON, use --output json");
            default -> throw new TypeConversionException("'" + text + "' is not supported; use --from, or " + FORMS);
        };
    }

    private static OffsetRange open(From from, long shift) {
        return new OffsetRange(from, shift, OptionalLong.empty());
    }

    private static OptionalLong below(@Nullable String end) {
        return end == null
                ? OptionalLong.empty()
                : OptionalLong.of(end.equals("end") ? Long.MAX_VALUE : Long.parseLong(end));
    }

    /** Whether the start is a number, which {@link #first} resolves. */
    boolean isNumeric() {
        return shift != 0 || from instanceof From.Offset;
    }

    /** Returns the nearest offset to a numeric start that a partition has. */
    long first(long start, long end) {
        long wanted = from instanceof From.Offset(long offset) ? offset : (shift > 0 ? start : end) + shift;
        return Math.max(start, Math.min(wanted, end));
    }

    /** Parses a range from a command line. */
    static final class Converter implements ITypeConverter<OffsetRange> {
        @Override
        public OffsetRange convert(String text) {
            return parse(text);
        }
    }
}
