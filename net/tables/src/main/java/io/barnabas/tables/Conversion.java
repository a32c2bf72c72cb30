package io.barnabas.tables;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.log.tier.DamagedObjectException;
import io.barnabas.log.tier.StoreCalls;
import io.barnabas.log.tier.rules.Manifest;
import io.barnabas.log.tier.rules.TransferWindow;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.table.shared.Notice;
import io.barnabas.net.feature.table.shared.TableState;
import io.barnabas.net.feature.table.shared.TableState.Position;
import io.barnabas.tables.rules.ColumnTypes;
import io.barnabas.tables.rules.Columns;
import io.barnabas.tables.rules.Cursor;
import io.barnabas.tables.rules.ErasedRecords;
import io.barnabas.tables.rules.KafkaColumn;
import io.barnabas.tables.rules.LogRecord;
import io.barnabas.tables.rules.MissedTombstones;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.iceberg.Schema;
import org.apache.iceberg.StructLike;

/** Converts the records that were uploaded since a version. Rows, columns and offsets are published together, or not at all. */
final class Conversion {
    /** After this time the rows are published, and other tables get their turn. */
    private static final Duration MAX_TIME = Duration.ofSeconds(15);

    private static final int MAX_FILES = 100;

    /** Longer manifests take so much heap that only one is read at a time. */
    private static final int MAX_SEGMENTS_AHEAD = 200_000;

    private final ConversionContext context;
    private final TableVersion table;
    private final TableState before;
    private final SortedMap<Integer, Position> positions;
    private final ErasedRecords erased;
    private final long expiredBeforeMs;
    private final Columns columns;
    private final RecordRows rows;
    private final RowSink sink;
    private final Map<Integer, Long> readFrom = new HashMap<>();
    private final Set<Notice> notices = EnumSet.noneOf(Notice.class);
    private final List<String> problems = new ArrayList<>();
    private Schema schema;
    private int schemaVersion;

    private long deadlineNs;
    private boolean hasAdvanced;
    private boolean hasMore;

    /**
     * The end of a conversion.
     *
     * @param problems why partitions wait
     * @param hasMore whether it has left records that it could read
     * @param needsSorting see {@link RowSink#needsSorting}
     * @param offsetsLeft the uploaded offsets that it has not reached
     */
    record Result(List<String> problems, boolean hasMore, int files, boolean needsSorting, long offsetsLeft) {}

    /** The uploaded records of a partition, and how they relate to the table's position. */
    private record Opened(UploadedLog log, Position position, UploadedLog.Agreement agreement) {}

    Conversion(ConversionContext context, TableVersion table, ErasedRecords erased) {
        this.context = context;
        this.table = table;
        this.before = table.state();
        this.positions = new TreeMap<>(before.positions());
        this.erased = erased;
        this.expiredBeforeMs = context.expiredBeforeMs(before);
        this.rows = new RecordRows(context, before);
        this.columns = rows.columns();
        this.sink = before.keepsLatest() ? new LatestRows(context, table) : new AppendedRows(table, context.today());
        this.schema = ColumnTypes.schemaOf(before.columns());
    }

    Result run() throws IOException {
        // The ends are fixed before the first question for a schema, so the node's registry is newer than all records.
        Map<Integer, Long> ends = ends();
        deadlineNs = System.nanoTime() + MAX_TIME.toNanos();
        List<Integer> due = List.copyOf(ends.keySet());
        StoreCalls<Integer, Opened> opening = new StoreCalls<>(new TransferWindow(), this::open);
        boolean hasRoom = true;
        for (int i = 0; i < due.size() && goesOn(); i++) {
            int partition = due.get(i);
            boolean hasDiverged = false;
            try {
                opening.startAhead(due.subList(i, hasRoom ? due.size() : i + 1));
                Opened opened = opening.take();
                hasRoom &= opened.log().manifest().segments().size() <= MAX_SEGMENTS_AHEAD;
                hasDiverged = !convert(partition, opened, Objects.requireNonNull(ends.get(partition)));
            } catch (IOException e) {
                noteWaiting(partition, Causes.message(e));
            }
            if (hasDiverged) {
                String reason =
                        "partition " + partition + " has other records than those that were converted, as after a"
                                + " recovery; 'barnabas table rebuild " + before.topic() + "' begins a new table";
                table.publish(before.with(next -> next.divergence = reason));
                return new Result(List.of(), false, 0, false, 0);
            }
        }
        boolean hasChanged = !positions.equals(before.positions()) && publish();
        return new Result(
                problems,
                hasMore,
                Math.max(sink.files().size(), hasChanged ? 1 : 0),
                sink.needsSorting(),
                offsetsLeft(ends));
    }

    private long offsetsLeft(Map<Integer, Long> ends) {
        return ends.entrySet().stream()
                .mapToLong(end -> Math.max(
                        0,
                        end.getValue()
                                - Optional.ofNullable(positions.get(end.getKey()))
                                        .map(Position::nextOffset)
                                        .orElse(0L)))
                .sum();
    }

    private void noteWaiting(int partition, String reason) {
        problems.add("partition " + partition + " waits: " + reason);
    }

    /** Returns the uploaded ends of the partitions that have work. Each version begins with another, so none starves. */
    private Map<Integer, Long> ends() throws IOException {
        ObjectStore.requireMarker(context.stores().log());
        int count = context.order().topic().partitions();
        Map<Integer, Long> ends = new LinkedHashMap<>();
        List<Integer> all = IntStream.range(0, count)
                .mapToObj(i -> (int) ((table.number() + i) % count))
                .toList();
        StoreCalls<Integer, Optional<Manifest>> heads = new StoreCalls<>(
                new TransferWindow(), partition -> context.partition(partition).manifestWithoutSegments());
        for (int i = 0; i < count; i++) {
            int partition = all.get(i);
            Position position = positions.get(partition);
            try {
                heads.startAhead(all.subList(i, count));
                Manifest head = heads.take().orElse(null);
                if (head == null && position != null && position.nextOffset() > 0) {
                    noteWaiting(partition, "its manifest is missing from the remote storage");
                } else if (head != null
                        && (position == null
                                || position.nextOffset() != head.endOffset()
                                || position.leaderEpoch() != head.stamp().leaderEpoch())) {
                    ends.put(partition, head.endOffset());
                }
            } catch (DamagedObjectException e) {
                noteWaiting(partition, Causes.message(e));
            }
        }
        return ends;
    }

    /** However slow the stores are, each round advances. */
    private boolean goesOn() {
        hasMore |= hasAdvanced
                && (System.nanoTime() - deadlineNs > 0 || sink.files().size() >= MAX_FILES);
        return !hasMore;
    }

    /** Runs on any thread, while earlier partitions are converted. */
    private Opened open(int partition) throws IOException {
        UploadedLog log = new UploadedLog(context.partition(partition));
        Manifest manifest = log.manifest();
        Position position = before.positions().get(partition);
        if (position == null) {
            // Records that were deleted before the table was made never enter it.
            long start = Math.max(
                    manifest.asOf(before.createdMs()).startOffset(),
                    Math.min(trimmedBelow(partition), manifest.endOffset()));
            position = Position.at(start, manifest.cleanedTo())
                    .withChecks(before.keepsLatest() ? before.createdMs() : 0, null);
        }
        UploadedLog.Agreement agreement =
                log.compareWith(position, context.settings().compacts());
        log.preload(position.nextOffset());
        return new Opened(log, position, agreement);
    }

    private long trimmedBelow(int partition) {
        return context.order().topic().trimmedBelow().getOrDefault(partition, 0L);
    }

    /** Returns false if the partition has diverged. */
    private boolean convert(int partition, Opened opened, long end) throws IOException {
        UploadedLog log = opened.log();
        Manifest manifest = log.manifest();
        Position position = opened.position();
        UploadedLog.Agreement agreement = opened.agreement();
        if (agreement == UploadedLog.Agreement.DIFFERENT) {
            return false;
        } else if (agreement == UploadedLog.Agreement.SHORTER) {
            throw new IOException("its uploaded records end at offset " + manifest.endOffset() + ", and those of the"
                    + " table at " + position.nextOffset() + ". If a recovery has lost records, run 'barnabas table"
                    + " rebuild " + before.topic() + "'");
        }
        Cursor cursor = new Cursor(position, context.order().nowMs());
        long from = cursor.next();
        // The remote storage keeps trimmed records for a restore, but no reader may get them again.
        cursor.skipTo(Math.min(trimmedBelow(partition), manifest.endOffset()), "trimmed before the conversion");

        if (!before.keepsLatest()) {
            cursor.compactedTo(manifest.cleanedTo());
        }
        try {
            log.read(cursor, Math.min(end, manifest.endOffset()), record -> add(partition, record), () -> {
                hasAdvanced |= cursor.next() > from;
                return goesOn();
            });
        } finally {
            Position reached = cursor.position(manifest.stamp().leaderEpoch());
            positions.put(
                    partition,
                    before.keepsLatest() ? checked(position, reached, cursor.hasSeenHole(), manifest, end) : reached);
        }
        return true;
    }

    /** Notes the changes that a table of mode latest may have missed between two positions. */
    private Position checked(Position from, Position reached, boolean hasSeenHole, Manifest manifest, long end) {
        long nowMs = context.order().nowMs();
        MissedTombstones.Risk risk = hasSeenHole
                ? MissedTombstones.risk(
                        from, manifest.startOffset(), context.settings().deleteRetentionMs(), nowMs)
                : MissedTombstones.Risk.NONE;
        boolean hasNewGap =
                !reached.gaps().equals(from.gaps()) && reached.gaps().getLast().fromOffset() > from.firstOffset();
        if (hasNewGap || risk == MissedTombstones.Risk.BEYOND_LOG) {
            notices.add(Notice.UNREAD_CHANGES);
        }
        return reached.withChecks(
                reached.nextOffset() >= end ? nowMs : from.readMs(),
                risk == MissedTombstones.Risk.NONE ? from.recheckFrom() : Long.valueOf(from.firstOffset()));
    }

    private void add(int partition, LogRecord record) throws IOException {
        long timestampMs = KafkaColumn.timestampMs(record);
        boolean isForgotten =
                erased.has(before.source(), partition, record) || (timestampMs >= 0 && timestampMs < expiredBeforeMs);
        StructLike row = isForgotten ? null : rows.of(partition, record);
        if (row == null) {
            return;
        } else if (schemaVersion != columns.version()) {
            schemaVersion = columns.version();
            schema = ColumnTypes.schemaOf(columns.all());
        }
        readFrom.putIfAbsent(partition, record.offset());
        try {
            sink.add(schema, row);
        } catch (IOException e) {
            // Rows of other partitions are lost with the file, so this must end the whole conversion.
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether rows have changed. */
    private boolean publish() throws IOException {
        table.setColumns(columns.all());
        boolean hasChanged = sink.apply();
        notices.addAll(sink.notices());
        long nowMs = context.nowMs();
        table.publish(
                before.with(next -> {
                    next.updatedMs = hasChanged ? nowMs : before.updatedMs();
                    next.positions = positions;
                    next.columns = columns.all();
                    next.remarks = rows.addTo(before.remarks(), nowMs).with(notices, nowMs);
                    next.forgotten = before.forgotten().expiring(expiredBeforeMs);
                    next.addBadRows(
                            sink.files().stream().mapToLong(TableFiles::badRows).sum());
                }),
                readFrom);
        return hasChanged;
    }
}
