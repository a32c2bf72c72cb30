package io.barnabas.tables;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.barnabas.log.tier.rules.TransferWindow;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.tables.parquet.KeyPages;
import io.barnabas.tables.parquet.RowReader;
import io.barnabas.tables.parquet.RowWriter;
import io.barnabas.tables.rules.FileFacts;
import io.barnabas.tables.rules.KafkaColumn;
import io.barnabas.tables.rules.RowKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.RowDelta;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * Keeps one row for each key. It sorts the new rows, searches their keys in the table's files, and deletes the rows that they
 * replace by position. With several partitions, a tombstone leaves a deleted row, so that an older value from another partition does
 * not bring its key back.
 */
final class LatestRows implements RowSink {
    private final ConversionContext context;
    private final TableVersion table;
    private final TransferWindow window = new TransferWindow();
    private final List<DataFile> added = new ArrayList<>();
    private final SortedMap<String, RoaringBitmap> deletes = new TreeMap<>();
    private final Set<Notice> notices = EnumSet.noneOf(Notice.class);
    private @Nullable TableFiles stored;
    private @Nullable SortBuffer buffer;

    /** A new row, and the row of the table that it has to be compared with: the live one, or else the newest tombstone. */
    private static final class Change {
        /** A copy of the first row's sort key. The search passes all keys for each file, and the copies are adjacent in the heap. */
        private final byte[] key;

        private SortBuffer.Entry entry;
        private byte @Nullable [] rival;
        private @Nullable String liveFile;
        private int livePosition;

        Change(SortBuffer.Entry entry) {
            this.key = entry.key().clone();
            this.entry = entry;
        }
    }

    LatestRows(ConversionContext context, TableVersion table) {
        this.context = context;
        this.table = table;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void add(Schema schema, StructLike row) throws IOException {
        if (buffer == null || buffer.schema() != schema || buffer.isFull()) {
            flush();
            buffer = new SortBuffer(schema);
        }
        buffer.add(0, KafkaColumn.sortKey(row), row);
    }

    private void flush() throws IOException {
        SortBuffer rows = buffer;
        if (rows == null) {
            return;
        }
        List<Change> changes = new ArrayList<>();
        for (SortBuffer.Entry entry : rows.drain(Comparator.comparing(SortBuffer.Entry::key, RowKey::compare))) {
            if (changes.isEmpty() || RowKey.compare(changes.getLast().entry.key(), entry.key()) != 0) {
                changes.add(new Change(entry));
            } else if (replaces(entry.key(), changes.getLast().entry.key())) {
                changes.getLast().entry = entry;
            }
        }
        findRivals(changes);
        NewFiles files = new NewFiles(table, RowWriter.Layout.SEARCHED, context.today());
        for (Change change : changes) {
            if (change.rival == null || replaces(change.entry.key(), change.rival)) {
                write(change, rows, files);
            }
        }
        added.addAll(files.finish());
    }

    private boolean replaces(byte[] later, byte[] earlier) {
        if (!RowKey.compactTogether(later, earlier) && context.settings().compacts()) {
            notices.add(Notice.MOVED_KEYS);
        }
        return RowKey.replaces(later, earlier);
    }

    private void write(Change change, SortBuffer rows, NewFiles files) throws IOException {
        if (change.liveFile != null) {
            delete(change.liveFile, change.livePosition);
        }
        StructLike row = rows.rowOf(change.entry);
        if (KafkaColumn.key(row) != null) {
            files.add(rows.schema(), row);
        } else if (context.order().topic().partitions() > 1) {
            files.add(rows.schema(), row);
            delete(files.location(), (int) files.rows() - 1);
        }
    }

    private void delete(String file, int position) {
        deletes.computeIfAbsent(file, _ -> new RoaringBitmap()).add(position);
    }

    /** Searches the largest files first, since a key has only one live row. */
    private void findRivals(List<Change> changes) throws IOException {
        if (stored == null) {
            stored = context.filesOf(table);
        }
        Map<FileFacts, DataFile> files = new TreeMap<>(Comparator.comparingLong(FileFacts::rows)
                .reversed()
                .thenComparing(file -> file.name().id()));
        files.putAll(stored.byFacts());
        for (DataFile file : added) {
            files.put(stored.factsOf(file), file);
        }
        for (Map.Entry<FileFacts, DataFile> entry : files.entrySet()) {
            DataFile file = entry.getValue();
            FileFacts.Keys range = entry.getKey().keys();
            List<Change> open = changes
                    .subList(firstBeyond(changes, range.lowest(), -1), firstBeyond(changes, range.highest(), 0))
                    .stream()
                    .filter(change -> change.liveFile == null)
                    .toList();
            if (!open.isEmpty()) {
                search(
                        file,
                        RoaringBitmap.or(
                                stored.deletedIn(file), deletes.getOrDefault(file.location(), new RoaringBitmap())),
                        open);
            }
        }
    }

    /** Returns the index of the first change whose comparison with a key is above a result. */
    private static int firstBeyond(List<Change> changes, ByteString bound, int result) {
        byte[] key = bound.toByteArray();
        List<byte[]> keys = Lists.transform(changes, change -> change.key);
        return -Collections.binarySearch(
                        keys, key, (one, _) -> Integer.signum(RowKey.compare(one, key)) > result ? 1 : -1)
                - 1;
    }

    private void search(DataFile file, RoaringBitmap deleted, List<Change> open) throws IOException {
        RowReader reader = table.reader(file);
        KeyPages pages = context.cache().keyPages.getIfPresent(file.location());
        if (pages == null) {
            pages = new KeyPages(reader);
            context.cache().keyPages.put(file.location(), pages);
        }
        pages.find(reader, open.stream().map(change -> change.key).toList(), window, (index, row, sortKey) -> {
            Change change = open.get(index);
            if (!deleted.contains((int) row)) {
                change.rival = sortKey;
                change.liveFile = file.location();
                change.livePosition = (int) row;
            } else if (change.liveFile == null
                    && RowKey.isTombstone(sortKey)
                    && (change.rival == null || RowKey.isNewer(sortKey, change.rival))) {
                change.rival = sortKey;
            }
        });
    }

    @Override
    public List<DataFile> files() {
        return added;
    }

    @Override
    public boolean apply() throws IOException {
        flush();
        buffer = null;
        if (added.isEmpty() && deletes.isEmpty()) {
            return false;
        }
        RowDelta delta = table.newDelta();
        added.forEach(delta::addRows);
        PositionDeletes.write(table, context.today(), deletes).forEach(delta::addDeletes);
        table.apply(delta);
        return true;
    }

    @Override
    public Set<Notice> notices() {
        return notices;
    }
}
