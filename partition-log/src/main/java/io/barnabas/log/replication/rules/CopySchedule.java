package io.barnabas.log.replication.rules;

import io.barnabas.log.rules.TokenBucket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Decides when the leaders of one node send learners a part of their backlog. The copies take turns within the {@link CopyWindow} of
 * the learner's node, and within the limit for repairs. For one thread at a time.
 *
 * @param <T> the owner of a copy
 */
public final class CopySchedule<T> {

    /** In the order in which they are served next. */
    private final SequencedMap<Integer, Peer> peers = new LinkedHashMap<>();

    private final TokenBucket repairs;
    private long bytesPerSecond;

    /** The copy of one log to one learner. */
    public final class Copy {
        private final T owner;
        private final Peer peer;
        private final Deque<Turn> turns = new ArrayDeque<>();

        private boolean isWaiting;

        private Copy(T owner, Peer peer) {
            this.owner = owner;
            this.peer = peer;
        }
    }

    /** The permission to read and send one frame. */
    public final class Turn {
        private final Copy copy;
        private final long sinceNs;
        private int bytes;
        private long endOffset = Long.MAX_VALUE;

        private Turn(Copy copy, long sinceNs) {
            this.copy = copy;
            this.sinceNs = sinceNs;
        }

        public T owner() {
            return copy.owner;
        }

        /** The size of the frame. A single batch may be larger. */
        public int bytes() {
            return bytes;
        }
    }

    private final class Peer {
        final int node;
        final CopyWindow window = new CopyWindow();
        final Set<Copy> copies = new LinkedHashSet<>();
        final SequencedSet<Copy> waiting = new LinkedHashSet<>();

        /** The turns that the window counts, oldest first. */
        final SequencedSet<Turn> counted = new LinkedHashSet<>();

        Peer(int node) {
            this.node = node;
        }
    }

    public CopySchedule(long nowNs) {
        repairs = new TokenBucket(nowNs);
    }

    /** Sets the limit for repairs; 0 for none. */
    public void limit(long changedBytesPerSecond) {
        bytesPerSecond = changedBytesPerSecond;
    }

    public Copy open(T owner, int node) {
        Peer peer = peers.computeIfAbsent(node, Peer::new);
        Copy copy = new Copy(owner, peer);
        peer.copies.add(copy);
        return copy;
    }

    /** Ends a copy, whose frames will not be confirmed any more. */
    public void close(Copy copy) {
        copy.isWaiting = false;
        enqueue(copy);
        copy.turns.forEach(this::uncount);
        copy.turns.clear();
        if (copy.peer.copies.remove(copy) && copy.peer.copies.isEmpty()) {
            peers.remove(copy.peer.node);
        }
    }

    /** Returns the owners of all copies. */
    public List<T> owners() {
        return peers.values().stream()
                .flatMap(peer -> peer.copies.stream())
                .map(copy -> copy.owner)
                .toList();
    }

    /** Asks for one turn. */
    public void request(Copy copy) {
        copy.isWaiting = true;
        enqueue(copy);
    }

    /** A learner that has stopped confirming would fill the window, and hold up those on the node's other disks. */
    private void enqueue(Copy copy) {
        Peer peer = copy.peer;
        if (copy.isWaiting && (copy.turns.isEmpty() || peer.counted.contains(copy.turns.getFirst()))) {
            peer.waiting.add(copy);
        } else {
            peer.waiting.remove(copy);
        }
    }

    /** Returns the turns that begin now. Each has to be ended by {@link #sent} or {@link #unused}, or with its copy. */
    public List<Turn> turns(long nowNs) {
        List<Turn> turns = new ArrayList<>();
        for (Optional<Turn> next = next(nowNs); next.isPresent(); next = next(nowNs)) {
            turns.add(next.get());
        }
        return turns;
    }

    private Optional<Turn> next(long nowNs) {
        double allowed = bytesPerSecond == 0 ? Double.MAX_VALUE : repairs.available(bytesPerSecond, nowNs);
        for (Peer peer : peers.values()) {
            expire(peer, nowNs);
            if (allowed > 0 && peer.window.hasRoom() && !peer.waiting.isEmpty()) {
                peers.putLast(peer.node, peer);
                // A low limit gives small frames, so that all copies advance.
                double most = Math.ceil(Math.max(allowed, bytesPerSecond / 10.0));
                return Optional.of(
                        begin(peer.waiting.getFirst(), (int) Math.min(peer.window.frameBytes(), most), nowNs));
            }
        }
        return Optional.empty();
    }

    private Turn begin(Copy copy, int bytes, long nowNs) {
        Turn turn = new Turn(copy, nowNs);
        copy.isWaiting = false;
        enqueue(copy);
        copy.turns.add(turn);
        copy.peer.counted.add(turn);
        resize(turn, bytes);
        return turn;
    }

    private void resize(Turn turn, int bytes) {
        int more = bytes - turn.bytes;
        turn.bytes = bytes;
        if (turn.copy.peer.counted.contains(turn)) {
            turn.copy.peer.window.add(more);
        }
        if (bytesPerSecond > 0) {
            repairs.take(more);
        }
    }

    private void expire(Peer peer, long nowNs) {
        while (!peer.counted.isEmpty() && nowNs - peer.counted.getFirst().sinceNs > peer.window.timeoutNs()) {
            Turn overdue = peer.counted.getFirst();
            uncount(overdue);
            enqueue(overdue.copy);
        }
    }

    private void uncount(Turn turn) {
        if (turn.copy.peer.counted.remove(turn)) {
            turn.copy.peer.window.add(-turn.bytes);
        }
    }

    /** Notes the size of a turn's frame, and the offset after its last record. */
    public void sent(Turn turn, int bytes, long endOffset) {
        resize(turn, bytes);
        turn.endOffset = endOffset;
    }

    /** Ends a turn in which nothing was sent. */
    public void unused(Turn turn) {
        resize(turn, 0);
        uncount(turn);
        turn.copy.turns.remove(turn);
        enqueue(turn.copy);
    }

    /** Notes that a learner has its log on disk up to an offset. */
    public void confirmed(Copy copy, long offset, long nowNs) {
        while (!copy.turns.isEmpty() && copy.turns.getFirst().endOffset <= offset) {
            Turn turn = copy.turns.removeFirst();
            uncount(turn);
            copy.peer.window.measured(turn.bytes, nowNs - turn.sinceNs);
        }
        enqueue(copy);
    }
}
