package io.barnabas.net.raft;

import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * Runs the requests that arrive for the server's Raft group, one after the other in the order of arrival, over whichever
 * connection. Where Ratis will not block, a request runs on the thread that brings it; otherwise it runs on a thread of its
 * own, and so do those after it until none is left. A request that names another group fails with Ratis' own error.
 */
final class GroupInbox {

    /** How long a request waits for a group that is being opened. After that its leader sends it again. */
    private static final Duration OPENING = Duration.ofSeconds(3);

    /** Behind a request that has run for this long, as on a hung disk, others fail. Their leader repeats them without end. */
    private static final Duration STUCK = Duration.ofSeconds(10);

    private static final long SHORTEST_PAUSE_MS = 2;
    private static final long LONGEST_PAUSE_MS = 50;

    private final RaftServer server;
    private final Executor blocking;
    private final LongSupplier clockNs;
    private final Deque<Request> waiting = new ArrayDeque<>();
    private boolean busy;
    private long begunNs;

    /** The division that was last found open. Only the thread that runs tasks changes it. */
    private volatile RaftServer.@Nullable Division division;

    /** A request for the group's division. */
    interface Task {

        /** Whether Ratis can run the task without waiting. */
        boolean isQuick();

        void run(RaftServer.Division division);

        /** Called when the group does not run here, or cannot take the task. */
        void failed(Throwable error);
    }

    /** A task with the Raft group that its message names. */
    private record Request(RaftGroupId groupId, Task task) {}

    /** @param blocking runs tasks for which Ratis may take long */
    GroupInbox(RaftServer server, Executor blocking, LongSupplier clockNs) {
        this.clockNs = clockNs;
        this.server = server;
        this.blocking = blocking;
    }

    /** Runs the task after all that were added before. */
    void add(RaftGroupId groupId, Task task) {
        if (isStuck()) {
            task.failed(new IOException("an earlier request still waits for the disk"));
            return;
        }
        Request request = new Request(groupId, task);
        synchronized (waiting) {
            if (busy) {
                waiting.add(request);
                return;
            }
            busy = true;
            begunNs = clockNs.getAsLong();
        }
        work(request, false);
    }

    private boolean isStuck() {
        synchronized (waiting) {
            return busy && clockNs.getAsLong() - begunNs > STUCK.toNanos();
        }
    }

    /** Whether the inbox holds neither a task nor a division. */
    boolean isEmpty() {
        synchronized (waiting) {
            return !busy && division == null;
        }
    }

    /** Runs a task and those after it. */
    private void work(Request first, boolean mayBlock) {
        for (Request request = first; request != null; request = next()) {
            if (!mayBlock && !request.task().isQuick()) {
                moveToOwnThread(request);
                return;
            }
            run(request);
        }
    }

    private void moveToOwnThread(Request request) {
        try {
            blocking.execute(() -> work(request, true));
        } catch (RejectedExecutionException e) {
            for (Request left = request; left != null; left = next()) {
                left.task().failed(e);
            }
        }
    }

    private @Nullable Request next() {
        synchronized (waiting) {
            Request request = waiting.poll();
            busy = request != null;
            begunNs = clockNs.getAsLong();
            return request;
        }
    }

    private void run(Request request) {
        try {
            request.task().run(current(request.groupId()));
        } catch (IOException | RuntimeException e) {
            request.task().failed(e);
        }
    }

    private RaftServer.@Nullable Division known(RaftGroupId groupId) {
        RaftServer.Division known = division;
        return known != null && known.getMemberId().getGroupId().equals(groupId) ? known : null;
    }

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private RaftServer.Division current(RaftGroupId groupId) throws IOException {
        RaftServer.Division known = known(groupId);
        if (known != null && known.getInfo().getLifeCycleState().isRunning()) {
            return known;
        }
        if (known != null && known.getInfo().getLifeCycleState().isClosingOrClosed()) {
            division = null;
        }
        // The group may have been closed and opened again.
        RaftServer.Division found = server.getDivision(groupId);
        if (found != known || found.getInfo().getLifeCycleState().isClosingOrClosed()) {
            awaitOpen(found);
            division = found;
        }
        return found;
    }

    /**
     * Waits until a group is open. Ratis knows a group before it has read its files. A request that comes then is refused,
     * which costs the leader a pause, or half done, which can leave the group unstarted.
     */
    private static void awaitOpen(RaftServer.Division opening) throws IOException {
        RaftGroupId groupId = opening.getMemberId().getGroupId();
        long giveUp = System.nanoTime() + OPENING.toNanos();
        long pause = SHORTEST_PAUSE_MS;
        while (!isOpen(opening)) {
            if (opening.getInfo().getLifeCycleState().isClosingOrClosed()) {
                throw new IOException("group " + groupId + " is being closed");
            }
            if (System.nanoTime() - giveUp > 0) {
                throw new IOException("group " + groupId + " is still being opened");
            }
            Waits.IO.pause(Duration.ofMillis(pause));
            pause = Math.min(2 * pause, LONGEST_PAUSE_MS);
        }
    }

    /**
     * Whether a division can take requests. A new member that its leader has yet to add has a role once it is open, but runs
     * only when it has been added.
     */
    private static boolean isOpen(RaftServer.Division division) {
        return switch (division.getInfo().getLifeCycleState()) {
            case NEW -> false;
            case STARTING ->
                division.getInfo().getCurrentRole() != null && !runsAtOnce(division.getRaftConf(), division.getId());
            case RUNNING, PAUSING, PAUSED, EXCEPTION -> true;
            case CLOSING, CLOSED -> false;
        };
    }

    /**
     * Whether Ratis runs a node that starts with a configuration, without waiting for a leader to add it. The log of a node that
     * stopped during a change ends with a joint configuration, and it is not enough to be named in one half of that.
     */
    static boolean runsAtOnce(RaftConfiguration configuration, RaftPeerId id) {
        Collection<RaftPeer> previousVoters = configuration.getPreviousPeers(RaftPeerRole.FOLLOWER);
        return contains(configuration.getCurrentPeers(RaftPeerRole.LISTENER), id)
                || contains(configuration.getCurrentPeers(RaftPeerRole.FOLLOWER), id)
                        && (previousVoters.isEmpty() || contains(previousVoters, id));
    }

    private static boolean contains(Collection<RaftPeer> peers, RaftPeerId id) {
        return peers.stream().anyMatch(peer -> peer.getId().equals(id));
    }

    /** Whether the division follows this leader in this term already, so that nothing has to be stopped or forgotten. */
    boolean follows(RaftGroupId groupId, RaftPeerId leader, long term) {
        RaftServer.Division known = known(groupId);
        if (known == null) {
            return false;
        }
        DivisionInfo info = known.getInfo();
        return info.getLifeCycleState() == LifeCycle.State.RUNNING
                && !info.isLeader()
                && !info.isCandidate()
                && info.getCurrentTerm() == term
                && leader.equals(info.getLeaderId());
    }
}
