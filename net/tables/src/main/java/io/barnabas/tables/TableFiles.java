package io.barnabas.tables;

import com.google.protobuf.ByteString;
import io.barnabas.tables.parquet.RowReader;
import io.barnabas.tables.rules.FileFacts;
import io.barnabas.tables.rules.FileName;
import io.barnabas.tables.rules.KafkaColumn;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.Snapshot;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.types.Conversions;
import org.apache.iceberg.types.Types;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/** The data files of a table's present snapshot, with their deleted rows. */
final class TableFiles {

    private final TableVersion table;

    /** The files are without their statistics, which would take most of the heap in a large table. */
    private final Map<FileFacts, DataFile> data = new LinkedHashMap<>();

    private final Map<DeleteFile, Map<String, RoaringBitmap>> deleteFiles = new LinkedHashMap<>();
    private final Map<String, RoaringBitmap> deleted = new HashMap<>();

    interface Rows {
        void accept(StructLike row, int position, boolean isDeleted) throws IOException;
    }

    TableFiles(TableVersion table, FileCache cache) throws IOException {
        this.table = table;
        Snapshot snapshot = table.current().currentSnapshot();
        if (snapshot == null) {
            return;
        }

        List<DeleteFile> deletes = new ArrayList<>();
        table.forEachFile(
                snapshot.deleteManifests(table.io()), file -> deletes.add((DeleteFile) file.copyWithoutStats()));
        table.requireWhole(snapshot);
        for (DeleteFile file : deletes) {
            Map<String, RoaringBitmap> positions = cache.deletes.getIfPresent(file.location());
            if (positions == null) {
                positions = PositionDeletes.read(table.reader(file));
                cache.deletes.put(file.location(), positions);
            }
            deleteFiles.put(file, positions);
            positions.forEach((location, rows) ->
                    deleted.computeIfAbsent(location, _ -> new RoaringBitmap()).or(rows));
        }
        table.forEachFile(
                snapshot.dataManifests(table.io()),
                file -> data.put(factsOf((DataFile) file), (DataFile) file.copyWithoutStats()));
    }

    Collection<DataFile> data() {
        return data.values();
    }

    Map<FileFacts, DataFile> byFacts() {
        return data;
    }

    /** The positions in each delete file, by the addresses of their data files. They must not be changed. */
    Map<DeleteFile, Map<String, RoaringBitmap>> deleteFiles() {
        return deleteFiles;
    }

    RoaringBitmap deletedIn(DataFile file) {
        return deleted.getOrDefault(file.location(), new RoaringBitmap());
    }

    /** Passes on the rows of a file, also the deleted ones. */
    void read(DataFile file, Schema schema, Rows rows) throws IOException {
        RoaringBitmap gone = deletedIn(file);
        RowReader.Rows reader = table.reader(file).open(schema);
        int position = 0;
        for (StructLike row = reader.next(); row != null; row = reader.next(), position++) {
            rows.accept(row, position, gone.contains(position));
        }
    }

    /** Passes on the rows that a query would return. */
    void readLive(Schema schema, Consumer<StructLike> rows) throws IOException {
        for (DataFile file : data()) {
            read(file, schema, (row, _, isDeleted) -> {
                if (!isDeleted) {
                    rows.accept(row);
                }
            });
        }
    }

    /** @param file must have its statistics */
    FileFacts factsOf(DataFile file) {
        FileFacts.Times times = nulls(file, KafkaColumn.ERROR_ID).isEmpty()
                ? FileFacts.Times.UNKNOWN
                : new FileFacts.Times(
                        nulls(file, KafkaColumn.TIMESTAMP_ID).orElse(0L) > 0 ? -1 : timeIn(file.lowerBounds()),
                        timeIn(file.upperBounds()));
        return new FileFacts(
                FileName.parse(file.location()),
                FileFacts.size(file.fileSizeInBytes(), file.splitOffsets().size()),
                file.recordCount(),
                deletedIn(file).getLongCardinality(),
                badRows(file),
                times,
                new FileFacts.Keys(
                        nulls(file, KafkaColumn.KEY_ID).orElse(0L),
                        sortKeyIn(file.lowerBounds()),
                        sortKeyIn(file.upperBounds())));
    }

    /** Returns the rows with an error; 0 for a file from release 0.4.0. */
    static long badRows(DataFile file) {
        return file.recordCount() - nulls(file, KafkaColumn.ERROR_ID).orElse(file.recordCount());
    }

    private static Optional<Long> nulls(DataFile file, int column) {
        return Optional.ofNullable(file.nullValueCounts()).map(counts -> counts.get(column));
    }

    private static long timeIn(@Nullable Map<Integer, ByteBuffer> bounds) {
        return bounds != null && bounds.get(KafkaColumn.TIMESTAMP_ID) instanceof ByteBuffer micros
                ? Conversions.<Long>fromByteBuffer(Types.TimestampType.withZone(), micros) / 1000
                : -1;
    }

    private ByteString sortKeyIn(Map<Integer, ByteBuffer> bounds) {
        return table.state().keepsLatest()
                ? ByteString.copyFrom(Objects.requireNonNull(bounds.get(KafkaColumn.SORT_KEY_ID))
                        .duplicate())
                : ByteString.EMPTY;
    }
}
