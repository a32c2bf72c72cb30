package io.barnabas.net.broker.api.record;

import io.barnabas.net.broker.connection.Departure;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A client's fetch session (KIP-227): remembers the partitions that the client fetches, so that a request names only those
 * that changed, and a response only those with news. A request without a session gets one that ends with it.
 *
 * <p>A fetch reads only the <em>ready</em> partitions. A partition becomes ready when a request names it, when its replica
 * reports a change, or when the {@link FetchConditions} change. It stays ready until a response has found the client {@link
 * PartitionResult.Kind#CAUGHT_UP caught up}, so records that did not fit, or that the client did not accept, are read again.
 *
 * <p>The session's lock guards all of it. Replicas never take that lock.
 */
final class FetchSession {

    /** The id of a session that serves one request. */
    static final int NO_ID = 0;

    /** The epoch of the request after the one that opens the session. */
    private static final int FIRST_EPOCH = 1;

    private static final Comparator<SessionPartition> BY_RANK = Comparator.comparingLong(partition -> partition.rank);

    private final int id;
    private final boolean usesTopicIds;
    private final Map<Key, SessionPartition> partitions = new HashMap<>();
    private final NavigableSet<SessionPartition> ready = new TreeSet<>(BY_RANK);
    private final ChangeQueue<SessionPartition> changes = new ChangeQueue<>();
    private int epoch;
    private long nextRank;
    private boolean isClosed;

    /** The conditions of the last read. */
    private @Nullable FetchConditions conditions;
    /** The fetch that may change the session's state. */
    private @Nullable Turn current;
    /** The connection of the last request. The session watches replicas only while that is open. */
    private @Nullable Departure connection;

    private @Nullable Runnable onDisconnect;

    /**
     * A partition within a session: by topic id or by name, depending on the session's version. Comparable, so that a map
     * stays fast even when a client chooses partitions that share one hash code.
     */
    record Key(Uuid topicId, String topic, int partition) implements Comparable<Key> {

        private static final Comparator<Key> ORDER =
                Comparator.comparing(Key::topicId).thenComparing(Key::topic).thenComparingInt(Key::partition);

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * The client's fetch position in a partition, and its limits.
     *
     * @param offset the next offset to read
     * @param maxBytes the most bytes that the client accepts at once
     * @param leaderEpoch the leader epoch that the client knows, or -1
     * @param lastFetchedEpoch the epoch of the client's last record, or -1
     */
    record Wanted(long offset, int maxBytes, int leaderEpoch, int lastFetchedEpoch) {}

    FetchSession(int id, boolean usesTopicIds) {
        this(id, usesTopicIds, FIRST_EPOCH);
    }

    /** Creates a session whose next request has to carry {@code epoch}. */
    FetchSession(int id, boolean usesTopicIds, int epoch) {
        this.id = id;
        this.usesTopicIds = usesTopicIds;
        this.epoch = epoch;
    }

    int id() {
        return id;
    }

    boolean usesTopicIds() {
        return usesTopicIds;
    }

    /** Whether an incremental request carries the expected epoch; if so, the session moves on to the next epoch. */
    synchronized boolean advance(int requestEpoch) {
        if (requestEpoch != epoch) {
            return false;
        }
        epoch = epoch == Integer.MAX_VALUE ? FIRST_EPOCH : epoch + 1;
        return true;
    }

    synchronized void update(Map<Key, Wanted> changed, Collection<Key> forgotten) {
        for (Key key : forgotten) {
            SessionPartition partition = partitions.remove(key);
            if (partition != null) {
                partition.unwatch();
                ready.remove(partition);
            }
        }
        changed.forEach((key, wanted) -> {
            SessionPartition partition =
                    partitions.computeIfAbsent(key, added -> new SessionPartition(added, wanted, nextRank++, changes));
            partition.wanted = wanted;
            ready.add(partition);
        });
    }

    synchronized int size() {
        return partitions.size();
    }

    synchronized boolean isEmpty() {
        return partitions.isEmpty();
    }

    /** Returns the partitions that a fetch has to read, those first that were served longest ago. */
    synchronized Map<Key, Wanted> wanted() {
        return wanted(ready);
    }

    private static Map<Key, Wanted> wanted(Collection<SessionPartition> ordered) {
        Map<Key, Wanted> wanted = LinkedHashMap.newLinkedHashMap(ordered.size());
        ordered.forEach(partition -> wanted.put(partition.key, partition.wanted));
        return wanted;
    }

    /**
     * Whether an incremental response has to name the partition: because it has records or an error, or because its bounds
     * differ from what the client was told. Remembers the new bounds as told, and moves a partition with records to the end of
     * the order.
     */
    synchronized boolean tell(Key key, PartitionResult result) {
        SessionPartition partition = partitions.get(key);
        if (partition == null) {
            return true;
        }
        if (result.kind() == PartitionResult.Kind.CAUGHT_UP) {
            ready.remove(partition);
        } else if (result.isError()) {
            partition.unwatch();
        } else if (result.bytes() > 0) {
            ready.remove(partition);
            partition.rank = nextRank++;
            ready.add(partition);
        }
        return partition.send(result)
                || result.bytes() > 0
                || result.isError()
                || result.data().errorCode() != Errors.NONE.code();
    }

    /**
     * Begins a fetch. An earlier one that is not answered yet loses its turn.
     *
     * @param isIncremental whether the response names only partitions with news
     */
    synchronized Turn begin(FetchConditions now, Departure from, boolean isIncremental) {
        endTurn();
        takeChanged(now);
        Turn turn = new Turn(wanted(), partitions.isEmpty(), isIncremental);
        if (!isClosed) {
            current = turn;
            if (id != NO_ID && !from.equals(connection)) {
                connect(from);
            }
        }
        return turn;
    }

    /** Makes the partitions ready that have changed since the last call, and returns them. */
    private List<SessionPartition> takeChanged(FetchConditions now) {
        if (conditions != null) {
            unwatchOutdated(conditions, now);
        }
        conditions = now;
        List<SessionPartition> changed = new ArrayList<>();
        for (SessionPartition partition = changes.poll(); partition != null; partition = changes.poll()) {
            if (partition.equals(partitions.get(partition.key))) {
                changed.add(partition);
            }
        }
        // Only now may they be queued again: a busy partition could otherwise keep the loop above going.
        changed.forEach(SessionPartition::dequeued);
        ready.addAll(changed);
        return changed;
    }

    /** Has the replicas looked up again whose lookup may have another result under the new conditions. */
    private void unwatchOutdated(FetchConditions before, FetchConditions now) {
        boolean all = now.changesAll(before);
        if (all || now.changesTopics(before)) {
            for (SessionPartition partition : partitions.values()) {
                SessionPartition.Source source = partition.source();
                if (source != null && (all || !now.isCurrent(source.topic()))) {
                    partition.unwatch();
                    partition.changed();
                }
            }
        }
    }

    private void endTurn() {
        current = null;
        changes.wake();
    }

    private void connect(Departure to) {
        forgetConnection();
        Runnable disconnected = () -> disconnected(to);
        connection = to;
        onDisconnect = disconnected;
        to.atEnd(disconnected);
    }

    private void forgetConnection() {
        if (connection != null && onDisconnect != null) {
            connection.forgetAtEnd(onDisconnect);
        }
        connection = null;
        onDisconnect = null;
    }

    /** Stops watching. The client may go on with the session on another connection, and then all partitions are read. */
    private synchronized void disconnected(Departure ended) {
        if (ended.equals(connection)) {
            unwatchAll();
            ready.addAll(partitions.values());
        }
    }

    /** Ends the session, and the wait of its fetch. */
    synchronized void close() {
        isClosed = true;
        unwatchAll();
    }

    private void unwatchAll() {
        endTurn();
        forgetConnection();
        conditions = null;
        partitions.values().forEach(SessionPartition::unwatch);
    }

    /**
     * The use of the session by one fetch. A fetch loses its turn when the next one begins or the session ends. It is then
     * answered with what it has read, and changes the session no more.
     */
    final class Turn {
        private final Map<Key, Wanted> first;
        private final boolean isSessionEmpty;
        private final boolean isIncremental;

        private Turn(Map<Key, Wanted> first, boolean isSessionEmpty, boolean isIncremental) {
            this.first = first;
            this.isSessionEmpty = isSessionEmpty;
            this.isIncremental = isIncremental;
        }

        int sessionId() {
            return id;
        }

        boolean isSessionEmpty() {
            return isSessionEmpty;
        }

        /** The partitions that were ready when the fetch began, in the order in which to read them. */
        Map<Key, Wanted> ready() {
            return first;
        }

        private boolean isCurrent() {
            return equals(current);
        }

        private @Nullable SessionPartition partition(Key key) {
            return isCurrent() ? partitions.get(key) : null;
        }

        /** Returns the partitions that have changed since they were last returned, in the order in which to read them. */
        Map<Key, Wanted> takeChanged(FetchConditions now) {
            synchronized (FetchSession.this) {
                if (!isCurrent()) {
                    return Map.of();
                }
                changes.removeWaiter();
                List<SessionPartition> changed = FetchSession.this.takeChanged(now);
                changed.sort(BY_RANK);
                return wanted(changed);
            }
        }

        /**
         * Calls {@code wake} once, when a partition has changed or the turn is lost.
         *
         * @return false when the turn is lost already; {@code wake} is then not called
         */
        boolean awaitChange(Runnable wake) {
            synchronized (FetchSession.this) {
                if (isCurrent()) {
                    changes.await(wake);
                }
                return isCurrent();
            }
        }

        /** The replica of the partition's last read; null when it has to be looked up. */
        SessionPartition.@Nullable Source source(Key key) {
            synchronized (FetchSession.this) {
                SessionPartition partition = partition(key);
                return partition == null ? null : partition.source();
            }
        }

        /** Keeps and watches the replica of a partition; to be called before it is read. */
        void watch(Key key, SessionPartition.Source source) {
            synchronized (FetchSession.this) {
                SessionPartition partition = partition(key);
                if (partition != null) {
                    partition.watch(source);
                }
            }
        }

        /** Returns a task that reports a change of the partition, for any thread. */
        Runnable trigger(Key key) {
            synchronized (FetchSession.this) {
                SessionPartition partition = partition(key);
                return partition == null ? () -> {} : partition::changed;
            }
        }

        /** Ends the turn, and passes on the results that the response has to name. The others have no records. */
        void finish(Map<Key, PartitionResult> results, BiConsumer<Key, PartitionData> response) {
            synchronized (FetchSession.this) {
                boolean tells = isCurrent() && id != NO_ID;
                results.forEach((key, result) -> {
                    if (!tells || tell(key, result) || !isIncremental) {
                        response.accept(key, result.data());
                    }
                });
                end();
            }
        }

        /** Ends the turn. Without a response, the partitions that were read stay ready. */
        void end() {
            synchronized (FetchSession.this) {
                if (isCurrent()) {
                    current = null;
                    changes.removeWaiter();
                    if (id == NO_ID) {
                        close();
                    }
                }
            }
        }
    }
}
