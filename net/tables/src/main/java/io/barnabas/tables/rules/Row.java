package io.barnabas.tables.rules;

import java.util.stream.IntStream;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;

/** The values of a struct by column. It takes memory only for the fields of its record, however wide the table is. */
public final class Row implements StructLike {
    /** The sources of a row whose values are in the order of its columns, by the number of columns. */
    private static final int[][] IN_ORDER = IntStream.range(0, 16)
            .mapToObj(columns -> IntStream.range(0, columns).toArray())
            .toArray(int[][]::new);

    private final int[] sources;
    private final @Nullable Object[] values;

    /** @param sources the index of each column's value; -1 for null, as for all further columns */
    Row(int[] sources, @Nullable Object[] values) {
        this.sources = sources;
        this.values = values;
    }

    /** Returns a row of a few columns. */
    static Row of(@Nullable Object... values) {
        return new Row(IN_ORDER[values.length], values);
    }

    @Override
    public int size() {
        return sources.length;
    }

    @Override
    public <T> @Nullable T get(int column, Class<T> type) {
        return column >= size() || sources[column] < 0 ? null : type.cast(values[sources[column]]);
    }

    @Override
    public <T> void set(int column, T value) {
        throw new UnsupportedOperationException("a row does not change");
    }
}
