package io.barnabas.tables;

import io.barnabas.tables.parquet.RowWriter;
import io.barnabas.tables.rules.FileFacts;
import io.barnabas.tables.rules.KafkaColumn;
import java.io.IOException;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.apache.iceberg.AppendFiles;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;

/** Adds a row for each record, in the order of the conversion. */
final class AppendedRows implements RowSink {
    private final TableVersion table;
    private final NewFiles files;
    private final LongSummaryStatistics days = new LongSummaryStatistics();
    private @Nullable Schema present;

    AppendedRows(TableVersion table, long today) {
        this.table = table;
        this.files = new NewFiles(table, RowWriter.Layout.UNSORTED, today);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void add(Schema schema, StructLike row) throws IOException {
        if (schema != present) {
            files.finish();
            present = schema;
        }
        files.add(schema, row);
        days.accept(FileFacts.dayOf(KafkaColumn.timestampMs(row)));
        if (files.size() >= FileFacts.TARGET_BYTES) {
            files.finish();
        }
    }

    @Override
    public List<DataFile> files() {
        return files.finished();
    }

    @Override
    public boolean apply() throws IOException {
        List<DataFile> added = files.finish();
        if (!added.isEmpty()) {
            AppendFiles append = table.table().newAppend();
            added.forEach(append::appendFile);
            table.apply(append);
        }
        return !added.isEmpty();
    }

    @Override
    public boolean needsSorting() {
        return days.getMin() < days.getMax();
    }
}
