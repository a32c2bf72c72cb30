package io.barnabas.tables;

import io.barnabas.tables.parquet.RowWriter;
import io.barnabas.tables.parquet.RowWriter.Layout;
import io.barnabas.tables.rules.FileFacts;
import io.barnabas.tables.rules.FileName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DataFiles;
import org.apache.iceberg.FileFormat;
import org.apache.iceberg.PartitionSpec;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;

/** Writes and uploads data files, one at a time. No reader sees them until a version has them. */
final class NewFiles {
    private final TableVersion table;
    private final Layout layout;
    private final long day;
    private final String run;
    private final List<DataFile> finished = new ArrayList<>();
    private int part;
    private long rows;
    private @Nullable RowWriter writer;
    private @Nullable FileName name;

    /** Begins a new run, if the layout is sorted. See {@link FileName} for the day. */
    NewFiles(TableVersion table, Layout layout, long day) {
        this(
                table,
                layout,
                day,
                layout == Layout.UNSORTED
                        ? ""
                        : HexFormat.of().toHexDigits(UUID.randomUUID().getLeastSignificantBits()),
                0);
    }

    NewFiles(TableVersion table, Layout layout, long day, String run, int firstPart) {
        this.table = table;
        this.layout = layout;
        this.day = day;
        this.run = run;
        this.part = firstPart;
    }

    /** Adds a row to the open file, which has the same schema, or else to a new one. */
    void add(Schema schema, StructLike row) throws IOException {
        if (writer == null) {
            writer = new RowWriter(schema, layout);
            name = new FileName(day, UUID.randomUUID(), run, part++);
            rows = 0;
        }
        writer.add(row);
        rows++;
    }

    /** The address of the open file. */
    String location() {
        return table.locationOf(Objects.requireNonNull(name));
    }

    /** The rows of the open file. */
    long rows() {
        return writer == null ? 0 : rows;
    }

    long size() {
        return writer == null ? 0 : FileFacts.size(writer.bytes(), writer.rowGroups());
    }

    List<DataFile> finished() {
        return finished;
    }

    /** Uploads the open file, and returns all files so far. */
    List<DataFile> finish() throws IOException {
        if (writer != null) {
            RowWriter.Written file = writer.finish();
            writer = null;
            table.upload(location(), file.content());
            finished.add(DataFiles.builder(PartitionSpec.unpartitioned())
                    .withPath(location())
                    .withFormat(FileFormat.PARQUET)
                    .withFileSizeInBytes(file.content().size())
                    .withMetrics(file.metrics())
                    .withSplitOffsets(file.splitOffsets())
                    .build());
        }
        return finished;
    }
}
