package io.barnabas.tables;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.tables.parquet.RowReader;
import io.barnabas.tables.parquet.RowWriter;
import io.barnabas.tables.rules.FileName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.avro.util.Utf8;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.FileMetadata;
import org.apache.iceberg.MetadataColumns;
import org.apache.iceberg.Metrics;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.data.GenericRecord;
import org.roaringbitmap.RoaringBitmap;

/** Reads and writes Iceberg's files of position deletes. The positions are grouped by the addresses of their data files. */
public final class PositionDeletes {
    /** A file ends with the data file that gives it so many positions. A rewrite of one data file then changes only a few. */
    static final int FULL_POSITIONS = 100_000;

    private static final Schema SCHEMA = new Schema(MetadataColumns.DELETE_FILE_PATH, MetadataColumns.DELETE_FILE_POS);

    private PositionDeletes() {}

    public static Map<String, RoaringBitmap> read(RowReader file) throws IOException {
        Map<String, RoaringBitmap> positions = new HashMap<>();
        RowReader.Rows rows = file.open(SCHEMA);
        for (StructLike row = rows.next(); row != null; row = rows.next()) {
            positions
                    .computeIfAbsent(row.get(0, String.class), _ -> new RoaringBitmap())
                    .add(Math.toIntExact(row.get(1, Long.class)));
        }
        return positions;
    }

    static List<DeleteFile> write(TableVersion table, long day, SortedMap<String, RoaringBitmap> positions)
            throws IOException {
        List<DeleteFile> files = new ArrayList<>();
        SortedMap<String, RoaringBitmap> some = new TreeMap<>();
        long count = 0;
        for (Map.Entry<String, RoaringBitmap> one : positions.entrySet()) {
            some.put(one.getKey(), one.getValue());
            count += one.getValue().getLongCardinality();
            if (count >= FULL_POSITIONS || one.getKey().equals(positions.lastKey())) {
                files.add(writeOne(table, day, some, count));
                some.clear();
                count = 0;
            }
        }
        return files;
    }

    private static DeleteFile writeOne(
            TableVersion table, long day, SortedMap<String, RoaringBitmap> positions, long count) throws IOException {
        RowWriter writer = new RowWriter(SCHEMA, RowWriter.Layout.DELETES);
        GenericRecord row = GenericRecord.create(SCHEMA);
        for (Map.Entry<String, RoaringBitmap> one : positions.entrySet()) {
            row.set(0, new Utf8(one.getKey()));
            for (int position : one.getValue()) {
                row.set(1, (long) position);
                writer.add(row);
            }
        }
        ObjectStore.Content content = writer.finish().content();
        String location = table.locationOf(new FileName(day, UUID.randomUUID(), "deletes", 0));
        table.upload(location, content);
        int path = MetadataColumns.DELETE_FILE_PATH.fieldId();
        // With these bounds, a reader loads it only for the data files between them.
        Metrics metrics = new Metrics(
                count,
                null,
                null,
                null,
                null,
                Map.of(path, StandardCharsets.UTF_8.encode(positions.firstKey())),
                Map.of(path, StandardCharsets.UTF_8.encode(positions.lastKey())));
        return FileMetadata.deleteFileBuilder(PartitionSpec.unpartitioned())
                .ofPositionDeletes()
                .withPath(location)
                .withFormat(FileFormat.PARQUET)
                .withFileSizeInBytes(content.size())
                .withMetrics(metrics)
                .build();
    }
}
