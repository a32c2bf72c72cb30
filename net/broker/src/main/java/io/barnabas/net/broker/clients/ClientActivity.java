package io.barnabas.net.broker.clients;

import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.net.RefusalLog;
import io.barnabas.net.admin.message.ClientMessages;
import io.barnabas.net.admin.message.ClientMessages.Name;
import io.barnabas.net.admin.message.ClientMessages.Use;
import io.barnabas.net.common.text.Controls;
import io.barnabas.net.common.text.Words;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Counts what one client does on this node, in all and for each partition. For any thread. */
public final class ClientActivity {

    /** Counts nothing: for other nodes, and for connections that have not logged in. */
    public static final ClientActivity NONE =
            new ClientActivity(new Name("", "", "", "", ""), new UserTotals(), new AtomicInteger(), 0);

    private static final RefusalLog REJECTIONS =
            new RefusalLog(LoggerFactory.getLogger(ClientActivity.class), Level.WARN);

    private static final int MAX_REASON_CHARS = 300;

    /** Errors that are not retriable by their type, but are steps of an ordinary conversation. */
    private static final Set<Errors> ORDINARY = EnumSet.of(
            Errors.NONE,
            Errors.MEMBER_ID_REQUIRED,
            Errors.REBALANCE_IN_PROGRESS,
            Errors.UNSUPPORTED_VERSION,
            Errors.UNKNOWN_MEMBER_ID,
            Errors.ILLEGAL_GENERATION,
            Errors.STALE_MEMBER_EPOCH,
            Errors.FENCED_MEMBER_EPOCH,
            Errors.OFFSET_OUT_OF_RANGE,
            Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);

    private final Name name;
    private final UserTotals user;
    private final AtomicInteger freeCounts;
    private final Counts all = new Counts();
    private final Map<UUID, Counts> partitions = new HashMap<>();
    private int connections;
    private long throttledMs;
    private boolean lacksPartitions;
    private volatile long usedMs;

    /** The times of the last two samples. The rates are those since the earlier one. */
    private long earlierMs;

    private long laterMs;

    /** The counters of a user's clients, for the metrics. */
    public record UserTotals(
            LongAdder connections, LongAdder bytesIn, LongAdder bytesOut, LongAdder errors, LongAdder throttledMs) {

        UserTotals() {
            this(new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder(), new LongAdder());
        }
    }

    private static final class Counts {
        long in;
        long out;
        long errors;
        String lastError = "";
        long earlierIn;
        long earlierOut;
        long laterIn;
        long laterOut;
        long laterErrors;
        long changedMs;
        boolean wasRead;

        void sample(long nowMs) {
            if (in != laterIn || wasRead || errors != laterErrors) {
                changedMs = nowMs;
            }
            earlierIn = laterIn;
            earlierOut = laterOut;
            laterIn = in;
            laterOut = out;
            laterErrors = errors;
            wasRead = false;
        }
    }

    /** @param freeCounts the number of partitions that all clients of the node may still add */
    ClientActivity(Name name, UserTotals user, AtomicInteger freeCounts, long nowMs) {
        this.name = name;
        this.user = user;
        this.freeCounts = freeCounts;
        this.usedMs = nowMs;
        this.earlierMs = nowMs;
        this.laterMs = nowMs;
    }

    /** Whether an error needs a person. Clients retry the others by themselves, as after a change of leader. */
    public static boolean isRejection(Errors error) {
        return error == Errors.KAFKA_STORAGE_ERROR
                || error == Errors.CORRUPT_MESSAGE
                || !ORDINARY.contains(error) && !(error.exception() instanceof RetriableException);
    }

    public Name name() {
        return name;
    }

    private boolean isCounted() {
        return !name.user().isEmpty();
    }

    public void written(UUID partitionId, long bytes) {
        if (isCounted()) {
            user.bytesIn().add(bytes);
            synchronized (this) {
                all.in += bytes;
                of(partitionId).in += bytes;
            }
        }
    }

    /** Counts a fetch, also one without records, so that a consumer at the end of the log is listed. */
    public void read(UUID partitionId, long bytes) {
        if (isCounted()) {
            user.bytesOut().add(bytes);
            synchronized (this) {
                all.out += bytes;
                Counts counts = of(partitionId);
                counts.out += bytes;
                counts.wasRead = true;
            }
        }
    }

    /**
     * Counts an error that {@link #isRejection is a rejection}, and logs it once a minute for each user, host and error.
     *
     * @param what such as "a batch for orders:0"
     */
    public void rejected(String what, Optional<UUID> partitionId, Errors error, @Nullable String message) {
        if (!isCounted() || !isRejection(error)) {
            return;
        }
        String reason = reason(error, message);
        failed(partitionId, reason);
        String line = Controls.line("rejected " + Words.shortened(what, MAX_REASON_CHARS) + " of " + name.user()
                        + " with client id '" + name.clientId() + "' from " + name.address())
                + ": " + reason;
        REJECTIONS.refused(
                List.of(name.user(), error), line, InetSocketAddress.createUnresolved(name.address(), 0), line);
    }

    /** Counts the error of a whole request, or of a partition in a fetch, if it {@link #isRejection is a rejection}. */
    public void failed(ApiKeys request, Errors error) {
        // Tools ask for more of the cluster than a team may see, and do without it.
        if (isCounted()
                && isRejection(error)
                && !(error == Errors.CLUSTER_AUTHORIZATION_FAILED
                        && request.name().matches("(DESCRIBE|LIST)_.*"))) {
            failed(Optional.empty(), error.name() + " in " + request.name);
        }
    }

    /** Counts an error for a whole topic, under its first partition. */
    public void missed(Optional<UUID> topicId, Errors error, String message) {
        if (isCounted()) {
            failed(topicId.map(id -> PartitionIds.of(id, 0)), reason(error, message));
        }
    }

    private static String reason(Errors error, @Nullable String message) {
        return Controls.line(Words.shortened(
                message == null || message.isEmpty() ? error.name() : error.name() + ": " + message, MAX_REASON_CHARS));
    }

    private synchronized void failed(Optional<UUID> partitionId, String reason) {
        user.errors().increment();
        for (Counts counts : partitionId.map(id -> List.of(all, of(id))).orElse(List.of(all))) {
            counts.errors++;
            counts.lastError = reason;
        }
    }

    public synchronized void throttled(long ms) {
        throttledMs += ms;
        user.throttledMs().add(ms);
    }

    private Counts of(UUID partitionId) {
        Counts counts = partitions.get(partitionId);
        if (counts == null) {
            counts = new Counts();
            if (freeCounts.getAndUpdate(free -> Math.max(0, free - 1)) > 0) {
                partitions.put(partitionId, counts);
            } else {
                lacksPartitions = true;
            }
        }
        return counts;
    }

    void used(long nowMs) {
        usedMs = nowMs;
    }

    /** @param change 1 for a connection that begins to be this client's, and -1 for one that ends */
    synchronized void connected(int change) {
        connections += change;
        user.connections().add(change);
    }

    /** Returns the time since the last request; 0 while there is a connection. */
    public synchronized long absentMs(long nowMs) {
        return connections > 0 ? 0 : nowMs - usedMs;
    }

    /** Moves the window of the rates, and forgets the partitions that have not been used for a time. */
    synchronized void sample(long nowMs, long keptMs) {
        earlierMs = laterMs;
        laterMs = nowMs;
        all.sample(nowMs);
        int before = partitions.size();
        partitions.values().removeIf(counts -> {
            counts.sample(nowMs);
            return nowMs - counts.changedMs >= keptMs;
        });
        freeCounts.addAndGet(before - partitions.size());
    }

    synchronized void forget() {
        freeCounts.addAndGet(partitions.size());
        partitions.clear();
    }

    /** Whether some of its partitions were not counted, because the node's clients use too many. */
    public synchronized boolean lacksPartitions() {
        return lacksPartitions;
    }

    /**
     * Returns the use of some partitions; empty if the client has used none of them.
     *
     * @param selected empty for all that the client has done
     * @param names gives the name of a partition, unless its topic is unknown
     */
    public synchronized Optional<ClientMessages.Client> report(
            Optional<Predicate<UUID>> selected, Function<UUID, Optional<String>> names, long nowMs) {
        List<Map.Entry<UUID, Counts>> used = partitions.entrySet().stream()
                .filter(one -> selected.map(test -> test.test(one.getKey())).orElse(true))
                .toList();
        Map<String, Long> busiest = new HashMap<>();
        used.stream()
                .sorted(Comparator.comparingLong(one -> -(one.getValue().in + one.getValue().out)))
                .flatMap(one -> names
                        .apply(one.getKey())
                        .map(partition -> Map.entry(partition, one.getValue().in + one.getValue().out))
                        .stream())
                .limit(ClientMessages.Client.MAX_PARTITIONS)
                .forEach(one -> busiest.merge(one.getKey(), one.getValue(), Long::sum));
        long windowMs = Math.max(1_000, nowMs - earlierMs);
        long idleMs = nowMs - usedMs;
        return (selected.isEmpty() ? Stream.of(all) : used.stream().map(Map.Entry::getValue))
                .map(counts -> new Use(
                        0,
                        (counts.in - counts.earlierIn) * 1_000 / windowMs,
                        (counts.out - counts.earlierOut) * 1_000 / windowMs,
                        counts.in,
                        counts.out,
                        counts.errors,
                        counts.lastError,
                        0,
                        idleMs))
                .reduce(Use::plus)
                .map(use -> new ClientMessages.Client(
                        name, use.plus(new Use(connections, 0, 0, 0, 0, 0, "", throttledMs, idleMs)), busiest));
    }
}
