package io.barnabas.net.broker.api.cluster;

import io.barnabas.metadata.MetadataQuorum;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.common.config.BalanceKeys;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Changes voters at an operator's request, in a way that neither undoes nor is undone by the balancer. */
final class ManualVotes {

    private final Broker broker;
    private final MetadataQuorum quorum;

    ManualVotes(Broker broker) {
        this.broker = broker;
        this.quorum = broker.quorum();
    }

    /**
     * Where the balancer gives votes, it may have been quicker than a script that adds voters, which must not fail for that. So
     * only a vote that an operator has given before is refused as a duplicate.
     */
    CompletableFuture<CommandResult> add(int node) {
        MetadataImage image = quorum.image();

        boolean mayBeAutomatic = BalanceKeys.heals(broker.nodeSettings().inForce())
                && !NodeOverrides.of(image, node).containsKey(NodeOverrides.MAY_VOTE);
        return quorum.addVoter(node).thenCompose(result -> {
            boolean isRefused = result instanceof CommandResult.Refused refused
                    && !(mayBeAutomatic && refused.reason() == Refusal.DUPLICATE_VOTER);
            return isRefused
                    ? CompletableFuture.completedFuture(result)
                    : quorum.propose(new MetadataCommand.AlterConfigs(
                            new ConfigResource.Node(node), Map.of(NodeOverrides.MAY_VOTE, "true"), List.of()));
        });
    }

    /** Marks the node first, so that the balancer does not give its vote back. */
    CompletableFuture<CommandResult> remove(int node) {
        MetadataImage image = quorum.image();
        boolean votes = quorum.status().voters().stream().anyMatch(voter -> voter.nodeId() == node);
        if (image.node(node).isEmpty() || !votes || isBarred(node)) {
            return quorum.removeVoter(node);
        }
        return quorum.propose(new MetadataCommand.AlterConfigs(
                        new ConfigResource.Node(node), Map.of(NodeOverrides.MAY_VOTE, "false"), List.of()))
                .thenCompose(_ -> quorum.removeVoter(node))
                .thenCompose(result -> result instanceof CommandResult.Refused
                        ? allow(node).thenApply(_ -> result)
                        : CompletableFuture.completedFuture(result));
    }

    private boolean isBarred(int node) {
        return !NodeOverrides.mayVote(quorum.image(), node);
    }

    private CompletableFuture<CommandResult> allow(int node) {
        return quorum.propose(new MetadataCommand.AlterConfigs(
                new ConfigResource.Node(node), Map.of(), List.of(NodeOverrides.MAY_VOTE)));
    }
}
