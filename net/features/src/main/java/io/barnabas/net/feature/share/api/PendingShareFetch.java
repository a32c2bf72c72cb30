package io.barnabas.net.feature.share.api;

import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.TopicTraffic;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.connection.SliceRecords;
import io.barnabas.net.feature.share.partition.Found;
import io.barnabas.net.feature.share.partition.ShareSession;
import io.barnabas.net.feature.share.partition.ShareSession.Wanted;
import io.barnabas.net.feature.share.partition.ShareSettings;
import io.barnabas.net.feature.share.partition.SharedPartition;
import io.barnabas.net.feature.share.rules.ShareLedger;
import io.barnabas.net.feature.share.rules.ShareLedger.Demand;
import io.barnabas.tasks.Callbacks;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A ShareFetch request of one member until its response. The fetch returns the records that it finds; when there are none it
 * waits for its partitions, each of which wakes one fetch at a time, and for one timer. Lives on its connection's event
 * loop.
 */
final class PendingShareFetch {

    private static final Logger LOG = LoggerFactory.getLogger(PendingShareFetch.class);
    private static final byte STRICTLY = 1;
    /** No event reports that the cache has room again. */
    private static final OptionalLong READ_RETRY_MS = OptionalLong.of(50);

    private final BrokerView broker;
    private final TopicTraffic traffic;
    private final SharedLeaders leaders;
    private final RequestContext context;
    private final ShareFetchRequestData request;
    private final ShareSession session;
    private final List<Wanted> wanted;
    private long deadlineNanos;
    private final Runnable hurry = this::hurry;
    private final CompletableFuture<SortedMap<Wanted, PartitionData>> response = new CompletableFuture<>();
    private final SortedMap<Wanted, PartitionData> answers = new TreeMap<>();
    private final List<Registration> registrations = new ArrayList<>();
    /** The partitions that the fetch has looked at; when it ends, the next fetch that waits there is woken. */
    private final Set<SharedPartition> visited = new LinkedHashSet<>();

    private @Nullable ScheduledFuture<?> timer;

    PendingShareFetch(
            BrokerView broker,
            TopicTraffic traffic,
            SharedLeaders leaders,
            RequestContext context,
            ShareFetchRequestData request,
            ShareSession session,
            List<Wanted> wanted) {
        this.broker = broker;
        this.traffic = traffic;
        this.leaders = leaders;
        this.context = context;
        this.request = request;
        this.session = session;
        this.wanted = wanted;
        this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.max(0, request.maxWaitMs()));
    }

    /**
     * Looks for records; to be cancelled when the connection ends first. Partitions without news are left out.
     *
     * @param written completes when the acknowledgements of the same request are written. The member gets no response
     *     before; other fetches that wait for records go first
     */
    CompletableFuture<SortedMap<Wanted, PartitionData>> start(CompletableFuture<?> written) {
        Callbacks.whenComplete(response, (done, error) -> stopWaiting());
        if (written.isDone() || !(isOrdered() || othersWaitOrGetCopies())) {
            attempt();
        } else {
            Callbacks.whenComplete(written, (done, error) -> wakeUp());
        }
        return response;
    }

    /** The records of an ordered queue are copies in the heap, which must not pile up while the coordinator is slow. */
    private boolean isOrdered() {
        return ShareSettings.of(broker, request.groupId()).isOrdered();
    }

    private boolean othersWaitOrGetCopies() {
        return wanted.stream()
                .anyMatch(one -> leaders.find(context, session, one) instanceof SharedLeaders.Lookup.Here here
                        && (here.partition().isAwaited() || here.partition().dividesBatches()));
    }

    private void attempt() {
        int bytes = 0;
        int copiedBytes = 0;
        long records = 0;
        boolean failed = false;
        boolean isFirst = true;
        List<Wanted> served = new ArrayList<>();
        OptionalLong changeMs = OptionalLong.empty();
        int maxBytes = Math.min(request.maxBytes(), broker.settings().maxFetchBytes());
        for (Wanted one : wanted) {
            if (bytes >= maxBytes
                    || copiedBytes >= SharedPartition.MAX_COPIED_BYTES
                    || records >= request.maxRecords()) {
                break;
            }
            switch (leaders.find(context, session, one)) {
                case SharedLeaders.Lookup.Not not -> {
                    failed = true;
                    fail(one, not.error(), not.leader());
                }
                case SharedLeaders.Lookup.Here here -> {
                    visited.add(here.partition());
                    Demand demand = demand((int) (request.maxRecords() - records));
                    switch (here.partition().acquire(session.member(), demand, maxBytes - bytes, isFirst)) {
                        case Found.Records found -> {
                            bytes += found.records().sizeInBytes();
                            copiedBytes += found.records() instanceof MemoryRecords copied ? copied.sizeInBytes() : 0;
                            long acquired = ShareLedger.Acquired.count(found.acquired());
                            isFirst = false;
                            served.add(one);
                            records += acquired;
                            traffic.read(
                                    here.partition().replica(), found.records().sizeInBytes(), acquired);
                            context.client()
                                    .read(
                                            here.partition().replica().partitionId(),
                                            found.records().sizeInBytes());
                            partition(one)
                                    .setRecords(found.records())
                                    .setAcquiredRecords(found.acquired().stream()
                                            .map(PendingShareFetch::acquired)
                                            .toList());
                        }
                        case Found.Nothing nothing -> changeMs = earlier(changeMs, nothing.changeMs());
                        case Found.Reading _ -> {
                            isFirst = false;
                            changeMs = earlier(changeMs, READ_RETRY_MS);
                        }
                        case Found.Failed gone -> {
                            failed = true;
                            partition(one).setErrorCode(gone.error().code());
                        }
                    }
                }
            }
        }
        session.served(served);
        long waitNanos = deadlineNanos - System.nanoTime();
        if (failed || records > 0 || wanted.isEmpty() || waitNanos <= 0) {
            if (!response.complete(answers)) {
                release(answers);
            }
        } else {
            await(Math.min(waitNanos, TimeUnit.MILLISECONDS.toNanos(changeMs.orElse(Long.MAX_VALUE))));
        }
    }

    private Demand demand(int records) {
        boolean strictly = request.shareAcquireMode() == STRICTLY;
        return strictly || request.batchSize() <= 0
                ? new Demand(records, strictly)
                : new Demand(records, false, request.batchSize());
    }

    private static OptionalLong earlier(OptionalLong one, OptionalLong other) {
        return one.isEmpty() || other.isPresent() && other.getAsLong() < one.getAsLong() ? other : one;
    }

    private static AcquiredRecords acquired(ShareLedger.Acquired run) {
        return new AcquiredRecords()
                .setFirstOffset(run.firstOffset())
                .setLastOffset(run.lastOffset())
                .setDeliveryCount((short) run.deliveries());
    }

    private void await(long waitNanos) {
        AtomicBoolean awake = new AtomicBoolean();
        Runnable wake = () -> {
            if (awake.compareAndSet(false, true)) {
                wakeUp();
            }
        };
        context.departure().hurry(hurry);
        timer = context.eventLoop().schedule(wake, waitNanos, TimeUnit.NANOSECONDS);
        visited.forEach(partition -> registrations.add(partition.await(wake)));
    }

    private void hurry() {
        deadlineNanos = System.nanoTime();
        wakeUp();
    }

    /** Called by partitions, which must not be held up by this fetch. */
    private void wakeUp() {
        try {
            context.eventLoop().execute(() -> {
                if (!response.isDone()) {
                    stopWaiting();
                    attempt();
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("a fetch of {} was woken after the listener's end", context.remote(), e);
        }
    }

    private void stopWaiting() {
        if (timer != null) {
            timer.cancel(false);
            context.departure().forget(hurry);
        }
        registrations.forEach(Registration::close);
        registrations.clear();
        if (response.isDone()) {
            visited.forEach(SharedPartition::passOn);
        }
    }

    private void fail(Wanted one, Errors error, Leadership leader) {
        partition(one)
                .setErrorCode(error.code())
                .setErrorMessage(error.message())
                .setCurrentLeader(leader(leader));
    }

    private static LeaderIdAndEpoch leader(Leadership leader) {
        return new LeaderIdAndEpoch().setLeaderId(leader.leader()).setLeaderEpoch(leader.epoch());
    }

    private PartitionData partition(Wanted one) {
        return answers.computeIfAbsent(one, PendingShareFetch::bare);
    }

    private static PartitionData bare(Wanted one) {
        return new PartitionData().setPartitionIndex(one.partition()).setRecords(MemoryRecords.EMPTY);
    }

    /** Releases records that will not be sent. */
    static void release(SortedMap<Wanted, PartitionData> answers) {
        answers.values().forEach(answer -> {
            if (answer.records() instanceof SliceRecords sliced) {
                sliced.release();
            }
        });
    }

    /** Adds a partition to the response, even if it has no news. */
    static void mention(SortedMap<Wanted, PartitionData> answers, Wanted partition) {
        answers.computeIfAbsent(partition, PendingShareFetch::bare);
    }

    /** Adds the outcome of a member's acknowledgements to the response. */
    static void tell(SortedMap<Wanted, PartitionData> answers, SharedLeaders.Outcome outcome) {
        PartitionData told = answers.computeIfAbsent(outcome.partition(), PendingShareFetch::bare)
                .setAcknowledgeErrorCode(outcome.error().code())
                .setAcknowledgeErrorMessage(
                        outcome.error() == Errors.NONE ? null : outcome.error().message());
        outcome.leader().ifPresent(leader -> told.setCurrentLeader(leader(leader)));
    }
}
