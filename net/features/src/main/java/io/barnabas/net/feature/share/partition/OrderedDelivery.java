package io.barnabas.net.feature.share.partition;

import static io.barnabas.net.feature.share.partition.SharedPartition.nowMs;

import com.google.common.collect.Comparators;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.ReadOutcome;
import io.barnabas.net.admin.report.KeyOrderCondition;
import io.barnabas.net.admin.report.KeyOrderCondition.Obstacle;
import io.barnabas.net.broker.RecordMemory;
import io.barnabas.net.broker.connection.SliceRecords;
import io.barnabas.net.common.record.BytesText;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.feature.share.partition.OrderMemory.Need;
import io.barnabas.net.feature.share.rules.DeliveryLimits;
import io.barnabas.net.feature.share.rules.KeyOrder;
import io.barnabas.net.feature.share.rules.ShareLedger;
import io.barnabas.net.feature.share.rules.ShareLedger.Acquired;
import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the single records that a {@link KeyOrder} allows. They come from the node's cache, which one {@link KeyScan} at a time
 * fills in the background: it scans further records, or reloads those that the cache has evicted.
 */
final class OrderedDelivery implements Delivery {

    private static final Logger LOG = LoggerFactory.getLogger(OrderedDelivery.class);
    private static final long RETRY_MS = 500;
    /** Shorter failures, such as those during an election, are not reported. */
    private static final long REPORTED_AFTER_MS = 10_000;

    private static final int SHOWN_KEYS = 10;

    private final SharePlace place;
    private final PartitionReplica replica;
    private final ShareLedger ledger;
    private final IsolationLevel isolation;
    private final RecordMemory recordMemory;
    private final OrderMemory.Account memory;
    private final Consumer<Runnable> partition;
    private final KeyOrder order;
    /** Reads the records that are too large for the cache. */
    private final ShareReader largeRecords;

    private boolean isReading;
    /** Reloads and scans take turns, so that neither starves the other. */
    private boolean hasJustReloaded;
    /** The memory for the keys that the present scan may find. */
    private long reservedBytes;

    /** Whether a fetch has found no room for a read. It then tries again, so the other waiting fetches need no read. */
    private boolean isDeferred;

    private boolean lacksMemory;
    private boolean isClosed;
    private @Nullable Failure failure;

    private record Failure(long offset, String reason, long sinceMs) {}

    /** @param partition runs a step under the partition's lock, and then serves waiting fetches */
    OrderedDelivery(
            SharePlace place,
            PartitionReplica replica,
            ShareLedger ledger,
            IsolationLevel isolation,
            RecordMemory recordMemory,
            OrderMemory.Account memory,
            Consumer<Runnable> partition) {
        this.place = place;
        this.replica = replica;
        this.ledger = ledger;
        this.isolation = isolation;
        this.recordMemory = recordMemory;
        this.memory = memory;
        this.partition = partition;
        this.order = new KeyOrder(ledger);
        this.largeRecords = new ShareReader(replica, () -> partition.accept(() -> {}));
    }

    @Override
    public boolean suits(ShareSettings settings) {
        return settings.isOrdered() && settings.isolation() == isolation;
    }

    @Override
    public void trim() {
        order.trim(replica.offsets().logStartOffset());
    }

    @Override
    public long candidates(ShareSettings settings) {
        // While most keys are distinct, those that are not scanned yet are likely to be so too.
        return order.waiting() < order.heads()
                ? ledger.unfinished(replica.offsets().limit(isolation)) - order.waiting()
                : order.heads();
    }

    @Override
    public Optional<Found> acquire(
            String member, Demand demand, int maxBytes, boolean isFirst, ShareSettings settings) {
        long nowMs = nowMs();
        List<RecordCopy> copies = new ArrayList<>();
        OptionalLong evicted = OptionalLong.empty();
        Optional<Found> found = Optional.empty();
        long room = Math.min(maxBytes, SharedPartition.MAX_COPIED_BYTES);
        for (long offset : order.available(demand.records(), settings.limits(), nowMs)) {
            RecordCopy copy = memory.cached(offset);
            if (copy == null) {
                evicted = OptionalLong.of(evicted.orElse(offset));
            } else if (!copies.isEmpty() && (copy.isLeftInLog() || copy.heapBytes() > room)) {
                break;
            } else if (copy.isLeftInLog()) {
                found = batchOf(offset)
                        .map(batch -> new Found.Records(
                                batch, order.acquire(member, List.of(offset), demand, settings.limits(), nowMs)));
                break;
            } else {
                copies.add(copy);
                room -= copy.heapBytes();
            }
        }
        if (!copies.isEmpty()) {
            List<Long> offsets = copies.stream().map(RecordCopy::offset).toList();
            List<Acquired> acquired = order.acquire(member, offsets, demand, settings.limits(), nowMs);
            copies.removeIf(copy -> copy.offset() > acquired.getLast().lastOffset());
            found = Optional.of(new Found.Records(RecordCopy.encode(copies), acquired));
            memory.delivered(copies);
        }
        if (found.isPresent()) {
            read(evicted, Need.AHEAD);
            return found;
        }
        boolean isDue = read(evicted, isFirst ? Need.NOW : Need.IN_TURN);
        isDeferred = isDue && !isReading;
        return isDue ? Optional.of(new Found.Reading()) : Optional.empty();
    }

    /** Returns the batch at an offset. If compaction has just removed the record, the client acknowledges a gap. */
    private Optional<SliceRecords> batchOf(long offset) {
        Optional<ReadOutcome> outcome = largeRecords.read(offset, 1, isolation);
        if (outcome.orElse(null) instanceof ReadOutcome.Records read) {
            if (read.records().sizeInBytes() > 0) {
                return Optional.of(new SliceRecords(read.records()));
            }
            read.records().release();
        }
        // The reload finds out what is wrong.
        outcome.ifPresent(_ -> memory.evict(offset));
        return Optional.empty();
    }

    @Override
    public OptionalLong nextOffset(ShareSettings settings) {
        OptionalLong first = order.available(1, settings.limits(), nowMs()).stream()
                .mapToLong(Long::longValue)
                .findFirst();
        RecordCopy copy = first.isPresent() ? memory.cached(first.getAsLong()) : null;
        if (copy != null) {
            return copy.isLeftInLog() && largeRecords.isWaiting() ? OptionalLong.empty() : first;
        }
        boolean isAtEnd = !hasUnscanned();
        read(first, isDeferred ? Need.IN_TURN : Need.NOW);
        return isAtEnd && !isReading && order.needsScan() ? OptionalLong.of(order.scanOffset()) : OptionalLong.empty();
    }

    private boolean hasUnscanned() {
        return order.scanOffset() < replica.offsets().limit(isolation);
    }

    /** Continues to scan while no fetch waits, so that the pace of a hot key is not that of the search for other keys. */
    void readAhead() {
        read(OptionalLong.empty(), Need.AHEAD);
    }

    /** Begins a reload from an evicted record on, or a scan, if the cache has room. Returns whether either is due. */
    private boolean read(OptionalLong evicted, Need need) {
        if (isReading) {
            return false;
        }
        boolean isScanDue = order.needsScan() && order.waiting() < KeyOrder.MAX_WAITING && hasUnscanned();
        // Ranges that are not scanned yet do not count, or a new leader could never begin.
        long usedBytes = order.bytes() + Math.min(ledger.bytes(), (long) order.waiting() * ShareLedger.RANGE_BYTES);
        int scannable = isScanDue ? memory.scannable(usedBytes, order.waiting()) : 0;
        lacksMemory = isScanDue && scannable == 0;
        long scanOffset = order.scanOffset();
        boolean hasRoom = memory.admits(need);
        // The search for other keys behind waiting records needs no cache.
        if (!hasRoom && (scannable == 0 || order.waiting() == 0)) {
            return evicted.isPresent() || scannable > 0;
        }
        hasJustReloaded = hasRoom && evicted.isPresent() && (scannable == 0 || !hasJustReloaded);
        if (hasJustReloaded) {
            start(
                    Arrays.stream(order.unfinished(evicted.getAsLong(), OrderMemory.MAX_READ_RECORDS))
                            .filter(offset -> offset < scanOffset)
                            .toArray(),
                    true);
        } else if (scannable > 0) {
            int count = Math.clamp(replica.offsets().limit(isolation) - scanOffset, 1, scannable);
            reservedBytes = (long) count * KeyOrder.HEAD_BYTES;
            account();
            start(order.unfinished(scanOffset, count), hasRoom);
        }
        return isReading;
    }

    private void start(long[] offsets, boolean hasRoom) {
        isReading = true;
        isDeferred = false;
        new KeyScan(offsets, memory.beginRead(), memory.largestCopy())
                .start(
                        place,
                        replica,
                        isolation,
                        recordMemory,
                        result -> endRead(() -> take(result, hasRoom)),
                        error -> CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS)
                                .execute(() -> endRead(() -> failed(offsets[0], Causes.message(error)))));
    }

    private void endRead(Runnable step) {
        partition.accept(() -> {
            if (!isClosed) {
                isReading = false;
                reservedBytes = 0;
                step.run();
                memory.endRead();
                account();
            }
        });
    }

    private void take(KeyScan.Result result, boolean hasRoom) {
        order.read(result.from(), result.below(), result.records(), nowMs());
        long nowMs = nowMs();
        memory.cache(result.copies(), offset -> hasRoom && order.isDue(offset, nowMs));
        if (failure != null && result.from() <= failure.offset() && failure.offset() < result.below()) {
            failure = null;
        }
    }

    private void failed(long offset, String reason) {
        if (failure == null && replica.leadership().local()) {
            LOG.warn("{} cannot be read at offset {}; retrying: {}", place, offset, reason);
        }
        failure = new Failure(offset, reason, failure == null ? nowMs() : failure.sinceMs());
    }

    /** Releases the keys of the records that a write has finished. */
    void stored(List<ShareLedger.KnownRun> finished) {
        order.stored(finished, nowMs()).forEach(memory::evict);
        Failure last = failure;
        if (last != null
                && finished.stream()
                        .anyMatch(run -> run.firstOffset() <= last.offset() && last.offset() <= run.lastOffset())) {
            failure = null;
        }
        account();
    }

    private void account() {
        memory.hold(order.bytes() + ledger.bytes() + reservedBytes);
    }

    KeyOrderCondition condition(DeliveryLimits limits) {
        long nowMs = nowMs();
        List<KeyOrderCondition.WaitingKey> keys = order
                .blocked()
                .collect(Comparators.greatest(
                        SHOWN_KEYS,
                        Comparator.comparingInt(KeyOrder.Blocked::records).thenComparingLong(key -> -key.head())))
                .stream()
                .map(key -> new KeyOrderCondition.WaitingKey(
                        shown(key.key()),
                        key.head(),
                        key.records(),
                        nowMs - key.sinceMs(),
                        order.backoffMs(key.head(), nowMs)))
                .toList();
        long oldestMs =
                order.blocked().mapToLong(KeyOrder.Blocked::sinceMs).min().orElse(nowMs);
        return new KeyOrderCondition(
                place.group(),
                replica.topic(),
                place.partition(),
                order.waiting(),
                nowMs - oldestMs,
                obstacle(limits, nowMs),
                keys);
    }

    private static String shown(KeyOrder.Key key) {
        return key.isWhole() ? BytesText.ofKeyInTable(key.prefix()) : BytesText.ofKeyPrefix(key.prefix());
    }

    private @Nullable Obstacle obstacle(DeliveryLimits limits, long nowMs) {
        if (failure != null && nowMs - failure.sinceMs() >= REPORTED_AFTER_MS) {
            return new Obstacle(
                    Obstacle.Kind.UNREADABLE,
                    "offset " + failure.offset() + " cannot be read (" + failure.reason() + ")");
        }
        if (order.isBlockedByBackoffs(limits, nowMs)) {
            return new Obstacle(
                    Obstacle.Kind.BACKOFFS,
                    "all " + limits.maxOpen() + " locks are taken by released records that wait for their backoff");
        }
        if (order.waiting() >= KeyOrder.MAX_WAITING) {
            return new Obstacle(
                    Obstacle.Kind.WAITING_RECORDS,
                    "the limit of " + KeyOrder.MAX_WAITING
                            + " records that wait for earlier ones of their keys is reached");
        }
        // Records that workers hold will soon make room.
        return lacksMemory && (order.waiting() > 0 || order.inBackoff(nowMs) > 0)
                ? new Obstacle(
                        Obstacle.Kind.WAITING_RECORDS,
                        "the leader's memory for ordered queues is used up, which a larger heap would raise")
                : null;
    }

    @Override
    public void close() {
        isClosed = true;
        largeRecords.close();
        memory.close();
    }
}
