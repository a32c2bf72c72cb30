package io.barnabas.net.broker.api.record;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.PartitionReplica.Registration;
import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.jspecify.annotations.Nullable;

/** One partition of a {@link FetchSession}. Guarded by the session's lock, except for {@link #changed}. */
final class SessionPartition {

    private static final long UNKNOWN = -1;

    /**
     * The replica from which a partition is read.
     *
     * @param topic the topic as it was when the replica was looked up
     * @param leadership the leadership at that time
     */
    record Source(TopicInfo topic, PartitionReplica replica, Leadership leadership) {}

    final FetchSession.Key key;
    FetchSession.Wanted wanted;
    /** The partition's place in the order of reading; lower ones were served longer ago. */
    long rank;

    private final ChangeQueue<SessionPartition> changes;
    private final AtomicBoolean isQueued = new AtomicBoolean();
    private @Nullable Source source;
    private @Nullable Registration watch;
    private long sentHighWatermark = UNKNOWN;
    private long sentLastStableOffset = UNKNOWN;
    private long sentLogStartOffset = UNKNOWN;

    SessionPartition(
            FetchSession.Key key, FetchSession.Wanted wanted, long rank, ChangeQueue<SessionPartition> changes) {
        this.key = key;
        this.wanted = wanted;
        this.rank = rank;
        this.changes = changes;
    }

    /** Queues the partition for another read, unless it is queued already. May be called by any thread. */
    void changed() {
        if (!isQueued.get() && isQueued.compareAndSet(false, true)) {
            changes.add(this);
        }
    }

    /** Notes that the partition was taken from the queue. It has to be read after this call, so that no change is missed. */
    void dequeued() {
        isQueued.set(false);
    }

    @Nullable
    Source source() {
        return source;
    }

    /** Keeps the replica for later reads, and watches it. */
    @SuppressWarnings("ReferenceEquality") // a replica that replaces another one has the same id
    void watch(Source found) {
        if (source == null || source.replica() != found.replica()) {
            unwatch();
            watch = found.replica().watch(this::changed);
            if (!found.replica().leadership().equals(found.leadership())) {
                // The leadership changed between the lookup and the registration.
                changed();
            }
        }
        source = found;
    }

    void unwatch() {
        if (watch != null) {
            watch.close();
        }
        watch = null;
        source = null;
    }

    /** Remembers the bounds of a read as sent to the client; returns whether they differ from those sent before. */
    boolean send(PartitionResult result) {
        PartitionData data = result.data();
        boolean differ = data.highWatermark() != sentHighWatermark
                || data.lastStableOffset() != sentLastStableOffset
                || data.logStartOffset() != sentLogStartOffset;
        // After an error the client has to be sent the bounds again.
        sentHighWatermark = result.isError() ? UNKNOWN : data.highWatermark();
        sentLastStableOffset = data.lastStableOffset();
        sentLogStartOffset = data.logStartOffset();
        return differ;
    }
}
