package io.barnabas.net.feature.share.partition;

import io.barnabas.net.admin.report.DeadLetterCondition;
import io.barnabas.net.admin.report.KeyOrderCondition;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.common.config.GroupConfigs;
import io.barnabas.net.feature.share.partition.ShareSession.Wanted;
import io.barnabas.tasks.Callbacks;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** The share sessions of the members that read from this node (KIP-932). */
public final class ShareSessions {

    /** The epoch of a request that begins a session. */
    public static final int INITIAL_EPOCH = 0;

    /** The epoch of a request that ends a session. */
    public static final int FINAL_EPOCH = -1;

    private record Key(String group, String member) {}

    private final BrokerView broker;
    private final SharedPartitions partitions;
    private final Map<Key, ShareSession> sessions = new HashMap<>();

    public ShareSessions(ReplicaAccess broker, LetterTopics letterTopics) {
        this.broker = broker;
        this.partitions = new SharedPartitions(broker, letterTopics);
    }

    /** The dead letters that cannot be written, of the partitions that this node leads. */
    public Collection<DeadLetterCondition> unwrittenDeadLetters() {
        return partitions.unwrittenDeadLetters();
    }

    /** The waiting keys of the ordered queues that members read from this node. */
    public List<KeyOrderCondition> keyOrders() {
        return partitions.keyOrders();
    }

    /** The partitions that deliver no further records, with and without an order. */
    public List<KeyOrderCondition> blockedQueues() {
        return partitions.blockedQueues();
    }

    /** Ends what no request may come to end: expired locks, and the state of lost topics, leaderships and assignments. */
    public void sweep() {
        partitions.sweep();
        List<ShareSession> all;
        synchronized (sessions) {
            all = List.copyOf(sessions.values());
        }
        all.forEach(ShareSession::sweep);
    }

    SharedPartitions partitions() {
        return partitions;
    }

    /** The result of checking a request's epoch against its session. */
    public sealed interface Turn {
        /** The request is the session's next one. */
        record Next(ShareSession session) implements Turn {}

        /** The request does not fit the session. */
        record Refused(Errors error) implements Turn {}
    }

    /**
     * Begins a session. The session ends with its connection: no other connection speaks for the member.
     *
     * @param connectionEnd completes when the connection has ended
     */
    public Turn begin(String group, String member, Collection<Wanted> wanted, CompletableFuture<Void> connectionEnd) {
        ShareSession session = new ShareSession(group, member, partitions);
        session.update(wanted, List.of());
        Key key = new Key(group, member);
        synchronized (sessions) {
            ShareSession before = sessions.get(key);
            if (before == null && sessions.size() >= maxSessions()) {
                return new Turn.Refused(Errors.SHARE_SESSION_LIMIT_REACHED);
            }
            if (before != null) {
                session.replace(before);
            }
            sessions.put(key, session);
        }
        Callbacks.watch(connectionEnd.thenRun(() -> end(key, session)));
        return new Turn.Next(session);
    }

    private int maxSessions() {
        return GroupConfigs.SHARE_MAX_SESSIONS.in(broker.settings().explicit());
    }

    /** Continues a session, with its next epoch or with {@link #FINAL_EPOCH}. */
    public Turn next(String group, String member, int epoch) {
        if (epoch == INITIAL_EPOCH) {
            // Only a fetch begins a session.
            return new Turn.Refused(Errors.INVALID_SHARE_SESSION_EPOCH);
        }
        Optional<ShareSession> session;
        synchronized (sessions) {
            session = Optional.ofNullable(sessions.get(new Key(group, member)));
        }
        if (session.isEmpty()) {
            return new Turn.Refused(Errors.SHARE_SESSION_NOT_FOUND);
        }
        return epoch == FINAL_EPOCH || session.get().advance(epoch)
                ? new Turn.Next(session.get())
                : new Turn.Refused(Errors.INVALID_SHARE_SESSION_EPOCH);
    }

    /** Returns a share group's state in a partition that the group's members read from this node. */
    public Optional<SharedPartition.View> view(SharePlace place) {
        return partitions.view(place);
    }

    /** Ends a session: the records that its member holds become available to other members. */
    public void end(String group, ShareSession session) {
        end(new Key(group, session.member()), session);
    }

    private void end(Key key, ShareSession session) {
        synchronized (sessions) {
            sessions.remove(key, session);
        }
        session.end();
    }
}
