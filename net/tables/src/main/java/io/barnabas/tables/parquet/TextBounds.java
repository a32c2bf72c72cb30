package io.barnabas.tables.parquet;

import io.barnabas.tables.rules.KafkaColumn;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.iceberg.Accessor;
import org.apache.iceberg.FieldMetrics;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.types.Comparators;
import org.apache.iceberg.types.Type.TypeID;
import org.apache.iceberg.util.ByteBuffers;
import org.jspecify.annotations.Nullable;

/** The statistics of the strings and bytes of a file. Parquet's own would keep two whole values for each row group in the heap. */
final class TextBounds {
    private static final int LENGTH = 32;

    /** Iceberg cuts a bound to this length, and raises an upper one that was longer. */
    static final String MODE = "truncate(" + LENGTH + ")";

    /** A character can take two {@code char}s. */
    private static final int KEPT = 2 * (LENGTH + 1);

    private static final int MAX_COLUMNS = 50;

    private final Schema schema;
    private final List<Bounds<?>> all = new ArrayList<>();
    private long rows;

    private final class Bounds<T> {
        private final int id;
        private final Accessor<StructLike> accessor;
        private final Comparator<T> order;

        /** Copies the start of a value; null if only the nulls are counted. */
        private final @Nullable UnaryOperator<T> start;

        private long nulls;
        private @Nullable T lower;
        private @Nullable T upper;

        Bounds(int id, Comparator<T> order, @Nullable UnaryOperator<T> start) {
            this.id = id;
            this.accessor = schema.accessorForField(id);
            this.order = order;
            this.start = start;
        }

        @SuppressWarnings("unchecked") // A column has values of one class.
        void add(StructLike row) {
            T value = (T) accessor.get(row);
            if (value == null) {
                nulls++;
            } else if (start != null) {
                lower = lower == null || order.compare(value, lower) < 0 ? start.apply(value) : lower;
                upper = upper == null || order.compare(value, upper) > 0 ? start.apply(value) : upper;
            }
        }

        FieldMetrics<?> metrics() {
            return new FieldMetrics<>(id, rows, nulls, lower, upper, schema.findType(id));
        }
    }

    TextBounds(Schema schema, RowWriter.Layout layout) {
        this.schema = schema;
        if (layout == RowWriter.Layout.DELETES) {
            return;
        }
        all.add(new Bounds<>(KafkaColumn.KEY_ID, Comparators.unsignedBytes(), TextBounds::startOf));
        all.add(new Bounds<>(KafkaColumn.ERROR_ID, Comparators.charSequences(), null));
        if (layout != RowWriter.Layout.UNSORTED) {
            // A column within a list or a map has no accessor.
            schema.idToName().keySet().stream()
                    .filter(id ->
                            id > KafkaColumn.ERROR_ID && schema.findType(id).typeId() == TypeID.STRING)
                    .filter(id -> schema.accessorForField(id) != null)
                    .sorted()
                    .limit(MAX_COLUMNS)
                    .forEach(id -> all.add(new Bounds<>(id, Comparators.charSequences(), TextBounds::startOf)));
        }
    }

    private static ByteBuffer startOf(ByteBuffer bytes) {
        return ByteBuffers.copy(bytes.slice(bytes.position(), Math.min(bytes.remaining(), KEPT)));
    }

    private static CharSequence startOf(CharSequence text) {
        return text.subSequence(0, Math.min(text.length(), KEPT)).toString();
    }

    void add(StructLike row) {
        rows++;
        for (Bounds<?> bounds : all) {
            bounds.add(row);
        }
    }

    Stream<String> columns() {
        return all.stream().map(bounds -> schema.findColumnName(bounds.id));
    }

    Stream<FieldMetrics<?>> metrics() {
        return all.stream().map(Bounds::metrics);
    }
}
