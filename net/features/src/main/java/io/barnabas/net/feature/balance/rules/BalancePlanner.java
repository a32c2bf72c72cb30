package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move;
import io.barnabas.metadata.rules.image.Move.Reason;
import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.message.balance.BalanceReport;
import io.barnabas.net.admin.message.balance.BalanceReport.NodeState;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.admin.message.balance.BalanceSettings.Mode;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.balance.rules.BalancePlan.Step;
import io.barnabas.net.feature.balance.rules.Placed.Freedom;
import io.barnabas.net.feature.balance.rules.Transfer.Goal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Makes the plan for an input of the cluster. The goals change a {@link ClusterModel} one after the other, the most urgent first;
 * the steps are the differences between the cluster and that layout, so a replica that two goals move is copied once.
 */
public final class BalancePlanner {

    private final BalanceInput input;
    private final ClusterModel layout;
    private final Obstacles obstacles = new Obstacles();

    private BalancePlanner(BalanceInput input) {
        this.input = input;
        this.layout = new ClusterModel(input);
    }

    public static BalancePlan plan(BalanceInput input) {
        return new BalancePlanner(input).plan();
    }

    private BalancePlan plan() {
        Map<Integer, BalanceReport.Load> before = layout.loads();
        Repairs repairs = new Repairs(layout, obstacles);
        repairs.plan();
        explainAbsentNodes();
        if (input.pursues(Mode.HEAL)) {
            new Safeguards(layout, obstacles).relieveFullDisks();
        }
        Optional<String> wait = input.pursues(Mode.LEADERS) ? reasonToWait() : Optional.empty();
        if (wait.isPresent()) {
            obstacles.add(Reason.REPLICAS, Kind.WAITING, wait.get());
        } else if (input.pursues(Mode.LEADERS) && layout.open.size() > 1) {
            spread();
        }
        List<Step> steps = steps();
        if (input.pursues(Mode.HEAL)) {
            steps.addAll(new DiskMoves(layout, obstacles).plan());
        }
        // Changes of leaders come first, since they copy nothing.
        steps.sort(Comparator.comparing((Step step) -> !changesOnlyTheLeader(step.move()))
                .thenComparing(step -> step.move().reason()));
        return new BalancePlan(steps, obstacles.all(), repairs.stalled(), wait.isPresent(), before, layout.loads());
    }

    static boolean changesOnlyTheLeader(Move move) {
        return move.disk().isEmpty()
                && move.from().size() == move.to().size()
                && move.from().containsAll(move.to());
    }

    private void explainAbsentNodes() {
        // The preview of 'balance --apply' is planned as if it were requested, but promises nothing.
        boolean heals =
                input.settings().mode().includes(Mode.HEAL) || layout.state().isRequested();
        for (NodeModel host : layout.hosts()) {
            boolean hasReplicas = host.load(Measure.REPLICAS) > 0;
            if (host.state == NodeState.AWAY && hasReplicas && heals) {
                obstacles.add(Reason.HEAL, Kind.WAITING, outlook(host));
            } else if (host.state == NodeState.DECOMMISSIONED && input.image().isLive(host.id)) {
                obstacles.add(
                        Reason.DECOMMISSION,
                        Kind.NOTE,
                        "Node " + host.id + " is being decommissioned. Stop it when 'barnabas node decommission "
                                + host.id + "' tells you to, or keep it with --undo");
            } else if (host.state == NodeState.LOST && !hasReplicas) {
                obstacles.add(
                        Reason.HEAL,
                        Kind.NOTE,
                        "Node " + host.id
                                + " is lost, and its replicas are no longer needed. If it will not return, remove"
                                + " it with 'barnabas node decommission " + host.id + "'");
            }
        }
    }

    /** Says what becomes of the replicas of a fenced node. It may be running behind a fault of the network. */
    private String outlook(NodeModel away) {
        List<Placed> affected = layout.partitions.stream()
                .filter(partition -> partition.isOn(away))
                .toList();
        List<Placed> withTarget = affected.stream()
                .filter(partition -> !layout.open.stream().allMatch(partition::isOn))
                .toList();
        long rebuilt = withTarget.stream()
                .filter(partition -> partition.freedom != Freedom.OFFLINE)
                .count();
        if (rebuilt > 0) {
            long leftMs = input.settings().healAfterMs() - input.awayMs().getOrDefault(away.id, 0L);
            String which = rebuilt == affected.size()
                    ? "its replicas are"
                    : rebuilt + " of its " + affected.size() + " replicas " + (rebuilt == 1 ? "is" : "are");
            return "Unless node " + away.id + " returns, " + which + " rebuilt on other nodes in " + inWords(leftMs)
                    + " (balance.heal.after.ms)";
        }
        return withTarget.size() == affected.size()
                ? "The replicas of node " + away.id + " cannot be rebuilt while their partitions have no leader"
                : "No other node can take the replicas of node " + away.id
                        + ". If it will not return, add a node with 'barnabas start --join'";
    }

    /** Returns why the nodes are not evened out now. A restart or a rolling upgrade must move nothing. */
    private Optional<String> reasonToWait() {
        for (NodeModel host : layout.hosts()) {
            boolean isBehind = host.isOpen()
                    && input.image().node(host.id).filter(NodeInfo::caughtUp).isEmpty();
            if (host.state == NodeState.AWAY || host.state == NodeState.SILENT || isBehind) {
                return Optional.of("Balancing is waiting for node " + host.id + ", which "
                        + (isBehind
                                ? "is catching up"
                                : host.state == NodeState.AWAY ? "is fenced" : "does not report its disks"));
            }
        }
        long leftMs = input.settings().intervalMs() - input.stableMs();
        return leftMs > 0 && !input.isRequested() && layout.open.size() > 1
                ? Optional.of("Balancing starts in " + inWords(leftMs) + ", if no other node joins or restarts")
                : Optional.empty();
    }

    private void spread() {
        boolean movesReplicas = input.pursues(Mode.ALL);
        boolean movesLeaders = input.isRequested() || input.settings().movesLeaders();
        // A node that restarts forgets the traffic that it has measured.
        long trafficLeftMs = input.settings().trafficWindowMs() - input.stableMs();
        List<Goal> goals = new ArrayList<>();
        if (movesReplicas) {
            new Safeguards(layout, obstacles).spreadOverRacks();
            goals.addAll(List.of(Spreading.REPLICAS, Spreading.BYTES));
        }
        if (movesLeaders) {
            goals.add(Spreading.LEADERS);
        }
        if (movesLeaders && trafficLeftMs <= 0) {
            goals.add(Spreading.TRAFFIC_BY_LEADERS);
        }
        if (movesReplicas && trafficLeftMs <= 0) {
            goals.add(Spreading.TRAFFIC_BY_REPLICAS);
        }
        Spreading spreading = new Spreading(layout, obstacles);
        spreading.plan(goals);
        if (!movesLeaders && spreading.isUneven(Measure.LEADERS)) {
            obstacles.add(
                    Reason.LEADERS,
                    Kind.NOTE,
                    "Leadership remains unbalanced, because auto.leader.rebalance.enable is false");
        }
        if (trafficLeftMs > 0 && spreading.isUneven(Measure.TRAFFIC)) {
            obstacles.add(
                    Reason.TRAFFIC,
                    Kind.NOTE,
                    "Traffic is unbalanced. The balancer measures it for another " + inWords(trafficLeftMs)
                            + " before it moves partitions (balance.traffic.window.ms)");
        }
        if (input.isRequested()) {
            returnLeaders();
        }
    }

    /** Hands partitions to their preferred leaders now, which their nodes would do at their next check. */
    private void returnLeaders() {
        for (Placed partition : layout.partitions) {
            NodeModel preferred = partition.hosts[0];
            if (partition.reason == null
                    && partition.allows(Freedom.FITTED)
                    && preferred.isOpen()
                    && partition.info.leader() != preferred.id
                    && !hasMovedInThisRun(partition)) {
                layout.lead(partition, preferred, Reason.LEADERS);
            }
        }
    }

    private boolean hasMovedInThisRun(Placed partition) {
        Move last = layout.state().moves().get(partition.id);
        return last != null
                && layout.state()
                        .run()
                        .filter(run -> last.startedMs() >= run.startedMs())
                        .isPresent();
    }

    private List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        Placed previous = null;
        for (Placed partition : layout.changed()) {
            Step step = step(partition, previous);
            if (step != null) {
                steps.add(step);
                previous = partition;
            }
        }
        return steps;
    }

    /** Returns null for a partition that one goal has moved and another has moved back. */
    private @Nullable Step step(Placed partition, @Nullable Placed previous) {
        List<Integer> from = partition.info.replicas();
        List<Integer> to = Arrays.stream(partition.hosts).map(host -> host.id).toList();
        boolean returnsLeader =
                input.isRequested() && partition.reason == Reason.LEADERS && partition.info.leader() != to.getFirst();
        if (partition.reason == null || to.equals(from) && !returnsLeader) {
            return null;
        }
        long added = to.stream().filter(node -> !from.contains(node)).count();
        Move move = new Move(
                partition.id,
                partition.topic.name(),
                from,
                to,
                partition.reason,
                added * partition.bytes,
                Optional.empty(),
                Move.State.UNDER_WAY,
                input.nowMs(),
                0);
        return new Step(
                move,
                partition.info.members().generation(),
                partition.info.leader(),
                previous != null && partition.counterOf == previous);
    }

    private static String inWords(long millis) {
        return Words.duration(Duration.ofSeconds(Math.ceilDiv(millis, 1_000)));
    }
}
