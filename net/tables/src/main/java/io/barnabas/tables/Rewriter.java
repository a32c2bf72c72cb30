package io.barnabas.tables;

import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.tables.parquet.RowReader;
import io.barnabas.tables.parquet.RowWriter.Layout;
import io.barnabas.tables.rules.ErasedRecords;
import io.barnabas.tables.rules.FileFacts;
import io.barnabas.tables.rules.FileName;
import io.barnabas.tables.rules.KafkaColumn;
import io.barnabas.tables.rules.KeyMergeRule;
import io.barnabas.tables.rules.MergeRule;
import io.barnabas.tables.rules.Rewrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.RewriteFiles;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.apache.iceberg.util.ByteBuffers;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * Carries out rewrites, and makes one snapshot of them. It reads the files and not the log, so rows stay as they are when records
 * expire or schemas are deleted.
 */
final class Rewriter {
    /** The heap for the row groups of a merge. Two runs are merged whatever they take. */
    private static final long MERGE_BYTES = 112 << 20;

    /** Rows of mode append are sorted by this much of their key. */
    private static final int SORTED_KEY_BYTES = 256;

    /** About the ratio of a row in the buffer to the row in a file. */
    private static final int COMPRESSION = 3;

    /** Each round of mode latest adds a delete file. So many small ones are merged. */
    private static final int SMALL_DELETE_FILES = 8;

    private static final byte[] NO_KEY = {};

    private final ConversionContext context;
    private final TableVersion table;
    private final TableFiles files;
    private final Omissions omissions;
    private final Schema schema;
    private final boolean keepsLatest;

    private final List<DataFile> removed = new ArrayList<>();
    private final List<DataFile> added = new ArrayList<>();
    private final SortedMap<String, RoaringBitmap> deletes = new TreeMap<>();
    private Tally tally = new Tally();
    private long droppedRows;
    private long badRows;

    /**
     * The rows that are left out, beside the deleted ones.
     *
     * @param tombstonesFromMs the deleted rows of tombstones from this time on are kept
     */
    record Omissions(ErasedRecords erased, long expiredBeforeMs, long tombstonesFromMs) {}

    /** The results of one rewrite, which count only if it succeeds. */
    private static final class Tally {
        private final List<DataFile> removed = new ArrayList<>();
        private final List<DataFile> added = new ArrayList<>();
        private final Map<String, RoaringBitmap> deletes = new HashMap<>();
        private long omittedRows;
        private long droppedRows;
        private long badRows;
    }

    Rewriter(ConversionContext context, TableVersion table, Omissions omissions) throws IOException {
        this.context = context;
        this.table = table;
        this.files = context.filesOf(table);
        this.omissions = omissions;
        this.schema = table.current().schema();
        this.keepsLatest = table.state().keepsLatest();
    }

    List<FileFacts> files() {
        return List.copyOf(files.byFacts().keySet());
    }

    /** Whether a file has an erased row, which may be a deleted one. */
    boolean hasErasedRow(FileFacts file) throws IOException {
        RowReader.Rows rows = table.reader(fileOf(file)).open(KafkaColumn.OWN_FIELDS);
        for (StructLike row = rows.next(); row != null; row = rows.next()) {
            if (omissions.erased().has(table.state().source(), row)) {
                return true;
            }
        }
        return false;
    }

    private DataFile fileOf(FileFacts file) {
        return Objects.requireNonNull(files.byFacts().get(file));
    }

    /** After a failure, other rewrites can still be run. */
    void run(Rewrite rewrite) throws IOException {
        tally = new Tally();
        switch (rewrite) {
            case Rewrite.Drop drop -> drop.files().forEach(this::drop);
            case Rewrite.Copy(FileFacts file) -> {
                FileName name = file.name();
                merge(
                        List.of(List.of(file)),
                        new NewFiles(table, layout(name.isSorted()), dayOf(List.of(file)), name.run(), name.part()),
                        1);
            }
            case Rewrite.Sort sort -> sort(sort.files());
            case Rewrite.Merge merge -> merge(withinHeap(merge.runs()));
        }
        long expected = rowsIn(tally.removed) - tally.omittedRows;
        if (rowsIn(tally.added) != expected) {
            throw new IOException("the rewritten files have " + rowsIn(tally.added) + " rows instead of " + expected);
        }
        removed.addAll(tally.removed);
        added.addAll(tally.added);
        deletes.putAll(tally.deletes);
        droppedRows += tally.droppedRows;
        badRows += tally.badRows;
    }

    private static long rowsIn(List<DataFile> some) {
        return some.stream().mapToLong(DataFile::recordCount).sum();
    }

    private void drop(FileFacts file) {
        tally.removed.add(fileOf(file));
        tally.omittedRows += file.rows();
        tally.droppedRows += file.rows() - file.deleted();
        tally.badRows += file.badRows();
    }

    private Layout layout(boolean isSorted) {
        return keepsLatest ? Layout.SEARCHED : isSorted ? Layout.SORTED : Layout.UNSORTED;
    }

    private long dayOf(List<FileFacts> inputs) {
        return keepsLatest
                ? context.today()
                : inputs.stream().mapToLong(file -> file.name().day()).max().orElseThrow();
    }

    private byte[] keyOf(StructLike row) {
        if (keepsLatest) {
            return KafkaColumn.sortKey(row);
        }
        return KafkaColumn.key(row) instanceof ByteBuffer key
                ? ByteBuffers.toByteArray(key.slice(key.position(), Math.min(key.remaining(), SORTED_KEY_BYTES)))
                : NO_KEY;
    }

    /** The rows of some files that are kept, in their order. */
    private final class Input {
        private final Iterator<FileFacts> rest;
        private @Nullable FileFacts file;
        private RowReader.@Nullable Rows rows;
        private RoaringBitmap deleted = new RoaringBitmap();
        private int position;
        private byte[] key = NO_KEY;
        private @Nullable StructLike row;

        Input(List<FileFacts> inputs) {
            rest = inputs.iterator();
        }

        /** Returns false at the end. */
        boolean advance() throws IOException {
            while (true) {
                row = rows == null ? null : rows.next();
                if (row != null && keeps(row, deleted.contains(position++))) {
                    key = keyOf(row);
                    return true;
                } else if (row == null && !rest.hasNext()) {
                    rows = null;
                    return false;
                } else if (row == null) {
                    file = rest.next();
                    tally.removed.add(fileOf(file));
                    rows = table.reader(fileOf(file)).open(schema);
                    deleted = files.deletedIn(fileOf(file));
                    position = 0;
                }
            }
        }

        StructLike row() {
            return Objects.requireNonNull(row);
        }

        private boolean keeps(StructLike next, boolean isDeleted) {
            long timestampMs = KafkaColumn.timestampMs(next);
            boolean keeps = !omissions.erased().has(table.state().source(), next)
                    && (isDeleted
                            ? KafkaColumn.key(next) == null && timestampMs >= omissions.tombstonesFromMs()
                            : Objects.requireNonNull(file).ageOf(timestampMs) >= omissions.expiredBeforeMs());
            if (!keeps) {
                tally.omittedRows++;
                tally.droppedRows += isDeleted ? 0 : 1;
                tally.badRows += KafkaColumn.hasError(next) ? 1 : 0;
            }
            return keeps;
        }
    }

    private List<List<FileFacts>> withinHeap(List<List<FileFacts>> runs) throws IOException {
        long bytes = 0;
        for (int taken = 0; runs.size() > 2 && taken < runs.size(); taken++) {
            long largest = 0;
            for (FileFacts file : runs.get(taken)) {
                largest = Math.max(largest, table.reader(fileOf(file)).heapBytes());
            }
            bytes += largest;
            if (bytes > MERGE_BYTES && taken >= 2) {
                return runs.subList(0, taken);
            }
        }
        return runs;
    }

    private void merge(List<List<FileFacts>> runs) throws IOException {
        List<FileFacts> inputs = runs.stream().flatMap(List::stream).toList();
        boolean hasKeys = inputs.stream().anyMatch(FileFacts::hasKeys);
        long bytes = inputs.stream()
                .mapToLong(file -> (long) (file.size() * (1 - (double) file.deleted() / file.rows())))
                .sum();
        int ranges = keepsLatest ? KeyMergeRule.keyRanges(bytes) : hasKeys ? MergeRule.keyRanges(bytes) : 1;
        merge(runs, new NewFiles(table, layout(hasKeys), dayOf(inputs)), ranges);
    }

    private void merge(List<List<FileFacts>> runs, NewFiles output, int ranges) throws IOException {
        PriorityQueue<Input> inputs =
                new PriorityQueue<>(Comparator.comparing(input -> input.key, Arrays::compareUnsigned));
        long rows = 0;
        for (List<FileFacts> run : runs) {
            rows += run.stream()
                    .mapToLong(file -> file.rows()
                            - file.deleted()
                            + (keepsLatest ? file.keys().nulls() : 0))
                    .sum();
            Input input = new Input(run);
            if (input.advance()) {
                inputs.add(input);
            }
        }
        for (Input first = inputs.poll(); first != null; first = inputs.poll()) {
            write(first.row(), output, Math.ceilDiv(rows, ranges), ranges > 1);
            if (first.advance()) {
                inputs.add(first);
            }
        }
        tally.added.addAll(output.finish());
    }

    /** @param mayCut whether a file also ends when it gets too large, because its rows are larger than the others */
    private void write(StructLike row, NewFiles output, long rowsPerFile, boolean mayCut) throws IOException {
        output.add(schema, row);
        if (keepsLatest && KafkaColumn.key(row) == null) {
            tally.deletes
                    .computeIfAbsent(output.location(), _ -> new RoaringBitmap())
                    .add((int) output.rows() - 1);
        }
        if (output.rows() >= rowsPerFile || (mayCut && output.size() >= FileFacts.TARGET_BYTES * 3 / 2)) {
            output.finish();
        }
    }

    private void sort(List<FileFacts> inputs) throws IOException {
        SortBuffer buffer = new SortBuffer(schema);
        Input input = new Input(inputs);
        for (boolean hasMore = input.advance(); hasMore; ) {
            StructLike row = input.row();
            buffer.add(FileFacts.dayOf(KafkaColumn.timestampMs(row)), input.key, row);
            hasMore = input.advance();
            if (!hasMore || buffer.isFull()) {
                writeDays(buffer, dayOf(inputs));
            }
        }
    }

    private void writeDays(SortBuffer buffer, long writtenDay) throws IOException {
        Map<Long, List<SortBuffer.Entry>> days =
                buffer.drain(Comparator.comparing(SortBuffer.Entry::key, Arrays::compareUnsigned)).stream()
                        .collect(Collectors.groupingBy(SortBuffer.Entry::day));
        for (List<SortBuffer.Entry> day : days.values()) {
            boolean hasKeys = day.getLast().key().length > 0;
            long bytes = day.stream().mapToLong(entry -> entry.row().length).sum() / COMPRESSION;
            NewFiles output = new NewFiles(table, Layout.SORTED, writtenDay);
            for (SortBuffer.Entry entry : day) {
                write(
                        buffer.rowOf(entry),
                        output,
                        Math.ceilDiv(day.size(), hasKeys ? MergeRule.keyRanges(bytes) : 1),
                        false);
            }
            tally.added.addAll(output.finish());
        }
    }

    /** Adds the snapshot, and returns the state that goes with it; empty if nothing has changed. */
    Optional<TableState> apply() throws IOException {
        List<DeleteFile> oldDeletes = replacedDeleteFiles();
        if (removed.isEmpty() && oldDeletes.isEmpty()) {
            return Optional.empty();
        }
        List<DeleteFile> newDeletes = PositionDeletes.write(table, context.today(), deletes);
        if (droppedRows > 0) {
            RowDelta delta = table.newDelta();
            removed.forEach(delta::removeRows);
            oldDeletes.forEach(delta::removeDeletes);
            added.forEach(delta::addRows);
            newDeletes.forEach(delta::addDeletes);
            table.apply(delta);
        } else {
            // Readers of changes skip such a snapshot.
            RewriteFiles rewrite = table.table()
                    .newRewrite()
                    .validateFromSnapshot(table.current().currentSnapshot().snapshotId());
            removed.forEach(rewrite::deleteFile);
            oldDeletes.forEach(rewrite::deleteFile);
            added.forEach(rewrite::addFile);
            newDeletes.forEach(rewrite::addFile);
            table.apply(rewrite);
        }
        return Optional.of(table.state().with(next -> {
            next.addBadRows(-badRows);
            next.forgotten = next.forgotten.expiring(omissions.expiredBeforeMs());
        }));
    }

    /** Returns the delete files that name a removed file, or are small and many. Their other positions are written again. */
    private List<DeleteFile> replacedDeleteFiles() {
        Set<String> gone = removed.stream().map(DataFile::location).collect(Collectors.toSet());
        Predicate<DeleteFile> isSmall = file -> file.recordCount() < PositionDeletes.FULL_POSITIONS / 2;
        boolean mergesSmall =
                files.deleteFiles().keySet().stream().filter(isSmall).count() >= SMALL_DELETE_FILES;
        List<DeleteFile> replaced = new ArrayList<>();
        files.deleteFiles().forEach((file, positions) -> {
            if ((mergesSmall && isSmall.test(file)) || !Collections.disjoint(gone, positions.keySet())) {
                replaced.add(file);
                positions.forEach((location, rows) -> {
                    if (!gone.contains(location)) {
                        deletes.computeIfAbsent(location, _ -> new RoaringBitmap())
                                .or(rows);
                    }
                });
            }
        });
        return replaced;
    }
}
