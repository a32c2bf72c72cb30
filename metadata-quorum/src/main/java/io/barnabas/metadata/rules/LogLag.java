package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.NodeInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Decides on the quorum's leader which nodes are too far behind in the metadata log to have duties. Their heartbeats are
 * refused, so they are fenced, and stay so until they have caught up. The lag is measured in time, since entries differ in size.
 */
public final class LogLag {

    /** A live node may lag by this many session timeouts. A fenced one returns only within one, so that it does not flap. */
    private static final int LIVE_TIMEOUTS = 3;

    private final long timeoutMs;

    /** The commit index by time. */
    private final NavigableMap<Long, Long> commits = new TreeMap<>();

    private final Map<Integer, Long> refusedMs = new HashMap<>();
    private Map<Integer, Long> stored = Map.of();
    private long term = -1;

    /** Creates a rule for a session timeout. */
    public LogLag(long timeoutMs) {
        this.timeoutMs = timeoutMs;
    }

    /**
     * Takes the leader's view; to be called several times per timeout.
     *
     * @param storedByNode the last entry of the leader, and of each node to which it sends the log
     */
    public void observe(long leaderTerm, long committed, Map<Integer, Long> storedByNode, long nowMs) {
        if (leaderTerm != term) {
            commits.clear();
            term = leaderTerm;
        }
        stored = storedByNode;
        commits.put(nowMs, committed);
        Long oldest = commits.floorKey(nowMs - LIVE_TIMEOUTS * timeoutMs);
        if (oldest != null) {
            commits.headMap(oldest).clear();
        }
        refusedMs.values().removeIf(refused -> nowMs - refused > timeoutMs);
    }

    /** Returns whether a node's heartbeat is refused. */
    public boolean refuses(NodeInfo node, long nowMs) {
        boolean isBehind = commits.isEmpty() ? node.fenced() : isBehind(node);
        if (isBehind) {
            refusedMs.put(node.id(), nowMs);
        }
        return isBehind;
    }

    private boolean isBehind(NodeInfo node) {
        Long last = stored.get(node.id());
        if (last == null) {
            // A live node is outside the configuration only for a moment, while its role changes.
            return node.fenced();
        }
        Map.Entry<Long, Long> due =
                commits.floorEntry(commits.lastKey() - (node.fenced() ? 1 : LIVE_TIMEOUTS) * timeoutMs);
        return due == null ? node.fenced() && last < commits.firstEntry().getValue() : last < due.getValue();
    }

    /** Whether a node runs, and waits for the log. */
    public boolean isWaiting(int nodeId) {
        return refusedMs.containsKey(nodeId);
    }
}
