package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.image.BalanceState;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Decides when the balancer's work is done: a run ends, or a decommissioned node leaves the cluster. */
public final class Conclusions {

    private Conclusions() {}

    public static List<MetadataCommand> of(BalanceInput input, BalancePlan plan, Set<Integer> voters) {
        MetadataImage image = input.image();
        BalanceState state = image.balance();
        List<MetadataCommand> commands = new ArrayList<>();
        boolean hasWork = !plan.steps().isEmpty()
                || state.isRequested() && plan.isPostponed()
                || state.moves().values().stream()
                        .anyMatch(move -> plan.advances(move) && move.reason() != Move.Reason.MANUAL);
        if (!hasWork) {
            state.run().ifPresent(run -> commands.add(new MetadataCommand.EndBalanceRun(run.requests())));
        }
        for (NodeInfo node : image.nodes().values()) {
            // A node that still runs would register again at once.
            if (NodeOverrides.isDecommissioned(image, node.id())
                    && node.fenced()
                    && !voters.isEmpty()
                    && !voters.contains(node.id())
                    && image.partitionIds(partition -> partition.replicas().contains(node.id()))
                            .isEmpty()) {
                commands.add(new MetadataCommand.UnregisterNode(node.id()));
            }
        }
        return commands;
    }
}
