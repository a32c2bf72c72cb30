package io.barnabas.tables.rules;

import static io.barnabas.net.feature.table.shared.Column.LIST;
import static io.barnabas.net.feature.table.shared.Column.STRUCT;

import io.barnabas.net.feature.table.shared.Column;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.util.ByteBuffers;
import org.jspecify.annotations.Nullable;

/** The first column of every table, {@code _kafka}: the place of a record, and all that is not its decoded value. */
public final class KafkaColumn {
    private static final int PARTITION = 0;
    private static final int OFFSET = 1;
    private static final int TIMESTAMP = 2;
    private static final int KEY = 3;
    private static final int HEADERS = 4;
    private static final int VALUE_SIZE = 5;

    /** The fields before this one are the record's own, and the others depend on its schema. */
    static final int SCHEMA_ID = 6;

    public static final int RAW = 7;
    private static final int ERROR = 8;
    private static final int SORT_KEY = 9;

    /** Iceberg's ids of some fields. A table of mode append has another column in place of the last. */
    public static final int TIMESTAMP_ID = 4;

    public static final int KEY_ID = 5;
    public static final int ERROR_ID = 13;
    public static final int SORT_KEY_ID = 14;

    public static final String SORT_KEY_PATH = "_kafka.sort_key";

    private static final List<Column> FIELDS = List.of(
            Column.of(2, "partition", "int"),
            Column.of(3, "offset", "long"),
            Column.of(TIMESTAMP_ID, "timestamp", "timestamptz"),
            Column.of(KEY_ID, "key", "binary"),
            Column.of(
                    6,
                    "headers",
                    LIST,
                    Column.of(7, "element", STRUCT, Column.of(8, "key", "string"), Column.of(9, "value", "binary"))),
            Column.of(10, "value_size", "int"),
            Column.of(11, "schema_id", "int"),
            Column.of(12, "raw", "binary"),
            Column.of(ERROR_ID, "error", "string"),
            Column.of(SORT_KEY_ID, "sort_key", "binary"));

    /** The schema of the record's own fields, for reading only those. */
    public static final Schema OWN_FIELDS = ColumnTypes.schemaOf(first(SCHEMA_ID));

    private KafkaColumn() {}

    /** Returns the columns of a new table. */
    public static Column only(boolean keepsLatest) {
        return first(keepsLatest ? SORT_KEY + 1 : SORT_KEY);
    }

    private static Column first(int fields) {
        return Column.of(
                0,
                "",
                STRUCT,
                Column.of(1, "_kafka", STRUCT, FIELDS.subList(0, fields).toArray(Column[]::new)));
    }

    /**
     * What has become of a record's value.
     *
     * @param fields the result of {@link Columns#map}; null if it is not decoded
     * @param keepsRaw whether the fields lack anything of it
     */
    public record Value(
            @Nullable StructLike fields,
            @Nullable Integer schemaId,
            boolean keepsRaw,
            @Nullable String error) {}

    /**
     * What has become of a record's key in mode latest.
     *
     * @param fields the result of {@link Columns#mapKey}; null if it is not decoded
     */
    public record Key(@Nullable StructLike fields, byte[] sortKey) {}

    public static StructLike row(int partition, LogRecord record, @Nullable Key key, Value value) {
        ByteBuffer bytes = record.value();
        Row kafka = Row.of(
                partition,
                record.offset(),
                micros(record),
                record.key(),
                record.headers().isEmpty()
                        ? List.of()
                        : record.headers().stream()
                                .map(header -> Row.of(header.key(), header.value()))
                                .toList(),
                bytes == null ? null : bytes.remaining(),
                value.schemaId(),
                value.keepsRaw() ? bytes : null,
                value.error(),
                key == null ? null : ByteBuffer.wrap(key.sortKey()));
        return new WholeRow(
                kafka, value.fields() == null ? Row.of() : value.fields(), key == null ? null : key.fields());
    }

    /** Returns the row that remembers the deletion of a key. It is deleted from the start, and is the only row without a key. */
    public static StructLike tombstone(int partition, LogRecord record, byte[] sortKey) {
        Integer size = record.value() instanceof ByteBuffer value ? value.remaining() : null;
        Row kafka = Row.of(
                partition,
                record.offset(),
                micros(record),
                null,
                null,
                size,
                null,
                null,
                null,
                ByteBuffer.wrap(sortKey));
        return new WholeRow(kafka, Row.of(), null);
    }

    private static @Nullable Long micros(LogRecord record) {
        long timestampMs = timestampMs(record);
        return timestampMs < 0 ? null : timestampMs * 1000;
    }

    /** Returns the timestamp that a record's row has; -1 for none. */
    public static long timestampMs(LogRecord record) {
        return record.timestampMs() < 0 || record.timestampMs() > Long.MAX_VALUE / 1000 ? -1 : record.timestampMs();
    }

    private static <T> T field(StructLike row, int field, Class<T> type) {
        return row.get(0, StructLike.class).get(field, type);
    }

    public static int partition(StructLike row) {
        return field(row, PARTITION, Integer.class);
    }

    public static long offset(StructLike row) {
        return field(row, OFFSET, Long.class);
    }

    /** Returns -1 for none. */
    public static long timestampMs(StructLike row) {
        return field(row, TIMESTAMP, Long.class) instanceof Long micros ? micros / 1000 : -1;
    }

    public static @Nullable ByteBuffer key(StructLike row) {
        return field(row, KEY, ByteBuffer.class);
    }

    public static List<LogRecord.Header> headers(StructLike row) {
        return field(row, HEADERS, Object.class) instanceof List<?> headers
                ? headers.stream()
                        .map(StructLike.class::cast)
                        .map(header ->
                                new LogRecord.Header(header.get(0, String.class), header.get(1, ByteBuffer.class)))
                        .toList()
                : List.of();
    }

    /** Returns -1 without a value. */
    public static int valueSize(StructLike row) {
        return field(row, VALUE_SIZE, Integer.class) instanceof Integer size ? size : -1;
    }

    public static boolean hasError(StructLike row) {
        return field(row, ERROR, Object.class) != null;
    }

    public static byte[] sortKey(StructLike row) {
        return ByteBuffers.toByteArray(field(row, SORT_KEY, ByteBuffer.class));
    }

    /** No field of a record is mapped to the first column. */
    private record WholeRow(
            StructLike kafka, StructLike fields, @Nullable StructLike key) implements StructLike {
        @Override
        public int size() {
            return Math.max(key == null ? 1 : key.size(), fields.size());
        }

        @Override
        public <T> T get(int column, Class<T> type) {
            if (column == 0) {
                return type.cast(kafka);
            }
            T value = fields.get(column, type);
            return value == null && key != null ? key.get(column, type) : value;
        }

        @Override
        public <T> void set(int column, T value) {
            fields.set(column, value);
        }
    }
}
