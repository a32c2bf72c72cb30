package io.barnabas.tables.rules;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;

/** A digest of rows in any order. Nulls and empty values do not count, because a file lacks the columns that came after it. */
public final class RowDigest {
    private long rows;
    private long records;
    private long values;

    public void add(StructLike row) {
        StructLike kafka = row.get(0, StructLike.class);
        Hasher ofRecord = Hashing.murmur3_128().newHasher();
        for (int field = 0; field < KafkaColumn.SCHEMA_ID; field++) {
            put(field, kafka.get(field, Object.class), ofRecord);
        }
        long record = ofRecord.hash().asLong();
        Hasher ofValue = Hashing.murmur3_128().newHasher().putLong(record);
        put(0, kafka.get(KafkaColumn.RAW, Object.class), ofValue);
        for (int column = 1; column < row.size(); column++) {
            put(column, row.get(column, Object.class), ofValue);
        }
        rows++;
        records += record;
        values += ofValue.hash().asLong();
    }

    /** @param path stands for the place of the value within its row */
    private static void put(long path, @Nullable Object value, Hasher hasher) {
        switch (value) {
            case null -> {}
            case StructLike struct -> {
                for (int i = 0; i < struct.size(); i++) {
                    put(below(path, i), struct.get(i, Object.class), hasher);
                }
            }
            case List<?> list -> {
                for (int i = 0; i < list.size(); i++) {
                    put(below(path, i), list.get(i), hasher);
                }
            }
            case Map<?, ?> map ->
                map.forEach((key, item) -> put(below(path, key.toString().hashCode()), item, hasher));
            case ByteBuffer bytes ->
                hasher.putLong(path).putInt(bytes.remaining()).putBytes(bytes.duplicate());
            case BigDecimal decimal -> hasher.putLong(path).putUnencodedChars(decimal.toPlainString());
            case Double _, Float _ ->
                hasher.putLong(path).putLong(Double.doubleToLongBits(((Number) value).doubleValue()));
            case Number number -> hasher.putLong(path).putLong(number.longValue());
            default -> hasher.putLong(path).putUnencodedChars(value.toString());
        }
    }

    private static long below(long path, int index) {
        return (path + 1) * 0x9E3779B97F4A7C15L + index;
    }

    public long rows() {
        return rows;
    }

    /** Whether the offsets, timestamps, keys, headers and sizes agree. */
    public boolean hasSameRecords(RowDigest other) {
        return rows == other.rows && records == other.records;
    }

    public boolean hasSameValues(RowDigest other) {
        return values == other.values;
    }
}
