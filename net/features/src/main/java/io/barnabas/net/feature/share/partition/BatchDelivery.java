package io.barnabas.net.feature.share.partition;

import static io.barnabas.net.feature.share.partition.SharedPartition.nowMs;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ReadOutcome;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.net.broker.connection.SliceRecords;
import io.barnabas.net.feature.share.rules.ShareLedger;
import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers records without an order, in the batches of the log. The node opens only those that {@link BatchCopies} divides. */
final class BatchDelivery implements Delivery {

    private static final Logger LOG = LoggerFactory.getLogger(BatchDelivery.class);
    private static final long LEAST_READ = 64 << 10;

    private final SharePlace place;
    private final PartitionReplica replica;
    private final ShareLedger ledger;
    private final BatchCopies copies;
    private final ShareReader reader;

    /**
     * The average size of the records last read. It limits the next read, since the headers of unwanted batches would be
     * read in vain.
     */
    private long recordBytes = 1 << 10;

    /** @param onReady called on another thread when a read has ended that was not answered at once */
    BatchDelivery(
            SharePlace place, PartitionReplica replica, ShareLedger ledger, BatchCopies copies, Runnable onReady) {
        this.place = place;
        this.replica = replica;
        this.ledger = ledger;
        this.copies = copies;
        this.reader = new ShareReader(replica, onReady);
    }

    @Override
    public boolean suits(ShareSettings settings) {
        return !settings.isOrdered() && settings.isolation() == copies.isolation();
    }

    boolean dividesBatches() {
        return copies.isUsed();
    }

    @Override
    public long candidates(ShareSettings settings) {
        return ledger.unfinished(replica.offsets().limit(settings.isolation()));
    }

    @Override
    public void trim() {
        ledger.trim(replica.offsets().logStartOffset());
    }

    @Override
    public OptionalLong nextOffset(ShareSettings settings) {
        return reader.isWaiting() || copies.isReading()
                ? OptionalLong.empty()
                : ledger.nextOffset(settings.limits(), nowMs());
    }

    @Override
    public Optional<Found> acquire(
            String member, Demand demand, int maxBytes, boolean isFirst, ShareSettings settings) {
        if (copies.isReading()) {
            return Optional.empty();
        }
        OptionalLong next = ledger.nextOffset(settings.limits(), nowMs());
        while (next.isPresent()) {
            long from = next.getAsLong();
            Optional<Found> found = copies.acquire(member, from, demand, maxBytes, settings.limits())
                    .or(() -> read(member, demand, maxBytes, from, settings));
            next = ledger.nextOffset(settings.limits(), nowMs());
            // The batches read held nothing for members and were skipped: there may be records behind them.
            boolean movedOn = next.isPresent() && next.getAsLong() != from;
            if (found.isPresent() || !movedOn) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<Found> read(String member, Demand demand, int maxBytes, long from, ShareSettings settings) {
        int enough = (int) Math.min(maxBytes, Math.max(LEAST_READ, recordBytes * demand.records()));
        Optional<ReadOutcome> outcome = reader.read(from, enough, settings.isolation());
        if (outcome.isEmpty()) {
            return Optional.empty();
        }
        return switch (outcome.get()) {
            case ReadOutcome.OutOfRange out -> Optional.empty();
            case ReadOutcome.Loading loading -> Optional.empty();
            case ReadOutcome.Unavailable gone -> Optional.of(new Found.Failed(Errors.KAFKA_STORAGE_ERROR));
            case ReadOutcome.Records records
            when records.records().sizeInBytes() == 0 -> {
                records.records().release();
                yield Optional.empty();
            }
            case ReadOutcome.Records records -> {
                boolean given = false;
                try {
                    List<BatchHeader> headers = records.records().headers();
                    long count =
                            headers.getLast().lastOffset() - headers.getFirst().baseOffset() + 1;
                    recordBytes = records.records().sizeInBytes() / count + 1;
                    List<ShareLedger.ReadBatch> batches = within(maxBytes, headers).stream()
                            .map(header -> new ShareLedger.ReadBatch(
                                    header.baseOffset(),
                                    header.lastOffset(),
                                    !header.isControl() && !isAborted(header, records.aborted())))
                            .toList();
                    long most = Math.min(demand.most(), settings.limits().maxOpen());
                    if (batches.getFirst().isForMembers() && copies.divide(headers.getFirst(), from, most)) {
                        yield Optional.empty();
                    }
                    List<ShareLedger.Acquired> acquired =
                            ledger.acquire(member, from, batches, demand, settings.limits(), nowMs());
                    given = !acquired.isEmpty();
                    yield given
                            ? Optional.of(new Found.Records(part(records, headers, acquired), acquired))
                            : Optional.empty();
                } catch (IOException e) {
                    LOG.warn("{} cannot be read at offset {}", place, from, e);
                    yield Optional.of(new Found.Failed(Errors.KAFKA_STORAGE_ERROR));
                } finally {
                    if (!given) {
                        records.records().release();
                    }
                }
            }
        };
    }

    /** Returns the first batches that fit into a number of bytes, and at least one. */
    private static List<BatchHeader> within(int maxBytes, List<BatchHeader> headers) {
        int count = 1;
        for (long bytes = headers.getFirst().sizeInBytes(); count < headers.size(); count++) {
            bytes += headers.get(count).sizeInBytes();
            if (bytes > maxBytes) {
                break;
            }
        }
        return headers.subList(0, count);
    }

    private static boolean isAborted(BatchHeader batch, List<AbortedTransaction> aborted) {
        return batch.isTransactional()
                && aborted.stream()
                        .anyMatch(one -> one.producerId() == batch.producerId()
                                && one.firstOffset() <= batch.baseOffset()
                                && batch.baseOffset() <= one.lastOffset());
    }

    /** Returns the batches that hold the acquired records; the client leaves out the other records in them. */
    private static BaseRecords part(
            ReadOutcome.Records records, List<BatchHeader> headers, List<ShareLedger.Acquired> acquired) {
        int skipped = 0;
        int size = 0;
        for (BatchHeader header : headers) {
            if (header.lastOffset() < acquired.getFirst().firstOffset()) {
                skipped += header.sizeInBytes();
            } else if (header.baseOffset() <= acquired.getLast().lastOffset()) {
                size += header.sizeInBytes();
            }
        }
        return new SliceRecords(records.records(), skipped, size);
    }

    @Override
    public void close() {
        reader.close();
        copies.close();
    }
}
