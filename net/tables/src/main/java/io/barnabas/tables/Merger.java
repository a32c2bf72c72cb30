package io.barnabas.tables;

import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.tables.parquet.RowReader;
import io.barnabas.tables.rules.ErasedRecords;
import io.barnabas.tables.rules.KeyMergeRule;
import io.barnabas.tables.rules.MergeRule;
import io.barnabas.tables.rules.Rewrite;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Rewrites the files that {@link MergeRule} or {@link KeyMergeRule} selects. */
record Merger(ConversionContext context, TableVersion table, ErasedRecords erased) {
    /** After this time the result is published, and other tables get their turn. */
    static final Duration MAX_TIME = Duration.ofSeconds(15);

    /** An older value of a deleted key can come from another partition until that is uploaded and converted. */
    private static final Duration TOMBSTONE_KEPT = Duration.ofDays(1);

    /**
     * Publishes a version with other files, if some are due. Returns whether more may be.
     *
     * @param isComplete whether the table has all uploaded records
     * @param problems gets the files that are damaged; the others are rewritten all the same
     */
    boolean run(boolean isComplete, List<String> problems) throws IOException {
        long nowMs = context.order().nowMs();
        long expiredBeforeMs = context.expiredBeforeMs(table.state());
        long tombstonesFromMs = isComplete ? nowMs - TOMBSTONE_KEPT.toMillis() : Long.MIN_VALUE;
        Rewriter rewriter =
                new Rewriter(context, table, new Rewriter.Omissions(erased, expiredBeforeMs, tombstonesFromMs));
        List<Rewrite> due = table.state().keepsLatest()
                ? KeyMergeRule.due(rewriter.files(), tombstonesFromMs, context.today())
                : MergeRule.due(rewriter.files(), expiredBeforeMs, nowMs);
        long deadlineNs = System.nanoTime() + MAX_TIME.toNanos();
        boolean hasRewritten = false;
        for (int i = 0; i < due.size() && (!hasRewritten || System.nanoTime() - deadlineNs < 0); i++) {
            try {
                rewriter.run(due.get(i));
                hasRewritten = true;
            } catch (RowReader.DamagedFileException e) {
                context.tables().requireMarker();
                problems.add("files cannot be merged: " + e.getMessage());
            }
        }
        if (rewriter.apply().orElse(null) instanceof TableState next) {
            table.publish(next);
        }
        return hasRewritten;
    }
}
