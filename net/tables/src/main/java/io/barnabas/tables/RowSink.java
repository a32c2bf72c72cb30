package io.barnabas.tables;

import io.barnabas.net.feature.table.shared.Notice;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;

/** Stores the rows of one conversion. */
interface RowSink {
    /** @param schema the very same object for all rows until the columns change */
    void add(Schema schema, StructLike row) throws IOException;

    /** The files that it has uploaded. */
    List<DataFile> files();

    /** Adds a snapshot with all rows. Returns false if they change nothing. */
    boolean apply() throws IOException;

    /** What the rows have made necessary to report. */
    default Set<Notice> notices() {
        return Set.of();
    }

    /** Whether a query would read more than it needs until the new files are rewritten. */
    default boolean needsSorting() {
        return false;
    }
}
