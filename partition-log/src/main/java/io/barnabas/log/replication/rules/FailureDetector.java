package io.barnabas.log.replication.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Detects which other nodes are alive, from what this node hears of them. For one thread at a time.
 *
 * <p>A node that was paused does not judge the silence of others: when {@link #silent} is called late, every node is given
 * the time that this one has missed.
 */
public final class FailureDetector {

    /** With more replicas than this on a node, the timeout grows in proportion. */
    private static final int MANY_REPLICAS = 20_000;

    /** A heartbeat whose packet is lost twice arrives about this many round trips late. */
    private static final int ROUND_TRIPS = 6;

    private long peerTimeoutMs;
    private final Map<Integer, Long> roundTripsMs = new HashMap<>();
    private final long intervalMs;
    private final Map<Integer, Heard> nodes = new HashMap<>();
    private long lookedMs;

    private record Heard(UUID process, long atMs) {}

    /**
     * Creates a detector that has heard no node yet.
     *
     * @param peerTimeoutMs how long a node may be silent before it counts as gone
     * @param intervalMs how often {@link #silent} is called
     */
    public FailureDetector(long peerTimeoutMs, long intervalMs, long nowMs) {
        this.peerTimeoutMs = peerTimeoutMs;
        this.intervalMs = intervalMs;
        this.lookedMs = nowMs;
    }

    /**
     * Returns the timeout of a node with a number of replicas. Such a node has long garbage collections, and its elections take
     * seconds of all nodes' processors, during which more of them would seem silent.
     */
    public static long timeoutMs(long configuredMs, int replicas) {
        return configuredMs * Math.max(replicas, MANY_REPLICAS) / MANY_REPLICAS;
    }

    /** Changes how long a node may be silent. */
    public void setTimeout(long timeoutMs) {
        peerTimeoutMs = timeoutMs;
    }

    /** Notes the round-trip time to a node. */
    public void setRoundTrip(int node, long roundTripMs) {
        roundTripsMs.put(node, roundTripMs);
    }

    /** Returns how long a node may be silent. */
    public long timeoutOf(int node) {
        return peerTimeoutMs + ROUND_TRIPS * roundTripsMs.getOrDefault(node, 0L);
    }

    /**
     * Notes a node's heartbeat.
     *
     * @param process the id that each process of the node draws for itself
     * @return whether an earlier process of the node counted as alive until now: what that one led has lost its leader
     */
    public boolean heard(int node, UUID process, long nowMs) {
        Heard before = nodes.put(node, new Heard(process, nowMs));
        return before != null && !before.process().equals(process);
    }

    /** Notes when something from a node was read: on a busy machine the node's heartbeat may be handled much later. */
    public void read(int node, long atMs) {
        nodes.computeIfPresent(node, (id, heard) -> atMs > heard.atMs() ? new Heard(heard.process(), atMs) : heard);
    }

    /** Notes that a node's process has ended. */
    public void gone(int node) {
        nodes.remove(node);
    }

    /** Whether a node counts as alive. */
    public boolean isAlive(int node) {
        return nodes.containsKey(node);
    }

    /** Returns the nodes that have fallen silent since the last call; they count as gone from now on. */
    public List<Integer> silent(long nowMs) {
        long missedMs = Math.max(0, nowMs - lookedMs - 2 * intervalMs);
        lookedMs = nowMs;
        if (missedMs > 0) {
            nodes.replaceAll((node, heard) -> new Heard(heard.process(), Math.min(nowMs, heard.atMs() + missedMs)));
        }
        List<Integer> silent = new ArrayList<>();
        nodes.forEach((node, heard) -> {
            if (nowMs - heard.atMs() > timeoutOf(node)) {
                silent.add(node);
            }
        });
        silent.forEach(nodes::remove);
        return silent;
    }
}
