package io.barnabas.tables.rules;

import java.time.LocalDate;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a data file: {@code DAY-UUID.parquet}, or {@code DAY-UUID.RUN.PART.parquet} if its rows are sorted by key.
 *
 * @param day in days since 1970: in mode append when its newest rows were converted, and in mode latest when it was written
 * @param run the files of a run have consecutive ranges of keys; empty if it is not sorted
 * @param part its position in the run
 */
public record FileName(long day, UUID id, String run, int part) {
    private static final Pattern FORM =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)-([0-9a-f-]{36})(?:\\.(\\w+)\\.(\\d+))?\\.parquet");

    public static FileName parse(String location) {
        Matcher parts = FORM.matcher(location.substring(location.lastIndexOf('/') + 1));
        if (!parts.matches()) {
            throw new IllegalArgumentException(location + " was not written by a converter");
        }
        return new FileName(
                LocalDate.parse(parts.group(1)).toEpochDay(),
                UUID.fromString(parts.group(2)),
                Objects.requireNonNullElse(parts.group(3), ""),
                parts.group(4) == null ? 0 : Integer.parseInt(parts.group(4)));
    }

    public boolean isSorted() {
        return !run.isEmpty();
    }

    @Override
    public String toString() {
        return LocalDate.ofEpochDay(day) + "-" + id + (isSorted() ? "." + run + "." + part : "") + ".parquet";
    }
}
