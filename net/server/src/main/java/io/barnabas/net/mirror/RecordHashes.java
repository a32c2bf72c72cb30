package io.barnabas.net.mirror;

import io.barnabas.net.client.CopiedBatches;
import io.barnabas.net.compare.rules.RecordTally;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/** The hashes of the committed records in a range of offsets, collected from the batches of one log in their order. */
public final class RecordHashes {

    private static final int MAX_BATCHES = CopiedBatches.MOST / 2;

    private final long from;
    private final long to;
    private final Map<Long, Long> byOffset = new HashMap<>();
    private long next;

    public RecordHashes(long from, long to) {
        this.from = from;
        this.to = to;
        this.next = from;
    }

    /**
     * Adds the batches that were read at {@link #next}.
     *
     * @throws IllegalArgumentException when they are damaged
     */
    public void add(ByteBuffer read, Collection<AbortedTransaction> aborted) {
        FetchedBatches batches = FetchedBatches.of(read, next, (int) Math.clamp(to - next, 1, MAX_BATCHES));
        if (batches.count() == 0) {
            return;
        }
        CopiedBatches committed = CopiedBatches.of(batches.bytes(), aborted, batches.baseOffset());
        for (RecordBatch batch :
                MemoryRecords.readableRecords(committed.batches()).batches()) {
            if (batch.baseOffset() >= to) {
                break;
            }
            try (CloseableIterator<Record> records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
                records.forEachRemaining(this::add);
            }
        }
        next = Math.max(next, committed.endOffset());
    }

    private void add(Record record) {
        long offset = record.offset();
        if (offset >= from && offset < to) {
            byOffset.put(
                    offset,
                    RecordTally.Entry.of(offset, record.timestamp(), record.key(), record.value(), record.headers())
                            .hash());
        }
    }

    public long from() {
        return from;
    }

    /** The offset at which to read on. */
    public long next() {
        return next;
    }

    public boolean isComplete() {
        return next >= to;
    }

    public Map<Long, Long> byOffset() {
        return byOffset;
    }
}
