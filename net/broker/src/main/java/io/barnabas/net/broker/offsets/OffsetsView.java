package io.barnabas.net.broker.offsets;

import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.metadata.GroupLog;
import io.barnabas.metadata.MetadataBarrier;
import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.OffsetsTopic;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.NotAvailableException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the partitions of {@code __consumer_offsets} from this node's group store. It has neither a thread nor a cache until a
 * client fetches records or searches by time. No method blocks.
 */
public final class OffsetsView implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OffsetsView.class);

    /** The most bytes of a partition in one response, apart from a large first batch. They are copied, and not sent from a file. */
    private static final int MAX_READ_BYTES = 128 << 10;

    private static final long CATCH_UP_MS = 3_000;

    private final MetadataQuorum quorum;
    private final MetadataBarrier barrier;
    private final GroupLog log;
    private final int partitions;
    private final Limits limits;

    private CompletableFuture<Boolean> proposal = CompletableFuture.completedFuture(false);
    private CompletableFuture<Void> preparation = CompletableFuture.completedFuture(null);
    private @Nullable BatchLoader loader;
    private boolean isClosed;

    /**
     * The limits of the view.
     *
     * @param memoryBytes the memory for all readers together
     * @param idleTime the time without readers after which the memory is given back
     */
    public record Limits(long memoryBytes, Duration idleTime) {

        /** Returns the limits of a node with a heap of that size. */
        public static Limits ofHeap(long heapBytes) {
            return new Limits(Math.min(heapBytes / 16, 128 << 20), Duration.ofMinutes(1));
        }
    }

    /**
     * The result of a read.
     *
     * @param end the end of the partition, at or after the last record
     * @param isWithheld whether there are records, but the first batch is too large
     * @param reachesEnd whether the last record is the partition's last
     */
    public record Read(MemoryRecords records, GroupLog.End end, boolean isWithheld, boolean reachesEnd) {}

    /** Creates the view; {@code partitions} counts only if this node is the one that creates the topic. */
    public OffsetsView(MetadataQuorum quorum, GroupLog log, int partitions, Limits limits) {
        this.quorum = quorum;
        this.barrier = new MetadataBarrier(quorum);
        this.log = log;
        this.partitions = partitions;
        this.limits = limits;
    }

    /** Has the topic created, unless it exists. Does not wait for that. */
    public void create() {
        if (OffsetsTopic.of(quorum.image()).isEmpty()) {
            propose();
        }
    }

    /**
     * Has the topic created, and the records that were stored before it numbered.
     *
     * @return completes when the topic {@link #isReady is ready} or this attempt has failed; never exceptionally
     */
    public CompletableFuture<Void> prepare() {
        if (isReady()) {
            return CompletableFuture.completedFuture(null);
        }
        synchronized (this) {
            if (preparation.isDone()) {
                preparation = new CompletableFuture<>();
                proposeUntilReady(preparation);
            }
            return preparation.copy();
        }
    }

    private void proposeUntilReady(CompletableFuture<Void> done) {
        // Proposals complete on Raft's thread, which must not be held up.
        Callbacks.watch(propose()
                .thenAcceptAsync(
                        isAccepted -> {
                            if (isAccepted && !isReady()) {
                                proposeUntilReady(done);
                            } else {
                                done.complete(null);
                            }
                        },
                        Thread::startVirtualThread));
    }

    /** Proposes a step unless one is under way; completes with whether it was accepted. */
    private synchronized CompletableFuture<Boolean> propose() {
        if (proposal.isDone()) {
            proposal = isClosed
                    ? CompletableFuture.completedFuture(false)
                    : quorum.propose(new MetadataCommand.PrepareOffsetsTopic(UUID.randomUUID(), partitions))
                            .handle((result, error) -> {
                                LOG.debug("a step in preparing {} ended with {}", OffsetsTopic.NAME, result, error);
                                return result instanceof CommandResult.Accepted;
                            });
        }
        return proposal;
    }

    /** Whether the topic exists, and has all stored records. */
    public boolean isReady() {
        return log.isComplete();
    }

    public GroupLog.End end(int partition) {
        return log.end(partition);
    }

    /**
     * Answers ListOffsets. The end includes all commits that were confirmed before, unless the quorum does not respond. Only a
     * search by time reads the store.
     */
    public CompletableFuture<TimestampOffset> offsetFor(int partition, OffsetQuery query) {
        if (query instanceof OffsetQuery.Latest) {
            return barrier.pass()
                    .orTimeout(CATCH_UP_MS, TimeUnit.MILLISECONDS)
                    .handle((_, _) -> new TimestampOffset(log.end(partition).offset(), -1, OffsetsTopic.LEADER_EPOCH));
        }
        GroupLog.End end = log.end(partition);
        return switch (query) {
            case OffsetQuery.Earliest _, OffsetQuery.EarliestLocal _ -> found(0, -1);
            case OffsetQuery.MaxTimestamp _
            when end.maxTimeOffset() >= 0 -> found(end.maxTimeOffset(), end.maxTimeMs());
            case OffsetQuery.AtOrAfter(long timeMs)
            when timeMs <= end.maxTimeMs() -> {
                TimeSearch search = new TimeSearch(partition, timeMs);
                loader().add(search);
                yield search.result();
            }
            default -> CompletableFuture.completedFuture(TimestampOffset.NONE);
        };
    }

    private static CompletableFuture<TimestampOffset> found(long offset, long timeMs) {
        return CompletableFuture.completedFuture(new TimestampOffset(offset, timeMs, OffsetsTopic.LEADER_EPOCH));
    }

    /**
     * Returns whole batches from an offset on, as far as they are in memory. Others are loaded, and {@link #whenReadable} tells
     * when to read again.
     *
     * @param atLeastOne whether the first batch is returned even if it is larger than {@code maxBytes}
     */
    public Read read(int partition, long offset, int maxBytes, boolean atLeastOne) {
        int limit = Math.min(maxBytes, MAX_READ_BYTES);
        List<OffsetsBatch> batches = loader().batches(new Position(partition, offset), limit);
        int size = batches.stream().mapToInt(OffsetsBatch::sizeInBytes).sum();
        boolean keepsFirst = batches.size() == 1 && (atLeastOne || size <= maxBytes);
        List<OffsetsBatch> sent = size <= limit || keepsFirst ? batches : batches.subList(0, batches.size() - 1);
        ByteBuffer bytes = ByteBuffer.allocate(
                sent.stream().mapToInt(OffsetsBatch::sizeInBytes).sum());
        sent.forEach(batch -> bytes.put(batch.bytes().duplicate()));
        GroupLog.End end = log.end(partition);
        return new Read(
                MemoryRecords.readableRecords(bytes.flip()),
                end,
                sent.isEmpty() && !batches.isEmpty(),
                (sent.isEmpty() ? offset : sent.getLast().to()) >= end.offset());
    }

    /** Calls {@code wake} once, when there are records to {@link #read} at an offset. It must do no more than note that. */
    public Registration whenReadable(int partition, long offset, Runnable wake) {
        return loader().whenCached(new Position(partition, offset), wake);
    }

    /** The memory that batches take now. */
    synchronized long cachedBytes() {
        return loader == null ? 0 : loader.sizeInBytes();
    }

    private synchronized BatchLoader loader() {
        if (loader == null || !loader.keepAlive()) {
            if (isClosed) {
                throw new NotAvailableException("the node is stopping");
            }
            loader = BatchLoader.start(log, limits);
        }
        return loader;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (loader != null) {
            loader.stop();
        }
    }
}
