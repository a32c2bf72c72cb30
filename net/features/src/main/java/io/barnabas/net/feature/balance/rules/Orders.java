package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.Move.Reason;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.admin.message.balance.BalanceRequest;
import io.barnabas.net.feature.balance.rules.BalancePlan.Obstacle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Checks an operator's order, and turns it into metadata commands. An order is planned on the image that it would lead to,
 * and refused if that plan cannot carry it out; a refused order changes nothing.
 */
public final class Orders {

    /** Thrown for an order that cannot be carried out. The message says why, and what to do. */
    public static final class RefusedOrderException extends Exception {
        private static final long serialVersionUID = 1L;

        public RefusedOrderException(String message) {
            super(message);
        }
    }

    /**
     * An order that can be carried out.
     *
     * @param input the cluster once the commands are applied
     * @param plan the plan for that input
     */
    public record Accepted(List<MetadataCommand> commands, BalanceInput input, BalancePlan plan) {}

    private final BalanceInput input;
    private final MetadataImage image;
    private final Set<Integer> voters;

    public Orders(BalanceInput input, Set<Integer> voters) {
        this.input = input;
        this.image = input.image();
        this.voters = voters;
    }

    public Accepted check(BalanceRequest order) throws RefusedOrderException {

        return switch (order.action()) {
            case STATUS, PLAN ->
                throw new IllegalArgumentException(order.action() + " is not a valid balancer command");
            case APPLY -> rehearse(List.of(new MetadataCommand.RequestBalance(input.nowMs(), true)));
            case STOP -> rehearse(List.of(new MetadataCommand.RequestBalance(input.nowMs(), false)));
            case SET_REPLICATION_FACTOR -> setReplicationFactor(order);
            case DECOMMISSION -> decommission(order.nodes());
            case UNDO_DECOMMISSION ->
                rehearse(order.nodes().stream()
                        .filter(node -> NodeOverrides.isDecommissioned(image, node))
                        .<MetadataCommand>map(node -> new MetadataCommand.AlterConfigs(
                                new ConfigResource.Node(node),
                                Map.of(),
                                List.of(NodeOverrides.DECOMMISSIONED, NodeOverrides.DECOMMISSIONED_STORAGE)))
                        .toList());
        };
    }

    private Accepted rehearse(List<MetadataCommand> commands) throws RefusedOrderException {
        MetadataImage next = image;
        for (MetadataCommand command : commands) {
            next = switch (MetadataRules.apply(next, command, next.index() + 1)) {
                case Outcome.Changed changed -> changed.image();
                case Outcome.Refused refused -> throw new RefusedOrderException(refused.message());
            };
        }
        BalanceInput after = input.with(next, next.balance().isRequested());
        return new Accepted(commands, after, BalancePlanner.plan(after));
    }

    private static void requireNoBlock(BalancePlan plan, Reason goal) throws RefusedOrderException {
        Optional<Obstacle> block = plan.obstacles().stream()
                .filter(obstacle -> obstacle.goal() == goal && obstacle.kind() == Kind.BLOCKED)
                .findFirst();
        if (block.isPresent()) {
            throw new RefusedOrderException(block.get().text());
        }
    }

    private Accepted decommission(List<Integer> nodes) throws RefusedOrderException {
        if (nodes.isEmpty()) {
            throw new RefusedOrderException("no node was specified");
        }
        for (int node : nodes) {
            if (image.node(node).isEmpty()) {
                throw new RefusedOrderException("there is no node " + node + "; 'barnabas node list' shows the nodes");
            }
        }
        Accepted accepted = rehearse(nodes.stream()
                .distinct()
                .<MetadataCommand>map(node -> new MetadataCommand.AlterConfigs(
                        new ConfigResource.Node(node), Map.of(NodeOverrides.DECOMMISSIONED, "true"), List.of()))
                .toList());
        if (NodeOverrides.stayingNodes(accepted.input().image()).isEmpty()) {
            throw new RefusedOrderException("no node would be left in the cluster");
        }
        requireNoBlock(accepted.plan(), Reason.DECOMMISSION);
        Optional<String> obstacle = VoterRule.obstacle(accepted.input(), voters);
        if (obstacle.isPresent()) {
            throw new RefusedOrderException(obstacle.get());
        }
        return accepted;
    }

    private Accepted setReplicationFactor(BalanceRequest order) throws RefusedOrderException {
        int factor = order.replicationFactor();
        if (factor < 1 || order.topics().isEmpty()) {
            throw new RefusedOrderException(
                    factor < 1 ? "the replication factor must be at least 1" : "no topic was specified");
        }
        Map<UUID, Integer> factors = new HashMap<>();
        boolean grows = false;
        for (String name : order.topics()) {
            TopicInfo topic = image.topic(name)
                    .orElseThrow(() -> new RefusedOrderException(
                            "there is no topic '" + name + "'; 'barnabas topic list' shows the topics"));
            grows |= topic.partitions().stream()
                    .anyMatch(partition -> partition.wanted().size() < factor);
            factors.put(topic.id(), factor);
        }
        if (grows) {
            requireNodes(factor, order.sharesRacks());
        }
        List<MetadataCommand> command = List.of(new MetadataCommand.SetReplicationFactors(factors));
        // Factors that were asked for earlier may wait for nodes, which is no reason to refuse these.
        MetadataImage alone = image.withBalance(image.balance().withReplicationFactors(Map.of()));
        Accepted tried = new Orders(input.with(alone, false), voters).rehearse(command);
        requireNoBlock(tried.plan(), Reason.REPLICATION_FACTOR);
        return tried;
    }

    private void requireNodes(int factor, boolean sharesRacks) throws RefusedOrderException {
        List<NodeInfo> nodes = NodeOverrides.stayingNodes(image);
        if (factor > nodes.size()) {
            throw new RefusedOrderException(
                    "replication factor " + factor + " needs that many nodes, but the cluster has " + nodes.size()
                            + (nodes.size() < image.nodes().size() ? " that are not being decommissioned" : "")
                            + "; add nodes with 'barnabas start --join'");
        }
        long racks =
                nodes.stream().flatMap(node -> node.rack().stream()).distinct().count();
        boolean allHaveRacks = nodes.stream().allMatch(node -> node.rack().isPresent());
        if (allHaveRacks && racks > 1 && racks < factor && !sharesRacks) {
            throw new RefusedOrderException(
                    "replication factor " + factor + " needs that many racks, but the nodes span only " + racks
                            + ": the loss of one rack could take the partitions offline. Add a node in another rack, or"
                            + " accept the risk with --share-racks");
        }
    }
}
