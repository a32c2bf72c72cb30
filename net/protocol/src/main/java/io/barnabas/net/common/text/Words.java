package io.barnabas.net.common.text;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Formats numbers, sizes, times and lists for the sentences of nodes and commands. */
public final class Words {

    private static final String PREFIXES = "kmgtp";
    private static final int MOST_NAMED = 5;

    private Words() {}

    /** Returns {@code 1 record}, {@code 2 records} and so on. */
    public static String count(long count, String thing) {
        return count + " " + thing(count, thing);
    }

    /** Returns the thing without its number, in singular or plural. */
    public static String thing(long count, String thing) {
        if (count == 1) {
            return thing;
        }
        return thing.matches(".*[^aeiou]y") ? thing.substring(0, thing.length() - 1) + "ies" : thing + "s";
    }

    /** Returns a number of bytes in the largest unit of {@link AmountText} that fits, such as {@code 1.5 GB}. */
    public static String size(long bytes) {
        int unit = Math.min(PREFIXES.length(), (Long.SIZE - 1 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10);
        return unit == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, "%.1f %CB", bytes / Math.pow(1_024, unit), PREFIXES.charAt(unit - 1));
    }

    /** Returns the whole days, hours, minutes or seconds of a time, in the largest unit that there is more than one of. */
    public static String duration(Duration duration) {
        if (duration.toDays() > 1) {
            return count(duration.toDays(), "day");
        } else if (duration.toHours() > 1) {
            return count(duration.toHours(), "hour");
        }
        return duration.toMinutes() > 1 ? count(duration.toMinutes(), "minute") : count(duration.toSeconds(), "second");
    }

    /** Returns {@code partition 2} or {@code partitions 0, 1}, with the first few numbers of a long list. */
    public static String partitions(List<Integer> numbers) {
        return thing(numbers.size(), "partition") + " "
                + some(numbers.stream().map(String::valueOf).toList());
    }

    /** Returns the first few names, and how many more there are. */
    public static String some(List<String> names) {
        String first = String.join(", ", names.subList(0, Math.min(MOST_NAMED, names.size())));
        return names.size() > MOST_NAMED ? first + " and " + (names.size() - MOST_NAMED) + " more" : first;
    }

    /** Returns the first characters of a text, and three dots if there are more. No character is cut in half. */
    public static String shortened(String text, int characters) {
        return text.codePointCount(0, text.length()) <= characters
                ? text
                : text.substring(0, text.offsetByCodePoints(0, characters)) + "...";
    }
}
