package io.barnabas.tables.rules;

import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import com.google.common.primitives.Longs;
import io.barnabas.net.schema.format.typed.DataType;
import io.barnabas.net.schema.format.typed.DataType.Field;
import io.barnabas.net.schema.format.typed.DataType.Scalar;
import io.barnabas.net.schema.format.typed.TypedValue;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.apache.iceberg.util.ByteBuffers;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a row in mode latest. A decoded key has the same identity with any schema id, width of numbers and order of fields.
 * Identities sort as their numbers and texts do, and none begins with another. They are stored, so their bytes must not change.
 */
public final class RowKey {
    /** A longer identity is cut here, and gets a hash of the whole. */
    private static final int MAX_PLAIN_BYTES = 48;

    private static final int HASH_BYTES = 16;

    /** A sort key is an identity, a hash of the key's bytes, whether it is of a tombstone, a partition and a timestamp. */
    private static final int PLACE_BYTES = Integer.BYTES + 1 + Integer.BYTES + Long.BYTES;

    private static final int END = 0;
    private static final int UNDECODED = 1;
    private static final int NULL = 2;
    private static final int BOOLEAN = 3;
    private static final int WHOLE_NUMBER = 4;
    private static final int OTHER_NUMBER = 5;
    private static final int TEXT = 6;
    private static final int LIST = 7;
    private static final int FIELDS = 8;

    private final ByteArrayDataOutput out = ByteStreams.newDataOutput();
    private final Hasher names = Hashing.murmur3_128().newHasher();

    private RowKey() {}

    public static byte[] ofBytes(ByteBuffer key) {
        RowKey identity = new RowKey();
        identity.write(UNDECODED, ByteBuffers.toByteArray(key));
        return identity.bounded();
    }

    public static byte[] ofValue(DataType type, @Nullable Object value) {
        RowKey identity = new RowKey();
        identity.write(type, value);
        identity.out.writeInt(identity.names.hash().asInt());
        return identity.bounded();
    }

    /** Returns a hash that all keys with the same field names have. */
    public static int formOf(DataType type) {
        return type instanceof DataType.Struct ? namesOf(type).hashCode() : 1;
    }

    /** Returns the sorted names of a key's fields. */
    public static List<String> namesOf(DataType type) {
        return type instanceof DataType.Struct struct
                ? struct.fields().stream().map(Field::name).sorted().toList()
                : List.of();
    }

    /** Whether one key has all fields of another with their values, and more. */
    public static boolean differOnlyInAddedFields(TypedValue first, TypedValue second) {
        if (!(first.type() instanceof DataType.Struct one && second.type() instanceof DataType.Struct other)
                || one.fields().size() == other.fields().size()) {
            return false;
        }
        MapDifference<String, ByteBuffer> fields =
                Maps.difference(identitiesOf(one, first.value()), identitiesOf(other, second.value()));
        return !fields.entriesInCommon().isEmpty()
                && fields.entriesDiffering().isEmpty()
                && (fields.entriesOnlyOnLeft().isEmpty()
                        || fields.entriesOnlyOnRight().isEmpty());
    }

    private static Map<String, ByteBuffer> identitiesOf(DataType.Struct type, @Nullable Object value) {
        Map<String, ByteBuffer> identities = new HashMap<>();
        for (int i = 0; value instanceof Object[] values && i < values.length; i++) {
            identities.put(
                    type.fields().get(i).name(),
                    ByteBuffer.wrap(ofValue(type.fields().get(i).type(), values[i])));
        }
        return identities;
    }

    private byte[] bounded() {
        byte[] bytes = out.toByteArray();
        return bytes.length <= MAX_PLAIN_BYTES
                ? bytes
                : ByteBuffer.allocate(MAX_PLAIN_BYTES + HASH_BYTES)
                        .put(bytes, 0, MAX_PLAIN_BYTES)
                        .put(Hashing.sha256().hashBytes(bytes).asBytes(), 0, HASH_BYTES)
                        .array();
    }

    private record Part(DataType type, @Nullable Object value) {}

    private void write(DataType type, @Nullable Object value) {
        if (value == null) {
            out.write(NULL);
            return;
        }
        SortedMap<String, Part> fields = new TreeMap<>();
        switch (type) {
            case DataType.Struct struct -> {
                for (int i = 0; i < struct.fields().size(); i++) {
                    fields.put(
                            struct.fields().get(i).name(),
                            new Part(struct.fields().get(i).type(), ((Object[]) value)[i]));
                }
                write(fields);
            }
            case DataType.MapOf map -> {
                ((Map<?, ?>) value).forEach((key, item) -> fields.put(key.toString(), new Part(map.value(), item)));
                write(fields);
            }
            case DataType.ListOf list -> {
                out.write(LIST);
                ((List<?>) value).forEach(item -> write(list.element(), item));
                out.write(END);
            }
            case DataType.Decimal _ -> write((Number) value);
            case Scalar.INT, Scalar.LONG, Scalar.WHOLE_NUMBER, Scalar.FLOAT, Scalar.DOUBLE -> write((Number) value);
            case Scalar.BOOLEAN -> out.write(new byte[] {BOOLEAN, (byte) ((Boolean) value ? 1 : 0)});
            default -> write(TEXT, ValueJson.text(type, value).getBytes(StandardCharsets.UTF_8));
        }
    }

    private void write(SortedMap<String, Part> fields) {
        out.write(FIELDS);
        fields.forEach((name, part) -> {
            if (part.value() != null) {
                names.putInt(name.length()).putUnencodedChars(name);
                write(part.type(), part.value());
            }
        });
        out.write(END);
    }

    private void write(Number number) {
        String text = number.toString();
        if (!(number instanceof Long || number instanceof Integer) && Double.isFinite(number.doubleValue())) {
            text = new BigDecimal(text).stripTrailingZeros().toPlainString();
        }
        if (Longs.tryParse(text) instanceof Long whole) {
            out.write(WHOLE_NUMBER);
            out.writeLong(whole ^ Long.MIN_VALUE);
        } else {
            write(OTHER_NUMBER, text.getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Two zeros end the bytes, and a zero among them is followed by a one. */
    private void write(int tag, byte[] bytes) {
        out.write(tag);
        int from = 0;
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] == 0) {
                out.write(bytes, from, i + 1 - from);
                out.write(1);
                from = i + 1;
            }
        }
        out.write(bytes, from, bytes.length - from);
        out.writeShort(END);
    }

    /** Returns the value of {@code _kafka.sort_key}, which has all that is needed to decide between two rows. */
    public static byte[] sortKey(
            byte[] identity, ByteBuffer key, boolean isTombstone, int partition, long timestampMs) {
        CRC32C encoding = new CRC32C();
        if (identity[0] != UNDECODED) {
            encoding.update(key.duplicate());
        }
        return ByteBuffer.allocate(identity.length + PLACE_BYTES)
                .put(identity)
                .putInt((int) encoding.getValue())
                .put((byte) (isTombstone ? 1 : 0))
                .putInt(partition)
                .putLong(timestampMs)
                .array();
    }

    public static byte[] identityOf(byte[] sortKey) {
        return Arrays.copyOf(sortKey, sortKey.length - PLACE_BYTES);
    }

    /** Compares two sort keys by their identities. */
    public static int compare(byte[] first, byte[] second) {
        return Arrays.compareUnsigned(first, 0, first.length - PLACE_BYTES, second, 0, second.length - PLACE_BYTES);
    }

    private static int partition(byte[] sortKey) {
        return ByteBuffer.wrap(sortKey).getInt(sortKey.length - Long.BYTES - Integer.BYTES);
    }

    public static boolean isTombstone(byte[] sortKey) {
        return sortKey[sortKey.length - PLACE_BYTES + Integer.BYTES] == 1;
    }

    /** Whether compaction takes the records of one identity for those of one key. It compares the bytes within a partition. */
    public static boolean compactTogether(byte[] first, byte[] second) {
        int at = first.length - PLACE_BYTES;
        return partition(first) == partition(second)
                && Arrays.equals(first, at, at + Integer.BYTES, second, at, at + Integer.BYTES);
    }

    /** Whether a record that was read later replaces another of its key. Offsets order a partition, and timestamps the others. */
    public static boolean replaces(byte[] later, byte[] earlier) {
        return partition(later) == partition(earlier) || isNewer(later, earlier);
    }

    /** Compares by timestamp, and then by partition. */
    public static boolean isNewer(byte[] first, byte[] second) {
        long firstMs = ByteBuffer.wrap(first).getLong(first.length - Long.BYTES);
        long secondMs = ByteBuffer.wrap(second).getLong(second.length - Long.BYTES);
        return firstMs == secondMs ? partition(first) > partition(second) : firstMs > secondMs;
    }
}
