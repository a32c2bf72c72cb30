package io.barnabas.tables.rules;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.barnabas.net.feature.table.shared.Column;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;

/**
 * A digest of rows in any order. Nulls and empty values do not count, because a file lacks the columns that came after it. Nor
 * does the choice among the columns that can take a field, or the type in which a number is stored.
 */
public final class RowDigest {
    private static final HashFunction HASH = Hashing.murmur3_128();

    private final Places places;
    private long rows;
    private long records;
    private long values;

    /** @param columns the table's present columns */
    public RowDigest(Column columns) {
        this.places = new Places(columns);
    }

    public void add(StructLike row) {
        long record = ofRecord(row);
        rows++;
        // Without the second hash, the sums would not show which row a value belongs to.
        records += HASH.hashLong(record).asLong();
        values += of(row, record);
    }

    /** Returns the digest of one row. */
    public long of(StructLike row) {
        return of(row, ofRecord(row));
    }

    private long ofRecord(StructLike row) {
        StructLike kafka = row.get(0, StructLike.class);
        long record = 0;
        for (int field = 0; field < KafkaColumn.SCHEMA_ID; field++) {
            record += hash(field, kafka.get(field, Object.class), places.at(0).at(field));
        }
        return record;
    }

    private long of(StructLike row, long record) {
        StructLike kafka = row.get(0, StructLike.class);
        long value =
                hash(0, kafka.get(KafkaColumn.RAW, Object.class), places.at(0).at(KafkaColumn.RAW));
        for (int column = 1; column < row.size(); column++) {
            value += hash(below(0, places.numberOf(column)), row.get(column, Object.class), places.at(column));
        }
        return HASH.newHasher().putLong(record).putLong(value).hash().asLong();
    }

    /** @param path stands for the place of the value within its row */
    private static long hash(long path, @Nullable Object value, Places places) {
        long sum = 0;
        switch (value) {
            case null -> {}
            case StructLike struct -> {
                for (int i = 0; i < struct.size(); i++) {
                    sum += hash(below(path, places.numberOf(i)), struct.get(i, Object.class), places.at(i));
                }
            }
            case List<?> list -> {
                for (int i = 0; i < list.size(); i++) {
                    sum += hash(below(path, i), list.get(i), places.at(0));
                }
            }
            case Map<?, ?> map -> {
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    sum += hash(below(path, entry.getKey().toString().hashCode()), entry.getValue(), places.at(1));
                }
            }
            default ->
                sum = withScalar(HASH.newHasher().putLong(path), value).hash().asLong();
        }
        return sum;
    }

    private static Hasher withScalar(Hasher hasher, Object value) {
        return switch (value) {
            case ByteBuffer bytes -> hasher.putInt(bytes.remaining()).putBytes(bytes.duplicate());
            case BigDecimal decimal -> hasher.putUnencodedChars(decimal.toPlainString());
            // A long needs both: the double tells it from a fraction, and the long from its neighbors above 2^53.
            case Number number ->
                hasher.putLong(number.longValue()).putLong(Double.doubleToLongBits(number.doubleValue()));
            default -> hasher.putUnencodedChars(value.toString());
        };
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
