package io.barnabas.net.feature.share.partition;

import io.barnabas.log.rules.RecordStream;
import io.barnabas.log.rules.codec.UnreadableRecordsException;
import io.barnabas.net.admin.message.share.GivenUp;
import io.barnabas.net.admin.message.share.LetterNotes;
import io.barnabas.net.broker.recordio.OutgoingBatch;
import io.barnabas.net.broker.recordio.RecordReader;
import io.barnabas.net.broker.recordio.StoredRecord;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Collects one batch of dead letters: one for each offset, from the first given-up record on. */
final class LetterBatch implements RecordReader.Visitor {

    private final OutgoingBatch batch;
    private final String group;
    private final TopicPartition source;
    private final GivenUp given;
    private final long nowMs;
    private int room;
    private long lacking;
    private int copied;

    /** @param room the memory for the copied records */
    LetterBatch(OutgoingBatch batch, String group, TopicPartition source, GivenUp given, int room, long nowMs) {
        this.nowMs = nowMs;
        this.batch = batch;
        this.group = group;
        this.source = source;
        this.given = given;
        this.room = room;
    }

    /** The size of the record for which there was no room; 0 if there is none. */
    long lacking() {
        return lacking;
    }

    /** The number of letters that only name their records. */
    int withoutContent() {
        return batch.count() - copied;
    }

    @Override
    public boolean accept(RecordStream record) throws UnreadableRecordsException {
        // Compaction or retention has removed the records in between.
        if (!addWithoutContent(record.offset())) {
            return false;
        }
        Optional<StoredRecord> original = StoredRecord.copy(record, room);
        if (original.isEmpty()) {
            lacking = record.length();
            return false;
        }
        room -= record.length() + original.get().headers().size() * StoredRecord.HEADER_BYTES;
        boolean isEmpty = original.get().key() == null && original.get().value() == null;
        boolean fits = add(original, isEmpty ? OptionalLong.of(record.timestamp()) : OptionalLong.empty());
        copied += fits ? 1 : 0;
        return fits;
    }

    /** As {@link #accept}, for a letter that points to the record. */
    boolean pointTo(RecordStream record) {
        return addWithoutContent(record.offset()) && add(Optional.empty(), OptionalLong.of(record.timestamp()));
    }

    /** Adds letters that only name their records, up to an offset; returns false when the batch is full before. */
    boolean addWithoutContent(long below) {
        boolean fits = true;
        while (fits && nextOffset() < below) {
            fits = add(Optional.empty(), OptionalLong.empty());
        }
        return fits;
    }

    private long nextOffset() {
        return given.firstOffset() + batch.count();
    }

    private boolean add(Optional<StoredRecord> original, OptionalLong timestampMs) {
        List<Header> headers = LetterNotes.add(
                original.map(StoredRecord::headers).orElse(List.of()), source, nextOffset(), group, given);
        timestampMs.ifPresent(time -> headers.add(LetterNotes.timestamp(time)));
        return batch.add(new SimpleRecord(
                nowMs,
                original.map(StoredRecord::key).orElse(null),
                original.map(StoredRecord::value).orElse(null),
                headers.toArray(Header[]::new)));
    }
}
