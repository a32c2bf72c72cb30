package io.barnabas.tables;

import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.net.feature.table.shared.TableState.Position;
import io.barnabas.tables.rules.Cursor;
import io.barnabas.tables.rules.KafkaColumn;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.RowDelta;
import org.roaringbitmap.RoaringBitmap;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Deletes the rows of keys whose tombstones compaction has removed before they were read. Compaction removes a record only for a
 * newer one of its key. So in a table that has read all newer records, a row whose record is gone belongs to a deleted key.
 */
record Recheck(ConversionContext context, TableVersion table) {

    /** The offsets in a range of a partition that have a record, or of which that is not known. */
    private record Scanned(Position range, Roaring64Bitmap offsets) {
        boolean lacks(long offset) {
            return range.covers(offset) && !offsets.contains(offset);
        }
    }

    /** Checks the next offsets that are due. Returns whether it has advanced, and more are due. */
    boolean run() throws IOException {
        SortedMap<Integer, Position> positions = new TreeMap<>(table.state().positions());
        Map<Integer, Scanned> scanned = new HashMap<>();
        long deadlineNs = System.nanoTime() + Merger.MAX_TIME.toNanos();
        for (Map.Entry<Integer, Position> entry : positions.entrySet()) {
            Position position = entry.getValue();
            if (position.recheckFrom() instanceof Long from
                    && (scanned.isEmpty() || System.nanoTime() - deadlineNs < 0)) {
                scan(entry.getKey(), position, from, deadlineNs).ifPresent(done -> {
                    scanned.put(entry.getKey(), done);
                    long next = done.range().nextOffset();
                    entry.setValue(position.withChecks(position.readMs(), next < position.nextOffset() ? next : null));
                });
            }
        }
        if (scanned.isEmpty()) {
            return false;
        }
        deleteLacking(scanned);
        table.publish(table.state().with(next -> next.positions = positions));
        return positions.values().stream().anyMatch(position -> position.recheckFrom() != null);
    }

    /** Returns nothing while compaction may have removed records for newer ones that the table has not read. */
    private Optional<Scanned> scan(int partition, Position position, long from, long deadlineNs) throws IOException {
        UploadedLog log = new UploadedLog(context.partition(partition));
        Manifest manifest = log.manifest();
        if (manifest.endOffset() != position.nextOffset()
                && (manifest.endOffset() < position.nextOffset()
                        || !manifest.rewrittenAfter(position.readMs()).isEmpty())) {
            return Optional.empty();
        }
        Cursor cursor = Cursor.at(Math.max(from, manifest.startOffset()));
        Roaring64Bitmap offsets = new Roaring64Bitmap();
        log.read(
                cursor,
                position.nextOffset(),
                record -> offsets.addLong(record.offset()),
                () -> offsets.isEmpty() || System.nanoTime() - deadlineNs < 0);
        return Optional.of(new Scanned(cursor.position(-1), offsets));
    }

    private void deleteLacking(Map<Integer, Scanned> scanned) throws IOException {
        TableFiles files = context.filesOf(table);
        SortedMap<String, RoaringBitmap> deletes = new TreeMap<>();
        for (DataFile file : files.data()) {
            files.read(file, KafkaColumn.OWN_FIELDS, (row, position, isDeleted) -> {
                if (!isDeleted
                        && scanned.get(KafkaColumn.partition(row)) instanceof Scanned log
                        && log.lacks(KafkaColumn.offset(row))) {
                    deletes.computeIfAbsent(file.location(), _ -> new RoaringBitmap())
                            .add(position);
                }
            });
        }
        if (!deletes.isEmpty()) {
            RowDelta delta = table.newDelta();
            PositionDeletes.write(table, context.today(), deletes).forEach(delta::addDeletes);
            table.apply(delta);
        }
    }
}
