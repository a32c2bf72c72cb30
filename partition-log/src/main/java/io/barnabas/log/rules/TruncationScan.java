package io.barnabas.log.rules;

import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Finds the greatest offset up to a limit at which a batch begins and no transaction is open. A transaction whose marker was
 * truncated would never end: a new marker would take an offset that belongs to a copied record.
 *
 * <p>It is given the batches from any one up to the end of a log in which all transactions have ended.
 */
public final class TruncationScan {

    private final long limit;
    private final boolean isFromFirstRecord;
    private final Set<Long> open = new HashSet<>();
    /** Producers whose next marker is known to end nothing that began before the scan. */
    private final Set<Long> known = new HashSet<>();

    private OptionalLong found = OptionalLong.empty();

    /** @param fromOffset the first batch to be given holds this offset */
    public TruncationScan(long fromOffset, long limit) {
        this.isFromFirstRecord = fromOffset == 0;
        this.limit = limit;
    }

    /** Takes the next batch. */
    public void add(BatchHeader batch) {
        if (batch.baseOffset() <= limit && open.isEmpty()) {
            found = OptionalLong.of(batch.baseOffset());
        }
        long producer = batch.producerId();
        if (batch.isControl()) {
            open.remove(producer);
            if (known.add(producer) && !isFromFirstRecord) {
                // The transaction may have been open at every offset seen so far.
                found = OptionalLong.empty();
            }
        } else if (batch.isTransactional() && open.add(producer) && batch.baseSequence() == 0) {
            known.add(producer);
        }
    }

    /** The offset; empty when the batches show none, though a scan that begins earlier may find one. */
    public OptionalLong found() {
        return found;
    }
}
