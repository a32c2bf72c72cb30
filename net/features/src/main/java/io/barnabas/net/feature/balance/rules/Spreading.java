package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move.Reason;
import io.barnabas.net.admin.message.balance.BalanceReport.Obstacle.Kind;
import io.barnabas.net.common.text.Words;
import io.barnabas.net.feature.balance.rules.Transfer.Goal;
import io.barnabas.net.feature.balance.rules.Transfer.Hindrance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Evens out the open nodes. For each goal it takes the node that is furthest from the mean, and looks for a {@link Transfer}
 * with the node that is furthest on the other side, until all are within the band or no transfer helps.
 */
final class Spreading {

    static final Goal REPLICAS = new Goal(Measure.REPLICAS, false, Reason.REPLICAS);
    static final Goal BYTES = new Goal(Measure.BYTES, false, Reason.DISK_USE);
    static final Goal LEADERS = new Goal(Measure.LEADERS, true, Reason.LEADERS);
    static final Goal TRAFFIC_BY_LEADERS = new Goal(Measure.TRAFFIC, true, Reason.LEADERS);
    static final Goal TRAFFIC_BY_REPLICAS = new Goal(Measure.TRAFFIC, false, Reason.TRAFFIC);

    /** A move for one goal may make room for one for another goal; this bounds the time that is spent on that. */
    private static final int MOST_PASSES = 6;

    /** The number of nodes that a node is paired with in vain before it is left as it is, for sizes and traffic. */
    private static final int MOST_PARTNERS = 6;

    /** A node exactly at the edge of a band is inside it; no move could improve it. */
    private static final double ROUNDING = 1.0001;

    private final ClusterModel layout;
    private final Obstacles obstacles;
    private final Scale[] scales;
    /** The reasons for which moves were made, in this plan or earlier in the run. */
    private final Set<Reason> begun = EnumSet.noneOf(Reason.class);

    private final Map<Measure, List<Stuck>> stuck = new EnumMap<>(Measure.class);

    /** A node outside the band, and why the search with its first partner has failed. */
    private record Stuck(NodeModel host, NodeModel partner, Goal goal, Hindrance hindrance) {}

    Spreading(ClusterModel layout, Obstacles obstacles) {
        this.layout = layout;
        this.obstacles = obstacles;
        this.scales = Arrays.stream(Measure.values())
                .map(measure -> new Scale(measure, layout.open))
                .toArray(Scale[]::new);
        Arrays.stream(Reason.values()).filter(layout.input::hasBegun).forEach(begun::add);
    }

    /** Whether a node is outside the wide band of a measure. */
    boolean isUneven(Measure measure) {
        Scale scale = scales[measure.ordinal()];
        return furthest(scale, scale.wide, new BitSet()) != null;
    }

    void plan(List<Goal> goals) {
        boolean hasMoved = true;
        for (int pass = 0; hasMoved && pass < MOST_PASSES; pass++) {
            hasMoved = false;
            for (Goal goal : goals) {
                boolean hasGoalMoved = new Pass(goal).run();
                hasMoved |= hasGoalMoved;
                // Leaders copy nothing, so they do all that they can before replicas move for the same measure.
                for (int again = 0; goal.movesLeaders() && hasGoalMoved && again < MOST_PASSES; again++) {
                    hasGoalMoved = new Pass(goal).run();
                }
            }
        }
        stuck.values().forEach(this::explain);
    }

    private @Nullable NodeModel furthest(Scale scale, double band, BitSet except) {
        NodeModel furthest = null;
        double most = band * ROUNDING;
        for (NodeModel host : layout.open) {
            double distance = Math.abs(scale.level(host) - scale.mean);
            if (distance > most && !except.get(host.index)) {
                furthest = host;
                most = distance;
            }
        }
        return furthest;
    }

    /** One pass for one goal. Two nodes between which no transfer was found are not tried again in it. */
    private final class Pass {
        private final Goal goal;
        private final Scale scale;
        private final BitSet[] tried = new BitSet[layout.hosts().size()];
        private final int[] failures = new int[tried.length];
        private final @Nullable Stuck[] firstFailures = new Stuck[tried.length];

        Pass(Goal goal) {
            this.goal = goal;
            this.scale = scales[goal.measure().ordinal()];
            Arrays.setAll(tried, _ -> new BitSet());
        }

        boolean run() {
            boolean hasMoved = false;
            List<Stuck> left = new ArrayList<>();
            BitSet givenUp = new BitSet();
            for (NodeModel host = furthest(scale, band(), givenUp);
                    host != null;
                    host = furthest(scale, band(), givenUp)) {
                if (relieve(host)) {
                    hasMoved = true;
                    begun.add(goal.reason());
                } else {
                    givenUp.set(host.index);
                    Stuck failure = firstFailures[host.index];
                    if (failure != null) {
                        left.add(failure);
                    }
                }
            }
            stuck.put(goal.measure(), left);
            return hasMoved;
        }

        private double band() {
            return begun.contains(goal.reason()) ? scale.narrow : scale.wide;
        }

        private boolean relieve(NodeModel host) {
            boolean gives = scale.level(host) > scale.mean;
            for (NodeModel partner = partner(host, gives); partner != null; partner = partner(host, gives)) {
                Transfer transfer = new Transfer(layout, scales, goal, gives ? host : partner, gives ? partner : host);
                if (transfer.make()) {
                    return true;
                }
                failed(host, partner, transfer.hindrance());
            }
            return false;
        }

        private void failed(NodeModel host, NodeModel partner, Hindrance hindrance) {
            if (firstFailures[host.index] == null) {
                firstFailures[host.index] = new Stuck(host, partner, goal, hindrance);
            }
            failures[host.index] += hindrance == Hindrance.NONE_SHARED ? 0 : 1;
            tried[host.index].set(partner.index);
            if (hindrance == Hindrance.RACKS) {
                // The other nodes of that rack are as good as certain to fail too, and each would cost a whole search.
                layout.open.stream()
                        .filter(other -> other.rack == partner.rack)
                        .forEach(other -> tried[host.index].set(other.index));
            }
        }

        private @Nullable NodeModel partner(NodeModel host, boolean gives) {
            if (!goal.measure().isCount() && failures[host.index] >= MOST_PARTNERS) {
                return null;
            }
            NodeModel best = null;
            double widest = Math.max(band(), 1);
            double own = scale.level(host);
            for (NodeModel other : layout.open) {
                double gap = gives ? own - scale.level(other) : scale.level(other) - own;
                if (gap > widest && !tried[host.index].get(other.index)) {
                    best = other;
                    widest = gap;
                }
            }
            return best;
        }
    }

    private void explain(List<Stuck> nodes) {
        List<Stuck> outside = nodes.stream()
                .filter(one -> {
                    Scale scale = scales[one.goal().measure().ordinal()];
                    return Math.abs(scale.level(one.host()) - scale.mean) > scale.wide;
                })
                .toList();
        // The nodes come in the order of their distance from the mean, and the first mostly explains the others.
        outside.stream()
                .max(Comparator.comparing(Spreading::lacksRoom))
                .ifPresent(one -> obstacles.add(
                        one.goal().reason(),
                        lacksRoom(one)
                                ? Kind.BLOCKED
                                : one.hindrance() == Hindrance.UNSETTLED ? Kind.WAITING : Kind.NOTE,
                        describe(one)
                                + (outside.size() > 1 ? ". " + outside.size() + " nodes have this imbalance" : "")));
    }

    /** Whether a node that could take its share of replicas has room for none. */
    private static boolean lacksRoom(Stuck one) {
        return one.hindrance() == Hindrance.NO_ROOM && one.host().load(Measure.REPLICAS) == 0;
    }

    private String describe(Stuck one) {
        Scale scale = scales[one.goal().measure().ordinal()];
        NodeModel host = one.host();
        boolean gives = scale.level(host) > scale.mean;
        NodeModel from = gives ? host : one.partner();
        NodeModel to = gives ? one.partner() : host;
        String cause = switch (one.hindrance()) {
            case NONE_SHARED ->
                one.goal().movesLeaders()
                        ? "no partition that node " + from.id + " leads has a replica on node " + to.id
                        : "node " + to.id + " has a replica of every partition of node " + from.id;
            case RACKS -> "a move from node " + from.id + " to node " + to.id + " would put two replicas into one rack";
            case NO_GAIN ->
                "no move from node " + from.id + " to node " + to.id
                        + " improves the balance. More and smaller partitions would help";
            case RESTING -> "partitions of node " + from.id + " were moved recently (balance.traffic.window.ms)";
            case NO_ROOM ->
                "node " + to.id + " does not have enough disk space: its disks would be more than "
                        + (layout.input.settings().diskMaxPercent() - NodeModel.MARGIN_PERCENT)
                        + " % full (balance.disk.max.percent)";
            case PINNED -> "partitions of node " + from.id + " were placed manually (balance.manual.hold.ms)";
            case UNSETTLED -> "partitions of node " + from.id + " are moving, or have replicas out of sync";
        };
        return "Node " + host.id + " keeps " + inWords(scale.measure, host.load(scale.measure))
                + ", although its balanced share is " + inWords(scale.measure, scale.mean * scale.weight(host)) + ": "
                + cause;
    }

    private static String inWords(Measure measure, double load) {
        long rounded = Math.round(load);
        return switch (measure) {
            case REPLICAS -> Words.count(rounded, "replica");
            case LEADERS -> Words.count(rounded, "leader");
            case BYTES -> Words.size(rounded);
            case TRAFFIC -> Words.size(rounded) + "/s of traffic";
        };
    }
}
