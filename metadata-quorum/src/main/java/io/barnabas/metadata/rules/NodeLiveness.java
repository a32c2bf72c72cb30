package io.barnabas.metadata.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks when the quorum's leader last heard from each node, and decides which nodes to fence or unfence. The leader
 * alone keeps this; it is never replicated: a new leader gives every node a full timeout.
 */
public final class NodeLiveness {

    private static final int SUSPECT_DIVISOR = 4;

    private final long timeoutMs;
    private final Map<Integer, Heard> heard = new HashMap<>();
    private Set<Integer> reachedByOthers = Set.of();
    private long term = -1;
    private long judgedAtMs;

    /**
     * The last heartbeat of a node. {@code whileFenced} tells the return of a fenced node from the last heartbeats of
     * one that shut down.
     *
     * @param assumed whether there was no heartbeat in fact, and a new leader only begins to count
     */
    private record Heard(long epoch, long atMs, boolean whileFenced, boolean assumed) {}

    /**
     * Creates a tracker without any heartbeat.
     *
     * @param timeoutMs a node without a heartbeat for longer is fenced
     */
    public NodeLiveness(long timeoutMs) {
        this.timeoutMs = timeoutMs;
    }

    /**
     * Sets the nodes that another voter reaches, and the leader does not. They get a second timeout, in which the leadership can
     * move to that voter. Fencing them just before would move their partitions away and back.
     */
    public void setReachedByOthers(Set<Integer> nodes) {
        reachedByOthers = nodes;
    }

    /** Records a heartbeat; returns false when the epoch is not the registered one, so that the node registers again. */
    public boolean heartbeat(MetadataImage image, int nodeId, long epoch, long nowMs) {
        NodeInfo node = image.nodes().get(nodeId);
        if (node == null || node.epoch() != epoch) {
            return false;
        }
        heard.put(nodeId, new Heard(epoch, nowMs, node.fenced(), false));
        return true;
    }

    /**
     * Returns the commands that fence silent nodes and unfence returned ones; to be called several times per timeout.
     *
     * @param leaderTerm the Raft term in which the caller is the leader
     */
    public List<MetadataCommand> verdicts(MetadataImage image, long leaderTerm, long nowMs) {
        boolean slept = nowMs - judgedAtMs > timeoutMs / 2;
        if (leaderTerm != term || slept) {
            // In between another node may have been the leader, or this process was suspended and heard no heartbeats.
            heard.clear();
            term = leaderTerm;
        }
        judgedAtMs = nowMs;
        heard.keySet().retainAll(image.nodes().keySet());
        List<MetadataCommand> commands = new ArrayList<>();
        for (NodeInfo node : image.nodes().values()) {
            verdict(node, nowMs, commands);
        }
        return commands;
    }

    /**
     * Returns nodes that may be gone, judged by less than the whole timeout, for the caller to probe. To be called
     * after {@link #verdicts}.
     */
    public List<NodeInfo> suspects(MetadataImage image, long nowMs) {
        return image.nodes().values().stream()
                .filter(node -> isSuspect(image, node.id(), node.epoch(), nowMs))
                .toList();
    }

    /** Whether the node is unfenced, has that epoch, and sent no heartbeat for a quarter of the timeout, or none at all. */
    public boolean isSuspect(MetadataImage image, int nodeId, long epoch, long nowMs) {
        NodeInfo node = image.nodes().get(nodeId);
        Heard last = heard.get(nodeId);
        return node != null
                && !node.fenced()
                && node.epoch() == epoch
                && last != null
                && last.epoch() == epoch
                && (last.assumed() || nowMs - last.atMs() > timeoutMs / SUSPECT_DIVISOR);
    }

    private void verdict(NodeInfo node, long nowMs, List<MetadataCommand> commands) {
        Heard last = heard.get(node.id());
        if (last == null || last.epoch() != node.epoch()) {
            // A fenced node needs a heartbeat to come back; an unfenced one has its timeout from now on.
            if (!node.fenced()) {
                heard.put(node.id(), new Heard(node.epoch(), nowMs, false, true));
            }
            return;
        }
        boolean silent = nowMs - last.atMs() > timeoutMs;
        boolean isSpared = reachedByOthers.contains(node.id()) && nowMs - last.atMs() <= 2 * timeoutMs;
        if (silent && !isSpared && !node.fenced()) {
            commands.add(new MetadataCommand.FenceNode(node.id(), node.epoch()));
        } else if (!silent && node.fenced() && last.whileFenced()) {
            commands.add(new MetadataCommand.UnfenceNode(node.id(), node.epoch()));
        }
    }
}
