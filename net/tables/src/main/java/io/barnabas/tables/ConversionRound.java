package io.barnabas.tables;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.net.feature.table.shared.ConverterMessages.Outcome;
import io.barnabas.net.feature.table.shared.ConverterMessages.Topic;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.feature.table.shared.TableStore;
import io.barnabas.net.feature.table.shared.TableStore.StoredBuild;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One round for a table: it finds or creates it, sweeps it, appends the new records, and merges small files. */
record ConversionRound(ConversionContext context, UpkeepSchedule schedule) {
    Outcome run() throws IOException {
        TableVersion table = open();
        if (context.order().ownership().hasDiscarded()) {
            table = withoutDiscardedRows(table);
        }
        String directory = table.build().directory();
        List<String> problems = new ArrayList<>();
        // The sweep comes first, so that rounds that keep failing do not fill the store.
        if (schedule.takeSweep(directory, context.order().nowMs())) {
            try {
                new Sweeper(context, table).run();
            } catch (IOException | RuntimeException e) {
                problems.add("old files cannot be deleted: " + Work.problem(e));
                schedule.sweepSoon(directory);
                table = open();
            }
        }
        boolean hasMore = false;
        boolean isComplete = false;
        long offsetsLeft = 0;
        if (table.state().divergence().isEmpty()) {
            Conversion.Result converted = new Conversion(context, table).run();
            problems.addAll(0, converted.problems());
            hasMore = converted.hasMore();
            offsetsLeft = converted.offsetsLeft();
            isComplete = !hasMore && converted.problems().isEmpty();
            schedule.added(directory, converted.files());
        }
        TableState state = table.state();
        if (!state.divergence().isEmpty()) {
            return new Outcome(state.divergence(), false, false, 0, state.totals(), state.lastGapMs(), null);
        } else if (schedule.takeMerge(directory)) {
            hasMore |= merge(table, problems);
        }
        String problem = problems.isEmpty()
                ? ""
                : problems.getFirst() + (problems.size() > 1 ? " (and " + (problems.size() - 1) + " more)" : "");
        return new Outcome(
                problem, isComplete, hasMore, offsetsLeft, table.state().totals(), state.lastGapMs(), null);
    }

    /** Returns whether more files are due. */
    private boolean merge(TableVersion table, List<String> problems) {
        int before = problems.size();
        boolean hasMore = false;
        try {
            hasMore = new Merger(context, table).run(problems);
        } catch (IOException | RuntimeException e) {
            problems.add("small files cannot be merged: " + Work.problem(e));
        }
        if (hasMore || problems.size() > before) {
            schedule.mergeSoon(table.build().directory());
        }
        return hasMore;
    }

    /** Returns the newest build of the topic, or a new one if that was made from another log. */
    private TableVersion open() throws IOException {
        Topic topic = context.order().topic();
        TableStore store = context.tables();
        List<StoredBuild> builds = store.builds(topic.name());
        if (builds.isEmpty()) {
            return TableVersion.create(context, store.unused(topic.name(), 1));
        }
        StoredBuild newest = builds.getFirst();
        if (newest.hint().equals(TableStore.REQUESTED)) {
            return TableVersion.create(context, newest);
        } else if (!newest.hint().equals(TableStore.DELETING)) {
            TableVersion table = TableVersion.read(context, newest);
            if (!table.state().topic().equals(topic.name())) {
                throw new IOException("topic '" + table.state().topic() + "' has the same directory in table.url, whose"
                        + " file system ignores case");
            } else if (table.state().source().equals(topic.source())) {
                return table;
            }
        }
        return TableVersion.create(context, store.unused(topic.name(), newest.number() + 1));
    }

    /** Returns to the last version without the records of a clone, whose uploads were discarded. */
    private TableVersion withoutDiscardedRows(TableVersion table) throws IOException {
        if (table.state().checkpoints().isEmpty() || agreesWithLog(table.state())) {
            return table;
        }
        for (TableState.Checkpoint checkpoint : table.state().checkpoints().reversed()) {
            TableVersion earlier = TableVersion.read(context, table.build(), checkpoint.version());
            if (agreesWithLog(earlier.state())) {
                earlier.publish(earlier.state());
                return earlier;
            }
        }
        return table;
    }

    private boolean agreesWithLog(TableState state) throws IOException {
        for (Map.Entry<Integer, TableState.Position> position :
                state.positions().entrySet()) {
            var stored = context.partition(position.getKey());
            boolean agrees = stored.manifestWithoutSegments().isEmpty()
                    ? position.getValue().nextOffset() == 0
                    : new UploadedLog(stored).compareWith(position.getValue()) == UploadedLog.Agreement.SAME;
            if (!agrees) {
                ObjectStore.requireMarker(stored.store());
                return false;
            }
        }
        return state.divergence().isEmpty();
    }
}
