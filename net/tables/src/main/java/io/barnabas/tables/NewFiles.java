package io.barnabas.tables;

import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.tables.parquet.RowWriter;
import io.barnabas.tables.rules.MergeRule;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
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
    private static final int DATE_LENGTH = "2000-01-01".length();

    private final StoreFileIO io;
    private final long day;
    private final List<DataFile> finished = new ArrayList<>();
    private @Nullable RowWriter writer;

    /** @param day when the rows were first converted, in days since 1970 */
    NewFiles(StoreFileIO io, long day) {
        this.io = io;
        this.day = day;
    }

    /** Returns the day with which a file's name begins. */
    static long dayOf(DataFile file) {
        int name = file.location().lastIndexOf('/') + 1;
        return LocalDate.parse(file.location().substring(name, name + DATE_LENGTH))
                .toEpochDay();
    }

    /** Adds a row to the open file, which has the same schema, or else to a new one. */
    void add(Schema schema, StructLike row) throws IOException {
        if (writer == null) {
            writer = new RowWriter(schema);
        }
        writer.add(row);
    }

    boolean isFull() {
        return writer != null && MergeRule.size(writer.bytes(), writer.rowGroups()) >= MergeRule.TARGET_BYTES;
    }

    int count() {
        return finished.size();
    }

    /** Uploads the open file, and returns all files so far. */
    List<DataFile> finish() throws IOException {
        if (writer != null) {
            RowWriter.Written file = writer.finish();
            writer = null;
            String path = io.location() + "/" + TableStore.DATA + LocalDate.ofEpochDay(day) + "-" + UUID.randomUUID()
                    + ".parquet";
            io.store().put(io.keyOf(path), file.content());
            finished.add(DataFiles.builder(PartitionSpec.unpartitioned())
                    .withPath(path)
                    .withFormat(FileFormat.PARQUET)
                    .withFileSizeInBytes(file.content().size())
                    .withMetrics(file.metrics())
                    .withSplitOffsets(file.splitOffsets())
                    .build());
        }
        return finished;
    }
}
