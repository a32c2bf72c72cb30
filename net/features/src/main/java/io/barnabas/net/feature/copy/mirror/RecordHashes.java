package io.barnabas.net.feature.copy.mirror;

import io.barnabas.net.common.compare.rules.RecordTally;
import io.barnabas.net.feature.copy.batch.CopiedBatches;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;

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
        FetchedBatches batches = FetchedBatches.of(read, next, Math.clamp(to - next, 1, MAX_BATCHES));
        if (batches.count() == 0) {
            return;
        }
        CopiedBatches committed = CopiedBatches.of(batches.bytes(), aborted, batches.baseOffset());
        RecordTally.Entry.forEach(committed.batches(), to, record -> {
            if (record.offset() >= from) {
                byOffset.put(record.offset(), record.hash());
            }
        });
        next = Math.max(next, committed.endOffset());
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
