package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.admin.message.balance.BalanceReport.NodeState;
import io.barnabas.net.admin.message.balance.BalanceSettings;
import io.barnabas.net.admin.message.balance.NodeLoad;
import java.util.Map;

/**
 * All that the balancer knows of the cluster at one moment.
 *
 * @param isRequested whether an operator asks for all goals now, whatever the mode
 * @param nowMs the wall clock, as in the times of moves
 * @param loads the reports of the nodes that have answered
 * @param awayMs for how long each fenced node has been away
 * @param stableMs the time since a node last joined, restarted, left or was drained
 */
public record BalanceInput(
        MetadataImage image,
        BalanceSettings settings,
        boolean isRequested,
        long nowMs,
        Map<Integer, NodeLoad> loads,
        Map<Integer, Long> awayMs,
        long stableMs) {

    public NodeState stateOf(int node) {
        if (NodeOverrides.isDecommissioned(image, node)) {
            return NodeState.DECOMMISSIONED;
        }
        if (!image.isLive(node)) {
            return awayMs.getOrDefault(node, 0L) >= settings.healAfterMs() ? NodeState.LOST : NodeState.AWAY;
        }
        if (NodeOverrides.isDrained(image, node)) {
            return NodeState.DRAINED;
        }
        NodeLoad load = loads.get(node);
        return load == null || load.volumes().isEmpty() ? NodeState.SILENT : NodeState.OPEN;
    }

    /** Whether the goals of a mode are pursued. */
    public boolean pursues(BalanceSettings.Mode mode) {
        return isRequested || settings.mode().includes(mode);
    }

    /** Whether the run that is under way has begun to move for this reason, and so goes on to the narrower band. */
    boolean hasBegun(Move.Reason reason) {
        return image.balance()
                .run()
                .filter(run -> run.reasons().contains(reason))
                .isPresent();
    }

    public BalanceInput with(MetadataImage other, boolean requested) {
        return new BalanceInput(other, settings, requested, nowMs, loads, awayMs, stableMs);
    }
}
