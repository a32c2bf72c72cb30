package io.barnabas.tables.rules;

import static io.barnabas.net.feature.table.shared.Column.LIST;
import static io.barnabas.net.feature.table.shared.Column.STRUCT;

import io.barnabas.net.feature.table.shared.Column;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;

/** The first column of every table, {@code _kafka}: the place of a record, and all that is not its decoded value. */
public final class KafkaColumn {
    public static final int PARTITION = 0;
    public static final int OFFSET = 1;

    /** The fields before this one are the record's own, and the others depend on its schema. */
    public static final int SCHEMA_ID = 6;

    public static final int RAW = 7;
    public static final int ERROR = 8;

    /** The columns of a new table. */
    public static final Column ONLY = column(
            0,
            "",
            STRUCT,
            column(
                    1,
                    "_kafka",
                    STRUCT,
                    column(2, "partition", "int"),
                    column(3, "offset", "long"),
                    column(4, "timestamp", "timestamptz"),
                    column(5, "key", "binary"),
                    column(
                            6,
                            "headers",
                            LIST,
                            column(7, "element", STRUCT, column(8, "key", "string"), column(9, "value", "binary"))),
                    column(10, "value_size", "int"),
                    column(11, "schema_id", "int"),
                    column(12, "raw", "binary"),
                    column(13, "error", "string")));

    private KafkaColumn() {}

    private static Column column(int id, String name, String type, Column... children) {
        return new Column(id, name, type, List.of(), List.of(children));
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

    public static StructLike row(int partition, LogRecord record, Value value) {
        ByteBuffer bytes = record.value();
        long timestampMs = record.timestampMs();
        Row kafka = Row.of(
                partition,
                record.offset(),
                timestampMs < 0 || timestampMs > Long.MAX_VALUE / 1000 ? null : (Object) (timestampMs * 1000),
                record.key(),
                record.headers().isEmpty()
                        ? List.of()
                        : record.headers().stream()
                                .map(header -> Row.of(header.key(), header.value()))
                                .toList(),
                bytes == null ? null : bytes.remaining(),
                value.schemaId(),
                value.keepsRaw() ? bytes : null,
                value.error());
        return new WholeRow(kafka, value.fields() == null ? Row.of() : value.fields());
    }

    /** No field of a record is mapped to the first column. */
    private record WholeRow(StructLike kafka, StructLike fields) implements StructLike {
        @Override
        public int size() {
            return Math.max(1, fields.size());
        }

        @Override
        public <T> T get(int column, Class<T> type) {
            return column == 0 ? type.cast(kafka) : fields.get(column, type);
        }

        @Override
        public <T> void set(int column, T value) {
            fields.set(column, value);
        }
    }
}
