package io.barnabas.cli.bench.load;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates keys and values of records. Values are consecutive pieces of a text of events in JSON, so they differ from each
 * other, and compress to about a quarter as such records do. The text is made once: the clients share the nodes' processors.
 */
public final class Payload {

    /** The size of a stamp. */
    public static final int STAMP = 2 * Long.BYTES;

    private static final long SEED = 7;
    private static final int TEXT_BYTES = 2 << 20;
    private static final int MAX_POOL_VALUES = 1 << 15;
    private static final List<String> TYPES = List.of("view", "search", "add-to-cart", "checkout", "refund", "login");
    private static final List<String> COUNTRIES = List.of("US", "DE", "BR", "IN", "JP", "NG", "FR", "GB");
    private static final byte[] TEXT = events();

    private Payload() {}

    private static byte[] events() {
        SplittableRandom random = new SplittableRandom(SEED);
        StringBuilder text = new StringBuilder();
        for (long time = 1_700_000_000_000L; text.length() < TEXT_BYTES; time += random.nextInt(20)) {
            text.append("{\"id\":\"")
                    .append(HexFormat.of().toHexDigits(random.nextLong()))
                    .append("\",\"time\":")
                    .append(time)
                    .append(",\"type\":\"")
                    .append(TYPES.get(random.nextInt(TYPES.size())))
                    .append("\",\"user\":")
                    .append(random.nextInt(1_000_000))
                    .append(",\"country\":\"")
                    .append(COUNTRIES.get(random.nextInt(COUNTRIES.size())))
                    .append("\",\"path\":\"/products/")
                    .append(random.nextInt(50_000))
                    .append("\",\"cents\":")
                    .append(random.nextInt(100_000))
                    .append("}\n");
        }
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns the value of the record with that number, from 0. */
    static byte[] value(int size, long number) {
        byte[] value = new byte[size];
        int from = (int) (number * size % TEXT.length);
        for (int filled = 0; filled < size; from = 0) {
            int length = Math.min(size - filled, TEXT.length - from);
            System.arraycopy(TEXT, from, value, filled, length);
            filled += length;
        }
        return value;
    }

    /** Returns values to send in turn, so that a sender at full speed creates none. Each begins with the prefix. */
    static List<byte[]> pool(int size, byte[] prefix) {
        return IntStream.range(0, Math.clamp(TEXT_BYTES / Math.max(1, size), 1, MAX_POOL_VALUES))
                .mapToObj(number -> {
                    byte[] value = value(size, number);
                    System.arraycopy(prefix, 0, value, 0, Math.min(prefix.length, size));
                    return value;
                })
                .toList();
    }

    /** Returns a record's key. Keys differ, so the producer spreads consecutive records over all partitions. */
    public static byte @Nullable [] key(boolean keyed, long number) {
        return keyed ? ByteBuffer.allocate(Integer.BYTES).putInt((int) number).array() : null;
    }

    /**
     * Returns a value with a stamp in its first bytes.
     *
     * @param number the record's number; negative for a record that is not timed
     * @param dueNanos when the record was due, by this process' {@link System#nanoTime}
     */
    public static byte[] stamped(int size, long number, long dueNanos) {
        byte[] bytes = value(size, Math.abs(number));
        ByteBuffer.wrap(bytes).putLong(number).putLong(dueNanos);
        return bytes;
    }

    public static long number(byte[] value) {
        return ByteBuffer.wrap(value).getLong();
    }

    static long dueNanos(byte[] value) {
        return ByteBuffer.wrap(value).getLong(Long.BYTES);
    }
}
