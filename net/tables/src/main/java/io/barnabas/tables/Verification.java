package io.barnabas.tables;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.net.admin.message.TableMessages.Comparison;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.feature.table.shared.TableState.Position;
import io.barnabas.tables.parquet.RowReader;
import io.barnabas.tables.rules.Cursor;
import io.barnabas.tables.rules.ErasedRecords;
import io.barnabas.tables.rules.KafkaColumn;
import io.barnabas.tables.rules.RowDigest;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.StructLike;

/** Reads every row of a table, converts the records that the log still has again, and compares the two. It changes nothing. */
final class Verification {
    static final int MAX_DIFFERENCES = 100;

    final ConversionContext context;
    final TableState state;
    final Set<String> differences = new LinkedHashSet<>();

    /** The offsets of each partition that the table covers and the log has. */
    final Map<Integer, RangeSet<Long>> offsets = new TreeMap<>();

    private final TableVersion table;
    private final ErasedRecords erased;

    /** The numbers of rows whose records the log has, and of the others. */
    record Counts(long compared, long others) {}

    Verification(ConversionContext context, int build) throws IOException {
        this.context = context;
        this.table = TableVersion.read(
                context,
                context.tables()
                        .build(context.topic(), build)
                        .orElseThrow(() -> new IOException("the table was deleted")));
        this.state = table.state();
        this.erased = context.erased();
    }

    Comparison run() throws IOException {
        if (!state.source().equals(context.order().topic().source())) {
            throw new IOException("it was made from an earlier log of topic '" + context.topic() + "'");
        } else if (!state.divergence().isEmpty()) {
            differences.add(state.divergence());
        }
        for (Map.Entry<Integer, Position> partition : state.positions().entrySet()) {
            offsets.put(partition.getKey(), comparedOffsets(partition.getKey(), partition.getValue()));
        }
        Counts counts = state.keepsLatest() ? new LatestComparison(this).run() : compareAppended();
        return new Comparison(
                counts.compared(),
                counts.others(),
                state.totals().gapOffsets(),
                differences.stream().limit(MAX_DIFFERENCES).toList());
    }

    private RangeSet<Long> comparedOffsets(int partition, Position position) throws IOException {
        Manifest manifest = new UploadedLog(context.partition(partition)).manifest();
        if (manifest.endOffset() < position.nextOffset()) {
            differences.add("partition " + partition + " ends at offset " + manifest.endOffset()
                    + " in the remote storage, and at " + position.nextOffset() + " in the table");
        }
        RangeSet<Long> ranges = TreeRangeSet.create();
        manifest.live().stream()
                .filter(segment -> !segment.isPlaceholder())
                .forEach(segment -> ranges.add(Range.closedOpen(segment.fromOffset(), segment.toOffset())));
        long cleanedTo = state.keepsLatest() ? 0 : manifest.cleanedTo();
        ranges.remove(Range.lessThan(Math.max(position.firstOffset(), Math.max(manifest.startOffset(), cleanedTo))));
        ranges.remove(Range.atLeast(position.nextOffset()));
        position.gaps().forEach(gap -> ranges.remove(Range.closedOpen(gap.fromOffset(), gap.toOffset())));
        return ranges;
    }

    /** Whether the log has the record of a row, and the table must keep the row. */
    boolean isCompared(StructLike row) {
        return offsets.get(KafkaColumn.partition(row)) instanceof RangeSet<Long> ranges
                && ranges.contains(KafkaColumn.offset(row))
                && !erased.has(state.source(), row)
                && !mayHaveExpired(KafkaColumn.timestampMs(row));
    }

    private boolean mayHaveExpired(long timestampMs) {
        return state.forgotten().expiredBeforeMs() > Math.max(0, timestampMs);
    }

    /** Passes on the rows that a query would return, and notes what is wrong with the files. */
    void readTable(Consumer<StructLike> rows) throws IOException {
        TableFiles files = context.filesOf(table);
        long[] read = {0};
        for (DataFile file : files.data()) {
            try {
                files.read(file, table.current().schema(), (row, _, isDeleted) -> {
                    if (isDeleted) {
                        return;
                    }
                    read[0]++;
                    long offset = KafkaColumn.offset(row);
                    if (state.positions().get(KafkaColumn.partition(row)) instanceof Position position
                            && offset >= position.firstOffset()
                            && offset < position.nextOffset()) {
                        rows.accept(row);
                    } else {
                        differences.add("some rows are outside the offsets that the table has converted");
                    }
                });
            } catch (RowReader.DamagedFileException e) {
                context.tables().requireMarker();
                differences.add(String.valueOf(e.getMessage()));
            }
        }
        if (read[0] != state.totals().rows()) {
            differences.add(
                    "the table should have " + Words.count(state.totals().rows(), "row") + ", and has " + read[0]);
        }
    }

    /** Passes on the records of a partition that must be in the table. */
    void readLog(int partition, UploadedLog.Records records) throws IOException {
        for (Range<Long> range : Objects.requireNonNull(offsets.get(partition)).asRanges()) {
            Cursor cursor = Cursor.at(range.lowerEndpoint());
            UploadedLog.readAll(context.partition(partition), cursor, range.upperEndpoint(), record -> {
                if (!erased.has(state.source(), partition, record)
                        && !mayHaveExpired(KafkaColumn.timestampMs(record))) {
                    records.accept(record);
                }
            });
            if (!cursor.gaps().isEmpty()) {
                throw new IOException("records of partition " + partition + " have expired meanwhile; try again");
            }
        }
    }

    private Counts compareAppended() throws IOException {
        Map<Integer, RowDigest> ofTable = new HashMap<>();
        offsets.keySet().forEach(partition -> ofTable.put(partition, new RowDigest(state.columns())));
        long[] others = {0};
        readTable(row -> {
            if (isCompared(row)) {
                Objects.requireNonNull(ofTable.get(KafkaColumn.partition(row))).add(row);
            } else {
                others[0]++;
            }
        });
        RecordRows rows = new RecordRows(context, state);
        for (int partition : offsets.keySet()) {
            RowDigest ofLog = new RowDigest(state.columns());
            readLog(partition, record -> ofLog.add(Objects.requireNonNull(rows.of(partition, record))));
            compare(partition, Objects.requireNonNull(ofTable.get(partition)), ofLog);
        }
        return new Counts(ofTable.values().stream().mapToLong(RowDigest::rows).sum(), others[0]);
    }

    private void compare(int partition, RowDigest ofTable, RowDigest ofLog) {
        if (ofTable.rows() != ofLog.rows()) {
            differences.add("partition " + partition + " has " + Words.count(ofLog.rows(), "record") + " and "
                    + Words.count(ofTable.rows(), "row"));
        } else if (!ofTable.hasSameRecords(ofLog)) {
            differences.add("partition " + partition + " has rows with other offsets, timestamps, keys or headers");
        } else if (!ofTable.hasSameValues(ofLog)) {
            noteOtherValues(partition);
        }
    }

    void noteOtherValues(int partition) {
        differences.add(
                "partition " + partition + " has rows with other values than its records now decode to; a schema or a"
                        + " setting may have changed since their conversion, which does not make them wrong");
    }
}
