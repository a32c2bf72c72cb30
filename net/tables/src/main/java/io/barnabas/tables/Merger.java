package io.barnabas.tables;

import io.barnabas.tables.parquet.RowReader;
import io.barnabas.tables.rules.MergeRule;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.RewriteFiles;
import org.apache.iceberg.Schema;

/** Merges small data files. It reads them and not the log, so rows stay as they are when records expire or schemas are deleted. */
record Merger(ConversionContext context, TableVersion table) {
    private static final Duration MAX_TIME = Duration.ofSeconds(15);

    /**
     * Publishes a version with fewer files, if some are due. Returns whether more are.
     *
     * @param problems gets the files that are damaged; the other groups are merged all the same
     */
    boolean run(List<String> problems) throws IOException {
        List<MergeRule.File<DataFile>> small = new ArrayList<>();
        table.forEachFile(file -> {
            long size =
                    MergeRule.size(file.fileSizeInBytes(), file.splitOffsets().size());
            if (MergeRule.isSmall(size)) {
                small.add(new MergeRule.File<>(file.copyWithoutStats(), NewFiles.dayOf(file), size));
            }
        });
        List<List<MergeRule.File<DataFile>>> groups = new ArrayList<>(MergeRule.groups(small, context.today()));
        if (groups.isEmpty()) {
            return false;
        }
        long deadlineNs = System.nanoTime() + MAX_TIME.toNanos();
        RewriteFiles rewrite = table.table()
                .newRewrite()
                .validateFromSnapshot(table.current().currentSnapshot().snapshotId());
        boolean hasMerged = false;
        while (!groups.isEmpty() && (!hasMerged || System.nanoTime() - deadlineNs < 0)) {
            List<MergeRule.File<DataFile>> group = groups.removeFirst();
            try {
                rewrite.addFile(merge(group));
                group.forEach(old -> rewrite.deleteFile(old.file()));
                hasMerged = true;
            } catch (RowReader.DamagedFileException e) {
                context.tables().requireMarker();
                problems.add("small files cannot be merged: " + e.getMessage());
            }
        }
        if (hasMerged) {
            table.apply(rewrite);
            table.publish(table.state());
        }
        return !groups.isEmpty();
    }

    private DataFile merge(List<MergeRule.File<DataFile>> group) throws IOException {
        Schema schema = table.current().schema();
        NewFiles merged = new NewFiles(table.io(), group.getFirst().day());
        long expected = 0;
        for (MergeRule.File<DataFile> old : group) {
            DataFile file = old.file();
            new RowReader(table.io().store(), table.io().keyOf(file.location()), file.fileSizeInBytes())
                    .read(schema, row -> merged.add(schema, row));
            expected += file.recordCount();
        }
        DataFile file = merged.finish().getFirst();
        if (file.recordCount() != expected) {
            throw new IOException("a merged file has " + file.recordCount() + " rows instead of " + expected);
        }
        return file;
    }
}
