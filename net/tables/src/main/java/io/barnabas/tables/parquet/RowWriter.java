package io.barnabas.tables.parquet;

import com.github.luben.zstd.Zstd;
import com.google.common.collect.Maps;
import io.barnabas.log.store.ObjectStore;
import io.barnabas.tables.rules.KafkaColumn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.avro.util.Utf8;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.MetricsConfig;
import org.apache.iceberg.Schema;
import org.apache.iceberg.SchemaParser;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.TableProperties;
import org.apache.iceberg.data.parquet.InternalWriter;
import org.apache.iceberg.parquet.ParquetSchemaUtil;
import org.apache.iceberg.parquet.ParquetUtil;
import org.apache.iceberg.parquet.ParquetValueWriter;
import org.apache.iceberg.types.Type.TypeID;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.column.ColumnWriteStore;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.compression.CompressionCodecFactory.BytesInputCompressor;
import org.apache.parquet.crypto.FileEncryptionProperties;
import org.apache.parquet.hadoop.ColumnChunkPageWriteStore;
import org.apache.parquet.hadoop.ParquetFileWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.jspecify.annotations.Nullable;

/** Writes one Parquet file into the heap. Its buffers are bounded for any number of columns and any sizes of values. */
public final class RowWriter {
    /** A search in mode latest unpacks one page for each key. */
    private static final int SEARCHED_PAGE_ROWS = 1_024;

    /** Above the length of a sort key, so that the index of its pages is exact. */
    private static final int INDEXED_BYTES = 128;

    /** All columns share these. An entry of a dictionary takes about ten times its bytes in the heap. */
    private static final int DICTIONARY_BYTES = 2 << 20;

    private static final int PAGE_BYTES = 8 << 20;
    private static final int PAGE_VALUES = 1 << 20;

    private final Schema schema;
    private final Layout layout;
    private final TextBounds bounds;
    private final MessageType type;
    private final ParquetProperties properties;
    private final ParquetValueWriter<StructLike> values;
    private final PagedBuffer buffer = new PagedBuffer();
    private final ParquetFileWriter file;

    /** Each element of a list or map adds levels to all columns below it, even if it is null. */
    private final long elementWeight;

    private @Nullable RowGroup group;
    private int rowGroups;

    /** The use of a file. */
    public enum Layout {
        /** Rows in the order of their conversion. Of their texts, only the key has bounds, since those cost time. */
        UNSORTED(24 << 20),
        /** Rows by key. A merge has a row group of several such files in the heap. */
        SORTED(8 << 20),
        /** Rows by their sort key, which can be searched. */
        SEARCHED(8 << 20),
        DELETES(24 << 20);

        /** The {@link RowWriter#weight} of a row group. Parquet itself checks sizes too seldom for rows whose sizes differ much. */
        private final long groupWeight;

        Layout(long groupWeight) {
            this.groupWeight = groupWeight;
        }
    }

    /** A finished file. */
    public record Written(ObjectStore.Content content, Metrics metrics, List<Long> splitOffsets) {}

    private final class RowGroup {
        private final ColumnChunkPageWriteStore pages = new ColumnChunkPageWriteStore(
                new Compressor(), type, properties.getAllocator(), properties.getColumnIndexTruncateLength(), true);
        private final ColumnWriteStore columns = properties.newColumnWriteStore(type, pages);
        private long rows;
        private long weight;
    }

    private static final class Compressor implements BytesInputCompressor {
        @Override
        public BytesInput compress(BytesInput bytes) throws IOException {
            return BytesInput.from(Zstd.compress(bytes.toInputStream().readNBytes(Math.toIntExact(bytes.size()))));
        }

        @Override
        public CompressionCodecName getCodecName() {
            return CompressionCodecName.ZSTD;
        }

        @Override
        public void release() {}
    }

    public RowWriter(Schema schema, Layout layout) throws IOException {
        this.schema = schema;
        this.layout = layout;
        this.bounds = new TextBounds(schema, layout);
        this.type = ParquetSchemaUtil.convert(schema, "table");
        this.properties = propertiesFor(type.getColumns(), layout == Layout.SEARCHED);
        this.elementWeight = 1
                + type.getColumns().stream()
                                .filter(column -> column.getMaxRepetitionLevel() > 0)
                                .count()
                        / 2;
        this.values = InternalWriter.createWriter(schema, type);
        this.file = new ParquetFileWriter(
                buffer,
                type,
                ParquetFileWriter.Mode.CREATE,
                layout.groupWeight,
                0,
                (FileEncryptionProperties) null,
                properties);
        file.start();
    }

    private static ParquetProperties propertiesFor(List<ColumnDescriptor> columns, boolean isSearched) {
        ParquetProperties.Builder builder = ParquetProperties.builder()
                .withDictionaryPageSize(Math.min(DICTIONARY_BYTES / columns.size(), 32 << 10))
                .withPageSize(Math.min(PAGE_BYTES / columns.size(), 512 << 10))
                .withPageRowCountLimit(Math.min(PAGE_VALUES / columns.size(), isSearched ? SEARCHED_PAGE_ROWS : 20_000))
                .withColumnIndexTruncateLength(INDEXED_BYTES)
                .withSizeStatisticsEnabled(false);
        for (ColumnDescriptor column : columns) {
            // Parquet would keep the smallest and the largest value of each row group, however long they are.
            if (column.getPrimitiveType().getPrimitiveTypeName() == PrimitiveTypeName.BINARY) {
                builder.withStatisticsEnabled(String.join(".", column.getPath()), false);
            }
        }
        if (isSearched) {
            builder.withStatisticsEnabled(KafkaColumn.SORT_KEY_PATH, true)
                    .withDictionaryEncoding(KafkaColumn.SORT_KEY_PATH, false);
        }
        return builder.build();
    }

    public void add(StructLike row) throws IOException {
        long weight = weight(row);
        if (group != null && group.weight + weight > layout.groupWeight) {
            endRowGroup();
        }
        if (group == null) {
            group = new RowGroup();
            values.setColumnStore(group.columns);
        }
        values.write(0, row);
        bounds.add(row);
        group.columns.endRecord();
        group.rows++;
        group.weight += weight;
    }

    /** Returns about the bytes that a value takes before it is compressed. */
    private long weight(@Nullable Object value) {
        long weight = 4;
        // A switch over types would cost more than the rest of this method.
        if (value == null || value instanceof Number) {
            return value == null ? 0 : 8;
        } else if (value instanceof Utf8 text) {
            return weight + text.getByteLength();
        } else if (value instanceof String text) {
            return weight + text.length();
        } else if (value instanceof ByteBuffer bytes) {
            return weight + bytes.remaining();
        } else if (value instanceof StructLike struct) {
            for (int i = 0; i < struct.size(); i++) {
                weight += weight(struct.get(i, Object.class));
            }
        } else if (value instanceof List<?> list) {
            for (Object item : list) {
                weight += elementWeight + weight(item);
            }
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                weight += elementWeight + weight(entry.getKey()) + weight(entry.getValue());
            }
        }
        return weight;
    }

    private void endRowGroup() throws IOException {
        if (group != null) {
            file.startBlock(group.rows);
            group.columns.flush();
            group.pages.flushToFileWriter(file);
            file.endBlock();
            group.columns.close();
            group.pages.close();
            group = null;
            rowGroups++;
        }
    }

    /** The bytes of the finished row groups. */
    public long bytes() {
        return buffer.size();
    }

    /** The number of row groups, with the unfinished one. */
    public int rowGroups() {
        return rowGroups + (group == null ? 0 : 1);
    }

    public Written finish() throws IOException {
        endRowGroup();
        file.end(Map.of("iceberg.schema", SchemaParser.toJson(schema)));
        Metrics metrics = ParquetUtil.footerMetrics(
                file.getFooter(), Stream.concat(values.metrics(), bounds.metrics()), metricsConfig());
        return new Written(buffer, withoutNarrowBounds(metrics), ParquetUtil.getSplitOffsets(file.getFooter()));
    }

    /** Iceberg keeps statistics for 100 columns. Those of the record's place and key must be among them. */
    private MetricsConfig metricsConfig() {
        Map<String, String> modes = new HashMap<>();
        for (String column : schema.idToName().values()) {
            if (column.startsWith("_kafka.") || column.startsWith("_key")) {
                modes.put(
                        TableProperties.METRICS_MODE_COLUMN_CONF_PREFIX + column,
                        column.equals(KafkaColumn.SORT_KEY_PATH) ? "full" : TextBounds.MODE);
            }
        }
        bounds.columns()
                .forEach(
                        column -> modes.put(TableProperties.METRICS_MODE_COLUMN_CONF_PREFIX + column, TextBounds.MODE));
        return MetricsConfig.from(modes, schema, null);
    }

    /** PyIceberg 0.11 fails on the bounds of an int or a float once its column has been widened. */
    private Metrics withoutNarrowBounds(Metrics metrics) {
        Predicate<Integer> mayWiden = id -> !schema.findColumnName(id).startsWith("_kafka.")
                && List.of(TypeID.INTEGER, TypeID.FLOAT)
                        .contains(schema.findType(id).typeId());
        return new Metrics(
                metrics.recordCount(),
                metrics.columnSizes(),
                metrics.valueCounts(),
                metrics.nullValueCounts(),
                metrics.nanValueCounts(),
                Map.copyOf(Maps.filterKeys(metrics.lowerBounds(), mayWiden.negate()::test)),
                Map.copyOf(Maps.filterKeys(metrics.upperBounds(), mayWiden.negate()::test)));
    }
}
