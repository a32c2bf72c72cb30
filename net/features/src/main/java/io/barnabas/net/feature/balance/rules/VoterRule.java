package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.NodeOverrides;
import io.barnabas.net.admin.message.balance.BalanceReport.NodeState;
import io.barnabas.net.admin.message.balance.BalanceSettings.Mode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides the next change of the metadata quorum's voters. A successor gets its vote before the voter that it replaces loses
 * its own, and the number of voters grows only towards an odd one, since two survive no more failures than one.
 */
public final class VoterRule {

    static final int USUAL_VOTERS = 3;

    /** The time without changes of nodes before voters change. A voter that has lost its files takes its vote back in it. */
    static final long SETTLE_MS = 3_000;

    /** The time for which a live voter that is decommissioned waits for a successor that is still catching up. */
    static final long SUCCESSOR_WAIT_MS = 60_000;

    /**
     * A change: first the one node gets a vote, then the other loses its own.
     *
     * @param why for the log
     */
    public record Change(Optional<Integer> add, Optional<Integer> remove, String why) {}

    private final BalanceInput input;
    private final MetadataImage image;
    private final Set<Integer> voters;
    private final boolean heals;
    private final List<Integer> staying;
    private final List<Integer> candidates;

    private VoterRule(BalanceInput input, Set<Integer> voters) {
        this.input = input;
        this.image = input.image();
        this.voters = voters;
        this.heals = input.settings().mode().includes(Mode.HEAL);
        this.staying = voters.stream().filter(node -> !leaves(node)).sorted().toList();
        this.candidates = image.nodes().values().stream()
                .filter(node -> !voters.contains(node.id()) && mayVote(node))
                .map(NodeInfo::id)
                .sorted(Comparator.comparingLong(this::votersInRackOf))
                .toList();
    }

    /** @param input needs no loads */
    public static Optional<Change> next(BalanceInput input, Set<Integer> voters) {
        // A configured voter that has not registered yet belongs to a cluster that is still starting.
        return voters.isEmpty() || !input.image().nodes().keySet().containsAll(voters)
                ? Optional.empty()
                : new VoterRule(input, voters).next();
    }

    /** Returns why the decommissioned nodes could not give up their votes; empty when they can. */
    static Optional<String> obstacle(BalanceInput input, Set<Integer> voters) {
        VoterRule rule = new VoterRule(input, voters);
        List<Integer> remaining = voters.stream()
                .filter(node -> !NodeOverrides.isDecommissioned(input.image(), node))
                .toList();
        long live = remaining.stream().filter(input.image()::isLive).count();
        return remaining.size() == voters.size() || 2 * live > remaining.size() || !rule.candidates.isEmpty()
                ? Optional.empty()
                : Optional.of("the metadata quorum would have no majority of live voters, and no other node"
                        + " can become a voter. Start the nodes that are down, or add a node with"
                        + " 'barnabas start --join'");
    }

    private boolean leaves(int node) {
        NodeState state = input.stateOf(node);
        return state == NodeState.DECOMMISSIONED || heals && state == NodeState.LOST;
    }

    private boolean mayVote(NodeInfo node) {
        return node.caughtUp() && isEligible(node.id());
    }

    private boolean isEligible(int node) {
        return image.isLive(node) && !NodeOverrides.isDrained(image, node) && NodeOverrides.mayVote(image, node);
    }

    /** Whether a node that has just joined or restarted may get a vote when it has caught up. */
    private boolean expectsSuccessor() {
        return input.stableMs() < SUCCESSOR_WAIT_MS
                && image.nodes().keySet().stream().anyMatch(node -> !voters.contains(node) && isEligible(node));
    }

    /** Counts the other staying voters in the rack of a node. */
    private long votersInRackOf(int node) {
        Optional<String> rack = image.node(node).flatMap(NodeInfo::rack);
        return staying.stream()
                .filter(voter -> voter != node
                        && rack.isPresent()
                        && image.node(voter).flatMap(NodeInfo::rack).equals(rack))
                .count();
    }

    private Optional<Change> next() {
        Optional<Integer> successor = candidates.stream().findFirst();
        // The dead ones go first, since they count against the majority.
        List<Integer> leaving = voters.stream()
                .filter(this::leaves)
                .sorted(Comparator.comparing(image::isLive).thenComparing(Comparator.naturalOrder()))
                .toList();
        if (!leaving.isEmpty()) {
            return leaving.stream()
                    .flatMap(node -> replace(node, successor).stream())
                    .findFirst();
        }
        boolean isSettled = input.stableMs() >= SETTLE_MS
                && image.nodes().keySet().stream().noneMatch(node -> input.stateOf(node) == NodeState.AWAY);
        if (!heals || !isSettled) {
            return Optional.empty();
        }
        int wanted = input.settings().voters().orElse(USUAL_VOTERS);
        int possible = Math.min(wanted, voters.size() + candidates.size());
        if (voters.size() < possible - (1 - possible % 2)) {
            return Optional.of(new Change(successor, Optional.empty(), "the quorum should have " + wanted + " voters"));
        }
        int crowded = staying.stream()
                .max(Comparator.comparingLong(this::votersInRackOf).thenComparing(Comparator.naturalOrder()))
                .orElseThrow();
        if (input.settings().voters().isPresent() && voters.size() > wanted) {
            return Optional.of(new Change(Optional.empty(), Optional.of(crowded), "balance.voters is " + wanted));
        }
        return successor
                .filter(node -> votersInRackOf(node) < votersInRackOf(crowded))
                .map(node -> new Change(successor, Optional.of(crowded), "voters should be in different racks"));
    }

    private Optional<Change> replace(int leaving, Optional<Integer> successor) {
        boolean isDecommissioned = input.stateOf(leaving) == NodeState.DECOMMISSIONED;
        String why = "node " + leaving + (isDecommissioned ? " is decommissioned" : " is lost");
        // An even number of voters is left by a replacement that was interrupted, and has one to spare.
        boolean isSpare = voters.size() % 2 == 0
                && !staying.isEmpty()
                && voters.size() > input.settings().voters().orElse(USUAL_VOTERS);
        if (successor.isPresent() && !isSpare) {
            return Optional.of(new Change(successor, Optional.of(leaving), why));
        }
        if (!isSpare && image.isLive(leaving) && expectsSuccessor()) {
            return Optional.empty();
        }
        // A lost voter without a successor keeps its vote, which helps again if it returns.
        return (isDecommissioned || isSpare) && !staying.isEmpty()
                ? Optional.of(new Change(Optional.empty(), Optional.of(leaving), why))
                : Optional.empty();
    }
}
