package io.barnabas.log.tier.rules;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an object with a page of a manifest, or with the table of its pages.
 *
 * @param fromOffset the page's first offset, by which it sorts among its segments; 0 for a table
 * @param leaderEpoch the epoch of the leader that wrote it
 * @param id a random number, so that no name is used for two contents
 */
public record PageName(long fromOffset, int leaderEpoch, long id) {
    private static final Pattern NAME = Pattern.compile("(0\\d{19})-(\\d{1,10})-([0-9a-f]{16})\\.page");

    /** Reads a name; empty when it is not that of a page. */
    public static Optional<PageName> parse(String name) {
        Matcher parts = NAME.matcher(name);
        try {
            return parts.matches()
                    ? Optional.of(new PageName(
                            Long.parseLong(parts.group(1)),
                            Integer.parseInt(parts.group(2)),
                            Long.parseUnsignedLong(parts.group(3), 16)))
                    : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%020d-%d-%016x.page", fromOffset, leaderEpoch, id);
    }
}
