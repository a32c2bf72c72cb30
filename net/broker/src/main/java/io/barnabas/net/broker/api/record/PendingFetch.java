package io.barnabas.net.broker.api.record;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.record.FetchSession.Key;
import io.barnabas.net.broker.api.record.FetchSession.Wanted;
import io.barnabas.net.broker.api.record.PartitionFetcher.Read;
import io.barnabas.net.broker.api.record.PartitionResult.Kind;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.tasks.Callbacks;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A Fetch request from the first read to its response. It reads the session's ready partitions one after the other. When they
 * have too little, it keeps what it found, waits without a thread, and then reads only the partitions that changed. Lives on its
 * connection's event loop.
 *
 * <pre>
 *   reading --enough, an error, or the deadline--> answered
 *    |  ^ ^
 *    |  | `--the read threads answer-- waiting for the disk (regardless of the deadline)
 *    v  |
 *   waiting for a change or the deadline
 * </pre>
 */
final class PendingFetch {

    private static final Logger LOG = LoggerFactory.getLogger(PendingFetch.class);

    private final Broker broker;
    private final RequestContext context;
    private final PartitionFetcher fetcher;
    private final FetchSession.Turn turn;
    private final int maxBytes;
    private final int minBytes;
    private final CompletableFuture<FetchResponseData> response = new CompletableFuture<>();
    private final Runnable hurry = this::hurry;
    private final Runnable wake = () -> onEventLoop(this::readChanged);

    /** The newest result of each partition that was read, in the order of the first reads. */
    private final Map<Key, PartitionResult> results = new LinkedHashMap<>();
    /** The waits of the partitions whose result is {@link Kind#LOADING} or {@link Kind#AWAITS_VIEW}. */
    private final Map<Key, Registration> loads = new HashMap<>();

    private Iterator<Map.Entry<Key, Wanted>> unread = Collections.emptyIterator();
    private long deadlineNanos;
    private @Nullable ScheduledFuture<?> timer;
    private long bytes;
    /** Whether a result does not allow the fetch to wait. */
    private boolean isUrgent;

    /** Whether a read has left records behind, which the client can only get with its next fetch. */
    private boolean hasLeftRecords;
    /** Whether the room that is left is not worth another read from disk. */
    private boolean isFull;

    private boolean waitsForDisk;

    /** Creates a fetch, to be started. */
    PendingFetch(
            Broker broker,
            RequestContext context,
            FetchRequestData request,
            PartitionFetcher fetcher,
            FetchSession.Turn turn) {
        this.broker = broker;
        this.context = context;
        this.fetcher = fetcher;
        this.turn = turn;
        this.maxBytes = Math.min(request.maxBytes(), broker.settings().maxFetchBytes());
        // A client that asks for more than a response may hold gets a full response.
        this.minBytes = Math.min(request.minBytes(), maxBytes);
        this.deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.max(0, request.maxWaitMs()));
    }

    /** Starts reading. The response is cancelled when the connection ends first; the fetch then stops waiting. */
    CompletableFuture<FetchResponseData> start() {
        Callbacks.whenComplete(response, (done, error) -> {
            if (error != null) {
                stopWaiting();
                results.values().forEach(PartitionResult::release);
                turn.end();
            }
        });
        isUrgent = turn.isSessionEmpty();
        unread = turn.ready().entrySet().iterator();
        if (context.eventLoop().inEventLoop()) {
            step(this::readOn);
        } else {
            // The request comes from another node.
            context.eventLoop().execute(() -> step(this::readOn));
        }
        return response;
    }

    /** Runs a step of the fetch unless it has ended; an exception fails the response. */
    private void step(Runnable step) {
        try {
            if (!response.isDone()) {
                step.run();
            }
        } catch (RuntimeException e) {
            response.completeExceptionally(e);
        }
    }

    /** Schedules a step for another thread, or for a replica that must not be held up; returns whether that succeeded. */
    private boolean onEventLoop(Runnable step) {
        try {
            context.eventLoop().execute(step);
            return true;
        } catch (RejectedExecutionException e) {
            LOG.debug("a fetch of {} was woken after the listener's end", context.remote(), e);
            return false;
        }
    }

    private void readChanged() {
        step(() -> {
            if (!waitsForDisk) {
                unread = turn.takeChanged(fetcher.conditions()).entrySet().iterator();
                readOn();
            }
        });
    }

    /** Answers as soon as possible, with the records that are there. */
    private void hurry() {
        deadlineNanos = System.nanoTime();
        readChanged();
    }

    /** Reads the unread partitions, until one needs the disk; after the last one, answers or waits. */
    private void readOn() {
        while (unread.hasNext()) {
            Map.Entry<Key, Wanted> next = unread.next();
            Read read = prepare(next.getKey(), next.getValue());
            CompletableFuture<PartitionResult> result = fetcher.fetch(turn, read);
            if (!result.isDone()) {
                awaitDisk(read, result);
                return;
            }
            add(read, result.join());
        }
        long waitNanos = deadlineNanos - System.nanoTime();
        boolean hasEnough = bytes >= minBytes || (hasLeftRecords && bytes > 0);
        if (isUrgent || hasEnough || waitNanos <= 0 || !turn.awaitChange(wake)) {
            respond();
        } else if (timer == null) {
            context.departure().hurry(hurry);
            timer = context.eventLoop().schedule(hurry, waitNanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Gives up the earlier result of a partition, and returns the read that replaces it. */
    private Read prepare(Key key, Wanted wanted) {
        PartitionResult earlier = results.get(key);
        boolean hadRecords = earlier != null && earlier.bytes() > 0;
        if (earlier != null) {
            bytes -= earlier.bytes();
            earlier.release();
        }
        long room = isFull && !hadRecords ? 0 : maxBytes - bytes;
        return new Read(key, wanted, (int) Math.max(0, Math.min(room, wanted.maxBytes())), bytes == 0 || hadRecords);
    }

    private void awaitDisk(Read read, CompletableFuture<PartitionResult> result) {
        waitsForDisk = true;
        Callbacks.whenComplete(result, (done, error) -> {
            if (!onEventLoop(() -> diskAnswered(read, result))) {
                Callbacks.watch(result.thenAccept(PartitionResult::release));
            }
        });
    }

    private void diskAnswered(Read read, CompletableFuture<PartitionResult> done) {
        waitsForDisk = false;
        if (response.isDone()) {
            Callbacks.watch(done.thenAccept(PartitionResult::release));
        }
        step(() -> {
            PartitionResult result = done.join();
            isFull |= result.kind() == Kind.WITHHELD
                    && read.maxBytes() < read.wanted().maxBytes();
            add(read, result);
            readOn();
        });
    }

    private void add(Read read, PartitionResult result) {
        Key key = read.key();
        results.put(key, result);
        bytes += result.bytes();
        isUrgent |= result.isError();
        hasLeftRecords |= result.kind() == Kind.SOME_RECORDS || result.kind() == Kind.WITHHELD;
        Registration earlier = loads.remove(key);
        if (earlier != null) {
            earlier.close();
        }
        PartitionReplica replica = result.replica();
        if (replica != null && result.kind() == Kind.LOADING) {
            loads.put(key, replica.whenAbove(read.wanted().offset(), fetcher.isolation(), turn.trigger(key)));
        } else if (result.kind() == Kind.AWAITS_VIEW) {
            loads.put(
                    key,
                    broker.offsetsView()
                            .orElseThrow()
                            .whenReadable(key.partition(), read.wanted().offset(), turn.trigger(key)));
        }
    }

    private void respond() {
        stopWaiting();
        for (PartitionResult result : results.values()) {
            PartitionReplica replica = result.replica();
            if (replica != null) {
                broker.traffic().read(replica, result.bytes(), result.records());
                context.client().read(replica.partitionId(), result.bytes());
            } else if (result.isError()) {
                context.client()
                        .failed(ApiKeys.FETCH, Errors.forCode(result.data().errorCode()));
            }
        }
        FetchResponseBuilder builder = new FetchResponseBuilder(broker, context);
        turn.finish(results, builder::add);
        response.complete(builder.build(turn.sessionId()));
    }

    private void stopWaiting() {
        if (timer != null) {
            timer.cancel(false);
            context.departure().forget(hurry);
        }
        loads.values().forEach(Registration::close);
    }
}
