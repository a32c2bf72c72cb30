package io.barnabas.cli.conditions.rules;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * The lasting conditions of a cluster's hardware. A value of 0 leaves the host as it is. Clients are not affected.
 *
 * @param roundTripMs the time that is added to a round trip between two nodes
 * @param linkMbit the Mbit/s that a node can receive from all other nodes together, including the headers of packets
 * @param fsyncMs the time that is added to each real fsync
 * @param bucketMs the time that is added to each opening of a file in a bucket that is a directory
 */
public record Conditions(int roundTripMs, int linkMbit, int fsyncMs, int bucketMs) {

    public static final Conditions NONE = new Conditions(0, 0, 0, 0);

    private static final String ROUND_TRIP = "round-trip-ms";
    private static final String LINK = "link-mbit";
    private static final String FSYNC = "fsync-ms";
    private static final String BUCKET = "bucket-ms";
    private static final int MAX = 10_000;
    private static final long BYTES_PER_MBIT = 125_000;

    public Conditions {
        byName(roundTripMs, linkMbit, fsyncMs, bucketMs).forEach((name, value) -> {
            if (value < 0 || value > MAX) {
                throw new IllegalArgumentException(name + " must be from 0 to " + MAX + ", not " + value);
            }
        });
    }

    /** Returns the conditions whose values a function gives for the names in {@link #text}. */
    public static Conditions of(ToIntFunction<String> values) {
        return new Conditions(
                values.applyAsInt(ROUND_TRIP),
                values.applyAsInt(LINK),
                values.applyAsInt(FSYNC),
                values.applyAsInt(BUCKET));
    }

    /** Returns all values by the names in {@link #text}. */
    public Map<String, Integer> byName() {
        return byName(roundTripMs, linkMbit, fsyncMs, bucketMs);
    }

    private static Map<String, Integer> byName(int roundTripMs, int linkMbit, int fsyncMs, int bucketMs) {
        Map<String, Integer> values = new LinkedHashMap<>();
        values.put(ROUND_TRIP, roundTripMs);
        values.put(LINK, linkMbit);
        values.put(FSYNC, fsyncMs);
        values.put(BUCKET, bucketMs);
        return values;
    }

    public boolean isNone() {
        return equals(NONE);
    }

    public boolean slowsStorage() {
        return fsyncMs > 0 || bucketMs > 0;
    }

    public long linkBytesPerSecond() {
        return linkMbit * BYTES_PER_MBIT;
    }

    /** Returns the values other than 0, as in {@code round-trip-ms=10 fsync-ms=5}. */
    public String text() {
        return byName().entrySet().stream()
                .filter(value -> value.getValue() > 0)
                .map(value -> value.getKey() + "=" + value.getValue())
                .collect(Collectors.joining(" "));
    }
}
