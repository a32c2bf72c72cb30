package io.barnabas.log.replication;

import io.barnabas.log.LogSlice;
import io.barnabas.log.ReplicaBacklog;
import io.barnabas.log.replication.LearnerPace.Allowance;
import io.barnabas.log.replication.rules.Event;
import io.barnabas.log.replication.rules.Message;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.ReplicaState;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.segment.SegmentLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends a leader's log to one follower, from the offset that the follower asked for: batches that are not yet in the files
 * from memory, the rest from the segment files. Belongs to the {@link Lane} of the leader's replica, except for reading.
 */
final class FollowerStream {

    private static final int FRAME_BYTES = 1 << 20;
    private static final long OUTDATED_MS = 1_000;

    private final LocalReplica replica;
    private final ReplicaDriver leader;
    private final int epoch;
    private final ReplicaId to;
    private final boolean isVoter;
    private final Outbox outbox;
    private final Runnable whenReady;
    private long next;
    private boolean reading;
    private boolean ended;

    /** Null for a voter, to which no limit applies. */
    private final @Nullable LearnerPace pace;

    /** The offset up to which a learner has the log on disk. */
    private volatile long confirmed;

    /**
     * Creates a stream that begins with {@link #replicate}.
     *
     * @param epoch the epoch in which the replica leads
     * @param from the end of the follower's log
     */
    FollowerStream(
            LocalReplica replica,
            ReplicaDriver leader,
            ReplicaEnvironment environment,
            int epoch,
            ReplicaId to,
            long from) {
        this.replica = replica;
        this.leader = leader;
        this.epoch = epoch;
        this.to = to;
        this.isVoter = leader.state().stored().members().isVoter(to);
        this.outbox = replica.lane().outbox();
        this.whenReady = () -> replica.guard(this::replicate);
        this.next = from;
        this.confirmed = from;
        this.pace = isVoter ? null : new LearnerPace(this, replica, environment);
    }

    ReplicaId to() {
        return to;
    }

    /** Ends the stream, because a new one replaces it, its follower was removed, or another replica leads. */
    void end() {
        ended = true;
        outbox.cancel(to.node(), whenReady);
        if (pace != null) {
            pace.end();
        }
    }

    /** Notes that the log has gained a batch. */
    void appended(int bytes) {
        if (pace != null) {
            pace.appended(bytes);
        }
    }

    /** Notes how much a learner has confirmed. */
    void noteProgress() {
        if (pace != null && leader.state().role() instanceof ReplicaState.Leading leading) {
            long offset = leading.synced().getOrDefault(to, -1L);
            confirmed = Math.max(confirmed, offset);
            pace.confirmed(offset);
        }
    }

    /** Returns what a learner lacks. May be called by any thread. */
    ReplicaBacklog backlog() {
        SegmentLog log = leader.log().segments();
        long end = log.logEndOffset();
        double share = Math.clamp((double) (end - confirmed) / Math.max(1, end - log.logStartOffset()), 0, 1);
        return new ReplicaBacklog(replica.partitionId(), to.node(), (long) (share * log.sizeInBytes()));
    }

    /** Sends the records that the network accepts now. */
    void replicate() {
        while (!ended
                && !reading
                && next < leader.log().endOffset()
                && hasRoom()
                && outbox.isReady(to.node(), whenReady)) {
            List<LogBatch> batches = leader.log().unwritten(next, FRAME_BYTES);
            if (batches.isEmpty()) {
                beginRead();
                return;
            }
            List<ByteBuffer> pieces = new ArrayList<>(2 * batches.size());
            batches.forEach(batch -> batch.addTo(pieces));
            send(batches.getLast().header().nextOffset(), pieces);
        }
        if (pace != null && !reading) {
            pace.rest();
            if (next >= leader.log().endOffset()) {
                pace.reachedEnd();
            }
        }
    }

    private void beginRead() {
        long from = next;
        Optional<Allowance> allowed =
                pace == null ? Optional.of(new Allowance(FRAME_BYTES, null)) : pace.take(FRAME_BYTES);
        allowed.ifPresent(allowance -> {
            reading = true;
            // Learners may have much to read, and must not hold up the voters.
            (isVoter ? replica.blocking() : replica.copier()).execute(() -> read(from, allowance));
        });
    }

    /** A learner on a full disk would skip all that it is sent, which may be the whole log. */
    private boolean hasRoom() {
        return isVoter || !leader.space().isFull(to.node());
    }

    private void send(long end, List<ByteBuffer> batches) {
        ReplicaState state = leader.state();
        Message message = new Message.Records(
                epoch, state.stored().members().generation(), next, end, state.wantedStart(), state.highWatermark());
        stream(message, batches);
        next = end;
    }

    private void stream(Message message, List<ByteBuffer> batches) {
        outbox.stream(
                to.node(),
                MessageCodec.encode(replica.partitionId(), leader.state().self(), to, message),
                batches);
    }

    /** Reads batches from the segment files. Called by a thread that may block. */
    private void read(long from, Allowance allowance) {
        // Thousands of streams may have found the connection ready at once, and their frames would fill the memory.
        if (!outbox.isWritable(to.node())) {
            replica.onLane(_ -> endRead(allowance, 0));
            return;
        }
        try {
            ByteBuffer batches = batchesFrom(from, allowance.bytes());
            Span span = Span.of(batches, from);
            int bytes = batches.limit();
            replica.onLane(_ -> {
                boolean sends = !ended && span.end() > next;
                if (sends && !sendRead(span, batches)) {
                    return;
                }
                endRead(allowance, sends ? bytes : 0);
            });
        } catch (IllegalArgumentException e) {
            // The log was trimmed meanwhile: the follower begins anew at the new log start offset.
            replica.onLane(running -> running.handle(new Event.Connected(to)));
        } catch (IOException e) {
            replica.onLane(running -> {
                if (!ended) {
                    replica.fail("cannot read for a follower: " + e.getMessage(), e);
                }
            });
        }
    }

    private void endRead(Allowance allowance, int sentBytes) {
        reading = false;
        if (pace != null) {
            pace.sent(allowance, sentBytes, next);
            noteProgress();
        }
        replicate();
    }

    private void readAgainLater() {
        CompletableFuture.delayedExecutor(OUTDATED_MS, TimeUnit.MILLISECONDS, replica.copier())
                .execute(() -> replica.onLane(running -> {
                    reading = false;
                    replicate();
                }));
    }

    /** Sends batches from the files, unless compaction may have removed something that the follower needs. Returns whether they were sent. */
    private boolean sendRead(Span span, ByteBuffer batches) {
        if (span.firstMissing() != BatchHeader.NONE_MISSING) {
            if (!leader.removals().maySkip(to, span.firstMissing())) {
                replica.noteChange();
                if (isVoter) {
                    // The partition may yet need this follower for a majority.
                    readAgainLater();
                } else {
                    end();
                }
                return false;
            }
            leader.removals().noticeBefore(span.firstMissing(), epoch).ifPresent(notice -> stream(notice, List.of()));
        }
        send(span.end(), List.of(batches));
        return true;
    }

    private ByteBuffer batchesFrom(long from, int maxBytes) throws IOException {
        LogSlice slice =
                leader.log().segments().slice(from, leader.log().segments().logEndOffset(), maxBytes, true);
        try {
            return slice.bytes();
        } finally {
            slice.release();
        }
    }

    /** The end of some batches, and their {@linkplain BatchHeader#firstMissing first offset without a record}. */
    private record Span(long end, long firstMissing) {

        static Span of(ByteBuffer batches, long from) {
            long firstMissing = BatchHeader.NONE_MISSING;
            long end = from;
            for (int at = 0; at < batches.limit(); ) {
                BatchHeader header = BatchHeader.parse(batches, at);
                firstMissing = Math.min(firstMissing, header.firstMissing(end));
                end = header.nextOffset();
                at += header.sizeInBytes();
            }
            return new Span(end, firstMissing);
        }
    }
}
