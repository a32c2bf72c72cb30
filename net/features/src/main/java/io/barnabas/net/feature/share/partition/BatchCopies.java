package io.barnabas.net.feature.share.partition;

import static io.barnabas.net.feature.share.partition.SharedPartition.nowMs;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.feature.share.rules.DeliveryLimits;
import io.barnabas.net.feature.share.rules.ShareLedger;
import io.barnabas.net.feature.share.rules.ShareLedger.Acquired;
import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;

/**
 * Divides the batches of a {@link BatchDelivery} that many fetches would each take a part of. Such a batch is read once into the
 * node's cache. Whenever that fails, the member gets the whole batch instead. The partition's lock guards all calls.
 */
final class BatchCopies {

    /** A smaller batch costs less to send again than to open. */
    private static final int LEAST_BYTES = 8 << 10;

    private static final int MAX_RECORDS = 50_000;

    private final SharePlace place;
    private final PartitionReplica replica;
    private final ShareLedger ledger;
    private final IsolationLevel isolation;
    private final RecordMemory recordMemory;
    private final Supplier<OrderMemory> orderMemory;
    private final Consumer<Runnable> partition;

    /** Opened for the first batch that is divided. */
    private OrderMemory.@Nullable Account memory;

    private boolean isReading;
    private boolean isClosed;
    /** The offset of the last read, which is not repeated if it has failed. */
    private long triedOffset = -1;

    /** @param partition runs a step under the partition's lock, and then serves waiting fetches */
    BatchCopies(
            SharePlace place,
            PartitionReplica replica,
            ShareLedger ledger,
            IsolationLevel isolation,
            RecordMemory recordMemory,
            Supplier<OrderMemory> orderMemory,
            Consumer<Runnable> partition) {
        this.place = place;
        this.replica = replica;
        this.ledger = ledger;
        this.isolation = isolation;
        this.recordMemory = recordMemory;
        this.orderMemory = orderMemory;
        this.partition = partition;
    }

    IsolationLevel isolation() {
        return isolation;
    }

    boolean isUsed() {
        return memory != null;
    }

    boolean isReading() {
        return isReading;
    }

    /** Acquires the available records from an offset on, as far as they are cached; empty if the first is not. */
    Optional<Found> acquire(String member, long from, Demand demand, int maxBytes, DeliveryLimits limits) {
        if (memory == null) {
            return Optional.empty();
        }
        List<RecordCopy> copies = new ArrayList<>();
        long room = Math.min(maxBytes, SharedPartition.MAX_COPIED_BYTES);
        long most = Math.min(demand.most(), limits.maxOpen());
        long nowMs = nowMs();
        long next = from;
        while (copies.size() < most
                && memory.cached(next) instanceof RecordCopy copy
                && !copy.isLeftInLog()
                && (copies.isEmpty() || copy.heapBytes() <= room)) {
            copies.add(copy);
            room -= copy.heapBytes();
            next = ledger.nextReady(next + 1, nowMs);
        }
        if (copies.isEmpty()) {
            return Optional.empty();
        }
        List<ShareLedger.ReadBatch> range =
                List.of(new ShareLedger.ReadBatch(from, copies.getLast().offset(), true));
        List<Acquired> acquired = ledger.acquire(member, from, range, demand, limits, nowMs);
        if (acquired.isEmpty()) {
            return Optional.empty();
        }
        copies.removeIf(copy -> copy.offset() > acquired.getLast().lastOffset());
        memory.delivered(copies);
        return Optional.of(new Found.Records(RecordCopy.encode(copies), acquired));
    }

    /**
     * Begins to copy a batch from an offset on, if it would otherwise be sent more than twice and the cache has room. Returns
     * whether the member has to wait for the copies.
     *
     * @param most the records that one fetch takes
     */
    boolean divide(BatchHeader batch, long from, long most) {
        // Only a whole batch shows the client the gaps that compaction has left.
        boolean hasGaps = batch.recordCount() != batch.lastOffset() - batch.baseOffset() + 1;
        if (from == triedOffset || hasGaps || batch.sizeInBytes() < LEAST_BYTES || batch.recordCount() <= 2 * most) {
            return false;
        }
        long nowMs = nowMs();
        long[] offsets = LongStream.iterate(
                        from, offset -> offset <= batch.lastOffset(), offset -> ledger.nextReady(offset + 1, nowMs))
                .limit(MAX_RECORDS)
                .toArray();
        if (offsets.length <= most || from < batch.baseOffset()) {
            return false;
        }
        OrderMemory.Account account = memory == null ? orderMemory.get().open() : memory;
        memory = account;
        long fetchBytes = most * (batch.sizeInBytes() / batch.recordCount() + RecordCopy.OVERHEAD_BYTES);
        if (2 * fetchBytes <= account.equalPortion() || account.admits(OrderMemory.Need.IN_TURN)) {
            isReading = true;
            triedOffset = from;
            new KeyScan(offsets, account.beginRead(), account.largestCopy())
                    .start(
                            place,
                            replica,
                            isolation,
                            recordMemory,
                            result -> endRead(account, result.copies()),
                            _ -> endRead(account, List.of()));
        }
        return isReading;
    }

    private void endRead(OrderMemory.Account account, List<RecordCopy> copies) {
        partition.accept(() -> {
            if (!isClosed) {
                isReading = false;
                account.cache(copies, _ -> true);
                account.endRead();
            }
        });
    }

    void close() {
        isClosed = true;
        if (memory != null) {
            memory.close();
        }
    }
}
