package io.barnabas.net.feature.delay;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ProducerContext;
import io.barnabas.log.RecordValidator;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.recordio.PartitionReader;
import io.barnabas.net.broker.recordio.RecordReader;
import io.barnabas.net.broker.recordio.StoredRecord;
import io.barnabas.net.feature.delay.rules.Note;
import io.barnabas.net.feature.delay.rules.ScheduleState;
import io.barnabas.net.feature.delay.validation.ClusterTimestamp;
import io.barnabas.tasks.ExpectedFailure;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** The log of a schedule topic: applies the committed records to a {@link ScheduleState}, and appends the notes of its leader. */
final class ScheduleLog {

    private static final int CHUNK_BYTES = 128 << 10;

    private final PartitionReplica replica;
    private final RecordReader reader;
    private final ClusterClock clock;
    private final ScheduleState schedule;
    private final long startOffset;
    private long position;
    private @Nullable BatchHeader lastBatch;

    ScheduleLog(PartitionReplica replica, RecordMemory memory, ClusterClock clock, ScheduleState schedule) {
        this.clock = clock;
        this.replica = replica;
        // Validation has limited the size of the records, and all of them must be applied.
        this.reader = new RecordReader(PartitionReader.of(replica), memory, CHUNK_BYTES, Integer.MAX_VALUE);
        this.schedule = schedule;
        this.startOffset = replica.offsets().logStartOffset();
        this.position = startOffset;
    }

    /** The next records were deleted, so the reading has to begin again. */
    static final class TrimmedException extends IllegalStateException implements ExpectedFailure {

        private static final long serialVersionUID = 1;

        TrimmedException() {
            super("the log was trimmed while it was read");
        }
    }

    /** The offset below which the log is applied. */
    long position() {
        return position;
    }

    /** Whether an open transaction hides the next records. */
    boolean isBehindTransaction() {
        PartitionReplica.Offsets offsets = replica.offsets();
        return position >= offsets.lastStableOffset() && position < offsets.highWatermark();
    }

    /**
     * Applies the next batches; returns false when there were none.
     *
     * @throws IOException when they cannot be read now; the call can be repeated
     */
    boolean applyNext() throws IOException {
        if (position >= replica.offsets().lastStableOffset()) {
            return false;
        }
        long before = position;
        RecordReader.Progress read = reader.read(position, Long.MAX_VALUE, new RecordReader.Visitor() {
            @Override
            public boolean enter(BatchHeader batch, boolean hasRecords) {
                lastBatch = batch;
                schedule.skip(hasRecords ? BatchHeader.SIZE : batch.sizeInBytes());
                return true;
            }

            @Override
            public boolean accept(RecordStream record) throws UnreadableRecordsException {
                schedule.apply(StoredRecord.copy(record, Integer.MAX_VALUE).orElseThrow());
                position = record.offset() + 1;
                return true;
            }
        });
        if (read.wasDeleted()) {
            throw new TrimmedException();
        }
        position = read.next();
        return position > before;
    }

    /** The last batch from which something was applied; null when there is none. */
    @Nullable
    BatchHeader lastBatch() {
        return lastBatch;
    }

    /**
     * Whether the log still begins where the reading began, and still has a batch that was read. It then has all earlier ones too.
     * Even committed records can be replaced, after disks have lost writes.
     */
    boolean stillHas(@Nullable BatchHeader batch) throws IOException {
        boolean[] isFound = {batch == null};
        if (batch != null) {
            reader.read(batch.baseOffset(), batch.nextOffset(), new RecordReader.Visitor() {
                @Override
                public boolean enter(BatchHeader stored, boolean hasRecords) {
                    isFound[0] = stored.equals(batch);
                    return false;
                }

                @Override
                public boolean accept(RecordStream record) {
                    return false;
                }
            });
        }
        return isFound[0] && replica.offsets().logStartOffset() == startOffset;
    }

    /** Appends notes as one batch, in this term or not at all. */
    CompletableFuture<AppendOutcome> append(ScheduleTerm term, List<Note> notes) {
        Header[] headers = {new RecordHeader(Note.HEADER, null)};
        long nowMs = clock.nowMs();
        SimpleRecord[] records = notes.stream()
                .map(note -> new SimpleRecord(nowMs, null, note.encode(), headers))
                .toArray(SimpleRecord[]::new);
        return replica.append(
                MemoryRecords.withRecords(Compression.NONE, records).buffer(),
                PartitionReplica.Acks.MAJORITY,
                ProducerContext.inEpoch(term.epoch()),
                new ClusterTimestamp(clock, _ -> RecordValidator.NONE),
                () -> {});
    }

    /** Whether the remote storage has the log below an offset, or is not meant to. */
    CompletableFuture<Boolean> isBackedUp(long offset, boolean uploads) {
        return uploads
                ? replica.offsetFor(new PartitionReplica.OffsetQuery.LatestTiered())
                        .handle((last, error) -> error == null && last.offset() + 1 >= offset)
                : CompletableFuture.completedFuture(true);
    }
}
