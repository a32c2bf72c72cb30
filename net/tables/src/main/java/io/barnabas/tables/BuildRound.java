package io.barnabas.tables;

import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.tables.rules.ErasedRecords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** One round for one build: it sweeps it, takes erased rows out, converts the new records, and merges files. */
final class BuildRound {
    private final ConversionContext context;
    private final UpkeepSchedule schedule;
    private final String directory;
    private final List<String> problems = new ArrayList<>();
    private TableVersion table;
    private boolean isUpkeepDue;

    private interface Step {
        boolean run() throws IOException;
    }

    BuildRound(ConversionContext context, UpkeepSchedule schedule, TableVersion table) {
        this.context = context;
        this.schedule = schedule;
        this.table = table;
        this.directory = table.build().directory();
    }

    /** The newest version. */
    TableVersion table() {
        return table;
    }

    /** Whether this round has had the work that is due only now and then. */
    boolean hadUpkeep() {
        return isUpkeepDue;
    }

    Outcome run() throws IOException {
        if (context.order().ownership().hasDiscarded()) {
            dropDiscardedRows();
        }
        // The sweep comes first, so that rounds that keep failing do not fill the store.
        isUpkeepDue = schedule.takeSweep(
                directory, context.settings().retentionMs(), context.order().nowMs());
        if (isUpkeepDue
                && !attempt("old files cannot be deleted", () -> {
                    new Sweeper(context, table).run();
                    return true;
                })) {
            schedule.sweepSoon(directory);
        }
        ErasedRecords erased = context.erased();
        Erasure.requireListed(table.state(), erased);
        boolean hasMore =
                attempt("erased rows cannot be removed", () -> !new Erasure(context, table, erased).rewrite());
        Conversion.Result converted =
                table.state().divergence().isEmpty() ? new Conversion(context, table, erased).run() : null;
        if (converted == null || !table.state().divergence().isEmpty()) {
            return outcome(table.state().divergence(), false, hasMore, 0);
        }
        problems.addAll(0, converted.problems());
        boolean isComplete = !converted.hasMore() && converted.problems().isEmpty();
        hasMore |= converted.hasMore();
        if (!converted.hasMore() && table.state().keepsLatest()) {
            hasMore |= attempt("deleted keys cannot be found", () -> new Recheck(context, table).run());
        }
        schedule.added(directory, converted.files());
        if (converted.needsSorting()) {
            schedule.mergeSoon(directory);
        }
        // New records come first. An erasure relies on the names of the files.
        if ((!converted.hasMore() || isUpkeepDue)
                && table.state().forgotten().erasure() == erased.number()
                && schedule.takeMerge(directory)) {
            hasMore |= merge(erased, isComplete);
        }
        String problem = problems.isEmpty()
                ? ""
                : problems.getFirst() + (problems.size() > 1 ? " (and " + (problems.size() - 1) + " more)" : "");
        return outcome(problem, isComplete, hasMore, converted.offsetsLeft());
    }

    /** Runs a step whose failure must not stop the conversion. Returns its result, or false. */
    private boolean attempt(String failure, Step step) throws IOException {
        try {
            return step.run();
        } catch (IOException | RuntimeException e) {
            problems.add(failure + ": " + Work.problem(e));
            table = TableVersion.read(
                    context,
                    context.tables()
                            .build(context.topic(), table.build().number())
                            .orElseThrow(() -> new IOException("the table was deleted")));
            return false;
        }
    }

    /** Returns whether more files may be due. */
    private boolean merge(ErasedRecords erased, boolean isComplete) throws IOException {
        int before = problems.size();
        boolean hasMore =
                attempt("files cannot be merged", () -> new Merger(context, table, erased).run(isComplete, problems));
        if (hasMore || problems.size() > before) {
            schedule.mergeSoon(directory);
        }
        return hasMore;
    }

    private Outcome outcome(String problem, boolean isComplete, boolean hasMore, long offsetsLeft) {
        TableState state = table.state();
        Set<Notice> notices = state.noticesSince(context.order().nowMs() - TableState.REPORTED.toMillis());
        return new Outcome(
                problem, isComplete, hasMore, offsetsLeft, state.totals(), state.lastGapMs(), notices, null, null);
    }

    /** Returns to the last version without the records of a clone, whose uploads were discarded. */
    private void dropDiscardedRows() throws IOException {
        if (table.state().checkpoints().isEmpty() || table.agreesWithLog()) {
            return;
        }
        for (TableState.Checkpoint checkpoint : table.state().checkpoints().reversed()) {
            TableVersion earlier = TableVersion.read(context, table.build(), checkpoint.version());
            if (earlier.agreesWithLog()) {
                earlier.publish(earlier.state());
                table = earlier;
                return;
            }
        }
    }
}
