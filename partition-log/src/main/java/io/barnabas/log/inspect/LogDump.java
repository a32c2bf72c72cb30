package io.barnabas.log.inspect;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.directory.PartitionProperties;
import io.barnabas.log.index.IndexEntry;
import io.barnabas.log.index.IndexReader;
import io.barnabas.log.inspect.ReplicaPaths.SegmentPath;
import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.replication.ProducerSnapshot;
import io.barnabas.log.replication.StartOffsetFile;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.Pieces;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.log.segment.LogNotes;
import io.barnabas.log.segment.Pending;
import io.barnabas.log.segment.SegmentWalk;
import io.barnabas.log.segment.SegmentWalk.Batch;
import io.barnabas.log.segment.SegmentWalk.Unreadable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.apache.kafka.common.record.internal.CompressionType;
import org.jspecify.annotations.Nullable;

/**
 * Lists the contents of a replica's files, as a stream of items: a kind (partition, snapshot, epoch, producer, segment,
 * batch, record, damaged, journal, index) and named values. Batches that only the journal has follow those of the segments.
 */
public final class LogDump {

    private static final int UNKNOWN_CODEC = 5;
    private static final int MOST_HEADERS = 100;
    /** The position of a batch that is in no segment. */
    private static final long IN_JOURNAL = -1;

    private final ReplicaPaths replica;
    private final DurableState state;
    private final Options options;
    private final BiConsumer<String, Map<String, @Nullable Object>> items;
    private final DecompressionBudget decompression = DecompressionBudget.alone();
    /** The base offsets of the undamaged batches in the segments that the journal may have too. */
    private final Set<Long> inSegments = new HashSet<>();

    private int epoch = -1;

    /**
     * The selection of what is listed.
     *
     * @param deep whether records are listed
     * @param from batches that end below are left out
     * @param to batches that begin at or above are left out
     */
    public record Options(boolean deep, long from, long to) {

        private boolean holds(BatchHeader header) {
            return header.nextOffset() > from && header.baseOffset() < to;
        }
    }

    private LogDump(
            ReplicaPaths replica,
            DurableState state,
            Options options,
            BiConsumer<String, Map<String, @Nullable Object>> items) {
        this.state = state;
        this.replica = replica;
        this.options = options;
        this.items = items;
    }

    /** Passes the items of one replica's files to {@code items}, without the journal; {@link LogInspection} adds that. */
    public static void dump(
            ReplicaPaths replica, Options options, BiConsumer<String, Map<String, @Nullable Object>> items)
            throws IOException {
        dump(replica, DurableState.UNKNOWN, options, items);
    }

    static void dump(
            ReplicaPaths replica,
            DurableState state,
            Options options,
            BiConsumer<String, Map<String, @Nullable Object>> items)
            throws IOException {
        new LogDump(replica, state, options, items).run();
    }

    private void run() throws IOException {
        if (replica.only().isEmpty()) {
            partition();
            snapshots();
        }
        List<SegmentPath> segments = replica.segmentFiles();
        for (int i = 0; i < segments.size(); i++) {
            long end = i + 1 < segments.size() ? segments.get(i + 1).baseOffset() : Long.MAX_VALUE;
            if (segments.get(i).baseOffset() < options.to() && end > options.from()) {
                segment(segments.get(i));
            }
        }
        if (replica.journaled().isPresent()) {
            segment(new SegmentPath(0, replica.journaled().get()));
        }
        journal();
        if (replica.only().isEmpty()) {
            index();
        }
    }

    private void journal() throws IOException {
        List<JournaledWrite> writes = state.journaled();
        if (writes.isEmpty()) {
            return;
        }
        Map<String, @Nullable Object> fields = ordered(
                "offset",
                writes.getFirst().from(),
                "last_offset",
                writes.getLast().to() - 1);
        if (replica.only().isPresent()) {
            fields.put(
                    "left_out", "specify the partition's directory to see the batches that exist only in the journal");
            items.accept("journal", fields);
            return;
        }
        items.accept("journal", fields);
        for (JournaledWrite write : writes) {
            for (Pending batch : write.batchesFrom(0)) {
                BatchHeader header = batch.header();
                if (options.holds(header)
                        && header.nextOffset() > state.point().getStartOffset()
                        && !inSegments.contains(header.baseOffset())) {
                    batch(new Batch(
                            header, IN_JOURNAL, Optional.of(batch.bytes().getFirst())));
                }
            }
        }
    }

    private void partition() throws IOException {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("directory", replica.root().orElse(replica.segments()).toString());
        if (replica.root().isPresent()
                && PartitionProperties.isWritten(replica.root().get())) {
            PartitionProperties name = PartitionProperties.read(replica.root().get());
            fields.put("topic", name.topic());
            fields.put("partition", name.partition());
        }
        replica.partitionId().ifPresent(group -> fields.put("group", group.toString()));
        fields.put("in_use", replica.isInUse());
        fields.put("start_offset", startOffset());
        fields.put("compacted_to", LogNotes.cleanedTo(ReadOnlyFiles.INSTANCE, replica.segments()));
        fields.put(
                "closed_cleanly",
                LogNotes.closedWith(ReadOnlyFiles.INSTANCE, replica.segments()).isPresent());
        items.accept("partition", fields);
    }

    private Object startOffset() {
        try {
            return StartOffsetFile.read(ReadOnlyFiles.INSTANCE, replica.segments())
                    .offset();
        } catch (IOException e) {
            return "damaged";
        }
    }

    private void snapshots() throws IOException {
        List<Path> files = ProducerSnapshot.files(ReadOnlyFiles.INSTANCE, replica.segments());
        for (Path file : files) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("file", file.getFileName().toString());
            ProducerSnapshot snapshot;
            try {
                snapshot = ProducerSnapshot.read(ReadOnlyFiles.INSTANCE, file);
            } catch (NoSuchFileException e) {
                // A running node has replaced the file by a newer one meanwhile.
                continue;
            } catch (IOException e) {
                fields.put("fault", DiskFault.reasonOf(e));
                items.accept("snapshot", fields);
                continue;
            }
            fields.put("offset", snapshot.offset());
            fields.put("high_watermark", snapshot.highWatermark());
            fields.put("producers", snapshot.producers().entries().size());
            items.accept("snapshot", fields);
            if (file.equals(files.getFirst())) {
                producers(snapshot);
            }
        }
    }

    private void producers(ProducerSnapshot snapshot) {
        for (ProducerEntry entry : snapshot.producers().entries()) {
            Map<String, @Nullable Object> known = ordered(
                    "producer",
                    entry.producerId(),
                    "epoch",
                    entry.epoch(),
                    "transaction_start",
                    entry.transactionStart(),
                    "last_marker",
                    entry.markerOffset(),
                    "seen",
                    entry.seenMs());
            if (entry.batches().isEmpty()) {
                items.accept("producer", known);
            }
            for (ProducerEntry.Sent sent : entry.batches()) {
                Map<String, @Nullable Object> fields = new LinkedHashMap<>(known);
                fields.putAll(ordered(
                        "first_sequence",
                        sent.firstSequence(),
                        "last_sequence",
                        sent.lastSequence(),
                        "first_offset",
                        sent.firstOffset(),
                        "last_offset",
                        sent.lastOffset()));
                items.accept("producer", fields);
            }
        }
    }

    private void segment(SegmentPath segment) throws IOException {
        try (SegmentWalk walk = new SegmentWalk(segment.file())) {
            items.accept(
                    "segment",
                    ordered(
                            "file",
                            segment.file().getFileName().toString(),
                            "base_offset",
                            segment.baseOffset(),
                            "bytes",
                            walk.size()));
            long next = segment.baseOffset();
            for (SegmentWalk.Step step = walk.next(next); step != null; step = walk.next(next)) {
                switch (step) {
                    case Batch batch -> {
                        next = batch.header().baseOffset() + 1;
                        if (batch.bytes().isPresent() && isJournaled(batch.header())) {
                            inSegments.add(batch.header().baseOffset());
                        }
                        batch(batch);
                    }
                    case Unreadable lost ->
                        items.accept(
                                "damaged",
                                ordered("position", lost.position(), "bytes", lost.bytes(), "fault", lost.fault()));
                }
            }
        } catch (NoSuchFileException e) {
            if (!replica.isInUse()) {
                throw e;
            }
            items.accept("segment", ordered("file", segment.file().getFileName().toString(), "fault", "deleted now"));
        }
    }

    private boolean isJournaled(BatchHeader header) {
        List<JournaledWrite> writes = state.journaled();
        return !writes.isEmpty() && header.baseOffset() >= writes.getFirst().from();
    }

    private void batch(Batch batch) throws IOException {
        BatchHeader header = batch.header();
        if (header.partitionLeaderEpoch() != epoch) {
            epoch = header.partitionLeaderEpoch();
            items.accept("epoch", ordered("source", "log", "epoch", epoch, "offset", header.baseOffset()));
        }
        if (!options.holds(header)) {
            return;
        }
        Map<String, @Nullable Object> fields = ordered(
                "offset",
                header.baseOffset(),
                "last_offset",
                header.lastOffset(),
                "position",
                batch.position(),
                "bytes",
                header.sizeInBytes(),
                "records",
                header.recordCount(),
                "epoch",
                header.partitionLeaderEpoch(),
                "codec",
                codec(header),
                "timestamp_type",
                header.hasLogAppendTime() ? "LogAppendTime" : "CreateTime",
                "base_timestamp",
                header.baseTimestamp(),
                "max_timestamp",
                header.maxTimestamp(),
                "producer",
                header.producerId(),
                "producer_epoch",
                header.producerEpoch(),
                "sequence",
                header.baseSequence(),
                "transactional",
                header.isTransactional(),
                "control",
                header.isControl(),
                "delete_horizon",
                header.hasDeleteHorizon(),
                "crc",
                HexFormat.of().toHexDigits(header.crc()),
                "crc_fits",
                batch.bytes().isPresent());
        if (batch.position() == IN_JOURNAL) {
            fields.put("source", "journal");
        }
        items.accept("batch", fields);
        if (options.deep() && batch.bytes().isPresent()) {
            BatchContent.of(header, batch.bytes().get(), decompression, record -> record(header, record))
                    .fault()
                    .ifPresent(fault -> items.accept(
                            "damaged",
                            ordered("position", batch.position(), "bytes", header.sizeInBytes(), "fault", fault)));
        }
    }

    private static String codec(BatchHeader header) {
        int id = header.compressionId();
        return id < UNKNOWN_CODEC ? CompressionType.forId(id).name : "unknown (" + id + ")";
    }

    private void record(BatchHeader batch, RecordStream record) throws UnreadableRecordsException {
        if (record.offset() < options.from() || record.offset() >= options.to()) {
            return;
        }
        items.accept(
                "record",
                ordered(
                        "offset",
                        record.offset(),
                        "timestamp",
                        record.timestamp(),
                        "sequence",
                        batch.sequenceOf(record.offsetDelta()),
                        "key",
                        excerpt(record::key),
                        "value",
                        excerpt(record::value),
                        "headers",
                        headers(record)));
    }

    private static Map<String, @Nullable Object> headers(RecordStream record) throws UnreadableRecordsException {
        Map<String, @Nullable Object> headers = new LinkedHashMap<>();
        int count = record.headers();
        for (int i = 0; i < Math.min(count, MOST_HEADERS); i++) {
            String key = excerpt(record::headerKey);
            headers.put(key, excerpt(record::headerValue));
        }
        if (count > MOST_HEADERS) {
            headers.put("...", count + " in total");
        }
        return headers;
    }

    /** Reads a field of a record, and passes it on in pieces. */
    private interface Field {
        int read(Pieces pieces) throws UnreadableRecordsException;
    }

    private static @Nullable String excerpt(Field field) throws UnreadableRecordsException {
        Excerpt excerpt = new Excerpt();
        return field.read(excerpt) < 0 ? null : excerpt.toString();
    }

    private void index() throws IOException {
        Optional<Path> directory = replica.index();
        if (directory.isEmpty() || replica.partitionId().isEmpty()) {
            return;
        }
        if (replica.isInUse()) {
            items.accept("index", ordered("left_out", "a running node has the index open"));
            return;
        }
        UUID group = replica.partitionId().get();
        try (IndexReader reader = IndexReader.open(directory.get())) {
            entries("offset", reader.offsets(group));
            entries("time", reader.times(group));
        } catch (IOException e) {
            items.accept("index", ordered("fault", DiskFault.reasonOf(e)));
        }
    }

    private void entries(String kind, IndexReader.Cursor<IndexEntry> entries) throws IOException {
        try (entries) {
            for (Optional<IndexEntry> at = entries.current(); at.isPresent(); at = entries.current()) {
                IndexEntry entry = at.get();
                if (entry.offset() >= options.from() && entry.offset() < options.to()) {
                    items.accept(
                            "index",
                            ordered(
                                    "by",
                                    kind,
                                    "offset",
                                    entry.offset(),
                                    "segment",
                                    entry.segmentBase(),
                                    "position",
                                    entry.position(),
                                    "max_timestamp_before",
                                    entry.maxTimestamp(),
                                    "at_offset",
                                    entry.maxTimestampOffset()));
                }
                entries.advance();
            }
        }
    }

    static Map<String, @Nullable Object> ordered(@Nullable Object... namesAndValues) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return fields;
    }
}
