package io.barnabas.log.tier.rules;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a segment's object. Only one process ever leads an epoch, and it gives each upload another time, so no name
 * is used for two contents.
 *
 * @param baseOffset the first offset that the object stands for; its first batch may begin before or after it
 * @param nextOffset the offset after its last record
 * @param leaderEpoch the epoch of the leader that uploaded it
 * @param uploadedMs when the upload began, in milliseconds since 1970; 0 for a {@linkplain #isPlaceholder placeholder}
 */
public record SegmentName(long baseOffset, long nextOffset, int leaderEpoch, long uploadedMs) {
    /** Orders names by when they were uploaded, placeholders first. */
    public static final Comparator<SegmentName> BY_AGE = Comparator.comparing(
                    (SegmentName name) -> !name.isPlaceholder())
            .thenComparingInt(SegmentName::leaderEpoch)
            .thenComparingLong(SegmentName::uploadedMs);

    private static final Pattern NAME = Pattern.compile("(0\\d{19})-(\\d{1,19})-(\\d{1,10})-(\\d{1,18})\\.segment");

    public static SegmentName placeholder(long baseOffset, long nextOffset, int leaderEpoch) {
        return new SegmentName(baseOffset, nextOffset, leaderEpoch, 0);
    }

    /**
     * Whether the object has no records, and only lets readers skip offsets that a recovery found nowhere. The store may have been
     * incomplete then, so a placeholder is no reason to delete another object, and makes way for one that returns.
     */
    public boolean isPlaceholder() {
        return uploadedMs == 0;
    }

    /** Reads a name; empty when it is not that of a segment. */
    public static Optional<SegmentName> parse(String name) {
        Matcher parts = NAME.matcher(name);
        try {
            return parts.matches()
                    ? Optional.of(new SegmentName(
                            Long.parseLong(parts.group(1)),
                            Long.parseLong(parts.group(2)),
                            Integer.parseInt(parts.group(3)),
                            Long.parseLong(parts.group(4))))
                    : Optional.empty();
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%020d-%d-%d-%d.segment", baseOffset, nextOffset, leaderEpoch, uploadedMs);
    }
}
