package io.barnabas.net.broker.objectstore.rules;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a metadata backup. Names sort by time.
 *
 * @param timeMs when the metadata was read
 * @param term the Raft term in which it was written, so that no two leaders use one name
 * @param topicsHash a hash of the uploaded topics' directories and partition counts, which shows where they changed without
 *     a download
 */
public record BackupName(long timeMs, long term, int topicsHash) implements Comparable<BackupName> {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("([0-9T.]+Z)-(\\d{1,18})-([0-9a-f]{8})\\.jsonl\\.gz");
    private static final Comparator<BackupName> ORDER = Comparator.comparingLong(BackupName::timeMs)
            .thenComparingLong(BackupName::term)
            .thenComparingInt(BackupName::topicsHash);

    /** Reads a name; empty when it is not that of a backup. */
    public static Optional<BackupName> parse(String name) {
        Matcher parts = NAME.matcher(name);
        try {
            return parts.matches()
                    ? Optional.of(new BackupName(
                            TIME.parse(parts.group(1), Instant::from).toEpochMilli(),
                            Long.parseLong(parts.group(2)),
                            HexFormat.fromHexDigits(parts.group(3))))
                    : Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    @Override
    public int compareTo(BackupName other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT, "%s-%d-%08x.jsonl.gz", TIME.format(Instant.ofEpochMilli(timeMs)), term, topicsHash);
    }
}
