package io.barnabas.tables;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.net.admin.message.TableMessages.Comparison;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.table.shared.Column;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.feature.table.shared.TableState.Position;
import io.barnabas.tables.parquet.RowReader;
import io.barnabas.tables.rules.Columns;
import io.barnabas.tables.rules.Cursor;
import io.barnabas.tables.rules.KafkaColumn;
import io.barnabas.tables.rules.RowDigest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.iceberg.DataFile;
import org.apache.iceberg.StructLike;

/** Reads every row of a table, converts the records that the log still has again, and compares the two. It changes nothing. */
final class Verification {
    private static final int MAX_DIFFERENCES = 100;
    private static final int ATTEMPTS = 5;

    private final ConversionContext context;
    private final List<String> differences = new ArrayList<>();
    private final Map<Integer, Compared> partitions = new TreeMap<>();
    private long otherRows;
    private long misplacedRows;

    /** @param offsets those that the table covers and the log has */
    private record Compared(Position position, RangeSet<Long> offsets, RowDigest ofTable, RowDigest ofLog) {}

    Verification(ConversionContext context) {
        this.context = context;
    }

    Comparison run() throws IOException {
        String topic = context.order().topic().name();
        TableVersion table = TableVersion.read(
                context,
                context.tables()
                        .build(topic, context.order().verifiedBuild())
                        .orElseThrow(() -> new IOException("the table was deleted")));
        TableState state = table.state();
        if (!state.source().equals(context.order().topic().source())) {
            throw new IOException("it was made from an earlier log of topic '" + topic + "'");
        } else if (!state.divergence().isEmpty()) {
            differences.add(state.divergence());
        }
        for (Map.Entry<Integer, Position> partition : state.positions().entrySet()) {
            partitions.put(partition.getKey(), compared(partition.getKey(), partition.getValue(), state.columns()));
        }
        readTable(table);
        long comparedRows = partitions.values().stream()
                .mapToLong(compared -> compared.ofTable().rows())
                .sum();
        if (misplacedRows > 0) {
            differences.add(
                    Words.count(misplacedRows, "row") + " are outside the offsets that the table has converted");
        }
        long read = comparedRows + otherRows + misplacedRows;
        if (read != state.totals().rows()) {
            differences.add(
                    "the table should have " + Words.count(state.totals().rows(), "row") + ", and has " + read);
        }
        RecordRows rows = new RecordRows(context, new Columns(state.columns()));
        for (Map.Entry<Integer, Compared> partition : partitions.entrySet()) {
            compare(partition.getKey(), partition.getValue(), rows);
        }
        return new Comparison(
                comparedRows,
                otherRows,
                state.totals().gapOffsets(),
                differences.stream().limit(MAX_DIFFERENCES).toList());
    }

    private Compared compared(int partition, Position position, Column columns) throws IOException {
        Manifest manifest = new UploadedLog(context.partition(partition)).manifest();
        if (manifest.endOffset() < position.nextOffset()) {
            differences.add("partition " + partition + " ends at offset " + manifest.endOffset()
                    + " in the remote storage, and at " + position.nextOffset() + " in the table");
        }
        RangeSet<Long> offsets = TreeRangeSet.create();
        manifest.live().stream()
                .filter(segment -> !segment.isPlaceholder())
                .forEach(segment -> offsets.add(Range.closedOpen(segment.fromOffset(), segment.toOffset())));
        offsets.remove(Range.lessThan(
                Math.max(position.firstOffset(), Math.max(manifest.startOffset(), manifest.cleanedTo()))));
        offsets.remove(Range.atLeast(position.nextOffset()));
        position.gaps().forEach(gap -> offsets.remove(Range.closedOpen(gap.fromOffset(), gap.toOffset())));
        return new Compared(position, offsets, new RowDigest(columns), new RowDigest(columns));
    }

    private void readTable(TableVersion table) throws IOException {
        List<DataFile> files = new ArrayList<>();
        table.forEachFile(file -> files.add(file.copyWithoutStats()));
        for (DataFile file : files) {
            try {
                new RowReader(table.io().store(), table.io().keyOf(file.location()), file.fileSizeInBytes())
                        .read(table.current().schema(), this::add);
            } catch (RowReader.DamagedFileException e) {
                context.tables().requireMarker();
                differences.add(String.valueOf(e.getMessage()));
            }
        }
    }

    private void add(StructLike row) {
        StructLike kafka = row.get(0, StructLike.class);
        long offset = kafka.get(KafkaColumn.OFFSET, Long.class);
        Compared partition = partitions.get(kafka.get(KafkaColumn.PARTITION, Integer.class));
        if (partition == null
                || offset < partition.position().firstOffset()
                || offset >= partition.position().nextOffset()) {
            misplacedRows++;
        } else if (partition.offsets().contains(offset)) {
            partition.ofTable().add(row);
        } else {
            otherRows++;
        }
    }

    private void compare(int partition, Compared compared, RecordRows rows) throws IOException {
        RowDigest ofLog = compared.ofLog();
        for (Range<Long> range : compared.offsets().asRanges()) {
            Cursor cursor = new Cursor(Cursor.at(range.lowerEndpoint(), 0), context.nowMs());
            read(partition, cursor, range.upperEndpoint(), record -> ofLog.add(rows.of(partition, record)));
            if (!cursor.gaps().isEmpty()) {
                throw new IOException("records of partition " + partition + " have expired meanwhile; try again");
            }
        }
        RowDigest ofTable = compared.ofTable();
        if (ofTable.rows() != ofLog.rows()) {
            differences.add("partition " + partition + " has " + Words.count(ofLog.rows(), "record") + " and "
                    + Words.count(ofTable.rows(), "row"));
        } else if (!ofTable.hasSameRecords(ofLog)) {
            differences.add("partition " + partition + " has rows with other offsets, timestamps, keys or headers");
        } else if (!ofTable.hasSameValues(ofLog)) {
            differences.add(
                    "partition " + partition + " has rows with other values than its records now decode to;"
                            + " a schema or table.value.subject may have changed since their conversion, which does not make them wrong");
        }
    }

    /** The leader replaces small segments while they are read. */
    private void read(int partition, Cursor cursor, long end, UploadedLog.Records records) throws IOException {
        for (int failures = 0; cursor.next() < end; ) {
            long before = cursor.next();
            try {
                new UploadedLog(context.partition(partition)).read(cursor, end, records, () -> true);
            } catch (IOException e) {
                failures = cursor.next() > before ? 1 : failures + 1;
                if (failures == ATTEMPTS) {
                    throw new IOException("partition " + partition + " cannot be read: " + e.getMessage(), e);
                }
            }
        }
    }
}
