package io.barnabas.net.feature.copy.mirror;

import io.barnabas.net.common.kafkaclient.KafkaConnection;
import io.barnabas.net.feature.copy.mirror.CopyAttempt.Exchange;
import io.barnabas.net.feature.copy.mirror.CopyAttempt.Piece;
import io.barnabas.net.feature.copy.mirror.rules.FetchSize;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.FetchSessionHandler;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

/**
 * A thread that fetches the partitions which one broker of the source leads, in a fetch session (KIP-227). It sends the next fetch
 * before it hands the last response to the destinations, and never waits for a commit, so a round trip costs no time of theirs. A
 * partition whose destination is behind is left out of the fetches.
 */
final class SourceFetcher {

    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int WAIT_MS = 500;
    private static final int SHORT_WAIT_MS = 10;
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long THROTTLE_MEMORY_NS = TimeUnit.SECONDS.toNanos(60);
    private static final short LAST_VERSION_WITH_NAMES = 12;

    /** A fetch that brings little is followed by a pause, so that a trickle of records does not keep a processor busy. */
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long PAUSE_FOR_A_PARTITION_NS = TimeUnit.MICROSECONDS.toNanos(20);

    private final Node broker;
    private final Mirror.Source source;
    private final LongSupplier memory;
    private final Runnable relocate;
    private final Thread thread;
    private final AtomicReference<@Nullable Set<MirrorPartition>> assigned = new AtomicReference<>();
    private final AtomicLong heldBytes = new AtomicLong();

    /** The partitions in the order of a request. The first get the most bytes, so those that were served go last. */
    private final SequencedSet<MirrorPartition> partitions = new LinkedHashSet<>();

    private final Deque<Piece> pieces = new ArrayDeque<>();
    private @Nullable KafkaConnection connection;
    private final FetchSessionHandler session;
    private int limit = FetchSize.FIRST;

    /** The batches without an outcome when the round began, and those that it has taken since. */
    private long uncommittedBatches;

    private long throttledNs = System.nanoTime() - THROTTLE_MEMORY_NS;

    /**
     * @param memory the bytes that this fetcher may hold
     * @param relocate asks for the source's metadata
     */
    SourceFetcher(String name, Node broker, Mirror.Source source, LongSupplier memory, Runnable relocate) {
        this.broker = broker;
        this.source = source;
        this.memory = memory;
        this.relocate = relocate;
        this.session = new FetchSessionHandler(new LogContext(), broker.id());
        this.thread = Thread.ofPlatform()
                .daemon()
                .name(name + "-fetch-" + broker.id())
                .unstarted(this::run);
    }

    /** Replaces the partitions; the first call starts the thread. */
    void assign(Set<MirrorPartition> next) {
        assigned.set(next);
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
        LockSupport.unpark(thread);
    }

    void close() {
        thread.interrupt();
    }

    private void run() {
        while (!thread.isInterrupted()) {
            List<CopyAttempt> attempts = attempts();
            try {
                round(attempts);
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                // What is fetched over another connection may come from another log, so every copy is verified again.
                MirrorProblem problem = Mirror.unreachable(broker, e);
                attempts.forEach(attempt -> attempt.fail(problem));
                disconnect();
                append();
                relocate.run();
            }
        }
        disconnect();
    }

    private List<CopyAttempt> attempts() {
        Set<MirrorPartition> changed = assigned.getAndSet(null);
        if (changed != null) {
            partitions.retainAll(changed);
            partitions.addAll(changed);
        }
        long nowNs = System.nanoTime();
        List<CopyAttempt> attempts = new ArrayList<>(partitions.size());
        for (MirrorPartition partition : partitions) {
            CopyAttempt attempt = partition.attempt(this, nowNs);
            if (attempt != null) {
                attempts.add(attempt);
            }
        }
        return attempts;
    }

    private void round(List<CopyAttempt> attempts) throws IOException {
        List<CopyAttempt> ready = new ArrayList<>(attempts.size());
        List<CopyAttempt> unlisted = new ArrayList<>();
        boolean isInAHurry = false;
        long nowNs = System.nanoTime();
        uncommittedBatches =
                attempts.stream().mapToLong(CopyAttempt::uncommittedBatches).sum();
        int maxBatches = maxBatches();
        for (CopyAttempt attempt : attempts) {
            boolean isReady = attempt.isReady(limit, maxBatches);
            if (isReady) {
                (attempt.needsOffsets() ? unlisted : ready).add(attempt);
            }
            isInAHurry |= attempt.isInAHurry(isReady, nowNs);
        }
        if (!unlisted.isEmpty()) {
            append();
            List<CopyAttempt> listed = SourceOffsets.list(connection(), unlisted);
            if (listed.size() < unlisted.size()) {
                relocate.run();
            }
            if (!listed.isEmpty()) {
                // The session would leave out a partition whose offsets it has told an earlier attempt.
                restartSession();
            }
            ready.addAll(listed);
            isInAHurry = true;
        }
        if (ready.isEmpty() || !FetchSize.hasRoom(limit, heldBytes.get())) {
            append();
            LockSupport.parkNanos(ready.isEmpty() && !isInAHurry ? IDLE_NS : pauseNs());
        } else {
            fetch(ready, isInAHurry ? SHORT_WAIT_MS : WAIT_MS);
        }
    }

    private int maxBatches() {
        return FetchSize.batches(memory.getAsLong(), uncommittedBatches);
    }

    private long pauseNs() {
        return Math.max(PAUSE_NS, PAUSE_FOR_A_PARTITION_NS * partitions.size());
    }

    private void fetch(List<CopyAttempt> attempts, int waitMs) throws IOException {
        KafkaConnection leader = connection();
        if (leader.isThrottled()) {
            append();
        }
        leader.awaitTurn();
        long sentNs = System.nanoTime();
        leader.send(new CompatibleFetch(request(attempts, waitMs)));
        append();
        ClientResponse answer = leader.receive();
        long receivedNs = System.nanoTime();
        FetchResponse response = (FetchResponse) answer.responseBody();
        short version = answer.requestHeader().apiVersion();
        if (response.throttleTimeMs() > 0) {
            throttledNs = receivedNs;
        }
        if (!session.handleResponse(response, version)) {
            refused(attempts, response);
            return;
        }
        Map<TopicPartition, PartitionData> all = response.responseData(session.sessionTopicNames(), version);
        long bytes = all.values().stream().mapToLong(FetchResponse::recordsSize).sum();
        long waitNs = TimeUnit.MILLISECONDS.toNanos(waitMs);
        // The source sends a response without any news when the wait is over, and not before.
        boolean hasWaited = all.isEmpty() && receivedNs - sentNs >= waitNs;
        Exchange exchange = new Exchange(
                sentNs,
                hasWaited ? sentNs + waitNs : sentNs,
                receivedNs,
                version > LAST_VERSION_WITH_NAMES,
                FetchSize.isFull(limit, bytes),
                receivedNs - throttledNs < THROTTLE_MEMORY_NS);
        for (CopyAttempt attempt : attempts) {
            PartitionData data = all.get(attempt.id());
            // Kafka throttles by leaving out all partitions, also those that have changed.
            if (data != null || response.throttleTimeMs() == 0) {
                take(attempt, data, exchange);
            }
        }
        limit = FetchSize.next(limit, bytes, receivedNs - sentNs, memory.getAsLong());
        if (bytes < FetchSize.SMALLEST / 2) {
            append();
            LockSupport.parkNanos(sentNs + pauseNs() - System.nanoTime());
        }
    }

    private FetchRequest.Builder request(List<CopyAttempt> attempts, int waitMs) {
        FetchSessionHandler.Builder wanted = session.newBuilder(attempts.size(), true);
        attempts.forEach(attempt -> wanted.add(attempt.id(), attempt.request(limit)));
        FetchSessionHandler.FetchRequestData changes = wanted.build();
        short version = changes.canUseTopicIds() ? ApiKeys.FETCH.latestVersion(false) : LAST_VERSION_WITH_NAMES;
        return FetchRequest.Builder.forConsumer(version, waitMs, 1, changes.toSend())
                .isolationLevel(IsolationLevel.READ_COMMITTED)
                .setMaxBytes(limit)
                .metadata(changes.metadata())
                .removed(changes.toForget())
                .replaced(changes.toReplace());
    }

    /** Handles a response that the session cannot use. A lost session is replaced by the next request. */
    private void refused(List<CopyAttempt> attempts, FetchResponse response) {
        Errors error = response.error();
        if (error != Errors.NONE
                && error != Errors.FETCH_SESSION_ID_NOT_FOUND
                && error != Errors.INVALID_FETCH_SESSION_EPOCH) {
            attempts.forEach(attempt -> attempt.fail(MirrorProblem.of(error)));
            relocate.run();
        }
        LockSupport.parkNanos(IDLE_NS);
    }

    private void take(CopyAttempt attempt, @Nullable PartitionData data, Exchange exchange) {
        attempt.fetched(data, exchange, maxBatches()).ifPresent(piece -> {
            uncommittedBatches += piece.count();
            heldBytes.addAndGet(piece.bytes());
            pieces.add(piece);
        });
        if (data != null && data.errorCode() != Errors.NONE.code()) {
            relocate.run();
        } else if (data != null && FetchResponse.recordsSize(data) > 0) {
            partitions.addLast(attempt.partition());
        }
    }

    private void append() {
        for (Piece piece = pieces.poll(); piece != null; piece = pieces.poll()) {
            int bytes = piece.bytes();
            piece.attempt().append(piece, () -> {
                heldBytes.addAndGet(-bytes);
            });
        }
    }

    private KafkaConnection connection() throws IOException {
        if (connection == null) {
            connection = source.connector().connect(broker, TIMEOUT);
        }
        return connection;
    }

    private void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
        restartSession();
        limit = FetchSize.FIRST;
    }

    /** Has the next request close the session at the source, and begin a new one. */
    private void restartSession() {
        session.handleError(new IOException("a new fetch session is needed"));
    }
}
