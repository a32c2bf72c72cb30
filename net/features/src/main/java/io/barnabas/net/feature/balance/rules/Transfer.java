package io.barnabas.net.feature.balance.rules;

import io.barnabas.metadata.rules.image.Move.Reason;
import io.barnabas.net.feature.balance.rules.Placed.Freedom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Searches for one move, or an exchange of two, that takes load of one measure from one node to another. */
final class Transfer {

    /**
     * One goal of evenness.
     *
     * @param movesLeaders whether it moves preferred leadership among the replicas, and not the replicas themselves
     */
    record Goal(Measure measure, boolean movesLeaders, Reason reason) {}

    /** The reason why a partition cannot go. Of several, the one that an operator can do most about is the last. */
    enum Hindrance {
        NONE_SHARED,
        RACKS,
        NO_GAIN,
        RESTING,
        NO_ROOM,
        PINNED,
        UNSETTLED
    }

    /** A search compares all partitions of a node that has at most so many, as each move matters there. */
    private static final int FEW = 200;

    /** The number that it looks at on other nodes, if one of them helps. Later moves make up for a poor choice. */
    private static final int SAMPLE = 8;

    /** The number of partitions on each side that are tried for an exchange. */
    private static final int EXCHANGED = 16;

    /** A move must not leave the two nodes nearly as far apart the other way round. */
    private static final double MOST_OF_GAP = 0.8;

    private static final double TOLERANCE = 1e-9;

    private final ClusterModel layout;
    private final Scale[] scales;
    private final Goal goal;
    private final Scale scale;
    private final NodeModel from;
    private final NodeModel to;
    private final double leastAmount;
    private final double mostAmount;
    private final double limitOfTo;
    private final double limitOfFrom;
    /** The bytes and the traffic that a move for a count should take along. */
    private final double wantedBytes;

    private final double wantedTraffic;
    private Hindrance hindrance = Hindrance.NONE_SHARED;

    /** @param scales by measure */
    Transfer(ClusterModel layout, Scale[] scales, Goal goal, NodeModel from, NodeModel to) {
        this.layout = layout;
        this.scales = scales;
        this.goal = goal;
        this.scale = scales[goal.measure().ordinal()];
        this.from = from;
        this.to = to;
        double gap = scale.level(from) - scale.level(to);
        this.mostAmount = MOST_OF_GAP * gap * 2 / (1 / scale.weight(from) + 1 / scale.weight(to));
        this.leastAmount = goal.measure().isCount() ? 1 : Math.min(scale.perReplica / 2, scale.narrow / 10);
        this.limitOfTo = layout.limitOfReceivers(from);
        this.limitOfFrom = layout.limitOfReceivers(to);
        this.wantedBytes = wanted(scales[Measure.BYTES.ordinal()]);
        this.wantedTraffic = wanted(scales[Measure.TRAFFIC.ordinal()]);
    }

    /** Why the search has failed. */
    Hindrance hindrance() {
        return hindrance;
    }

    /** Makes the best move that it finds; returns whether there was one. */
    boolean make() {
        if (mostAmount < leastAmount) {
            hindrance = Hindrance.NO_GAIN;
            return false;
        }
        // An exchange among a few partitions is found much sooner than that no single move helps.
        return make(FEW) || ringOf(from).size() > FEW && make(Integer.MAX_VALUE);
    }

    private boolean make(int mostSeen) {
        PriorityQueue<Placed> heaviest =
                new PriorityQueue<>(Comparator.comparingDouble(partition -> amount(goal.measure(), partition, from)));
        Placed best = bestSingle(mostSeen, heaviest);
        if (best != null) {
            shift(best, from, to);
            return true;
        }
        return exchange(heaviest);
    }

    /** @param heaviest gets the heaviest of the partitions that may go, but do not help by themselves */
    private @Nullable Placed bestSingle(int mostSeen, PriorityQueue<Placed> heaviest) {
        Placed best = null;
        double bestScore = Double.MAX_VALUE;
        int size = ringOf(from).size();
        for (int seen = 0; seen < Math.min(size, mostSeen) && (best == null || seen < SAMPLE || size <= FEW); seen++) {
            Placed partition = ringOf(from).next();
            if (partition == null || !mayGo(partition, from, to)) {
                continue;
            }
            if (helps(partition, null)) {
                double score = goal.measure().isCount() ? mismatch(partition) : -gainPerByte(partition, null);
                if (score < bestScore) {
                    best = partition;
                    bestScore = score;
                }
            } else {
                note(Hindrance.NO_GAIN);
                keepIfHeavy(partition, heaviest);
            }
        }
        return best;
    }

    private void keepIfHeavy(Placed partition, PriorityQueue<Placed> heaviest) {
        double amount = amount(goal.measure(), partition, from);
        // The heaviest of all may be too heavy for any exchange, and must not crowd out the others.
        if (!goal.measure().isCount()
                && amount >= leastAmount
                && (amount <= 2 * mostAmount || heaviest.size() < EXCHANGED / 2)) {
            heaviest.add(partition);
            if (heaviest.size() > EXCHANGED) {
                heaviest.poll();
            }
        }
    }

    private Ring ringOf(NodeModel host) {
        return goal.movesLeaders() ? host.led : host.held;
    }

    private boolean exchange(PriorityQueue<Placed> heaviest) {
        List<Placed> counters = new ArrayList<>();
        Hindrance ofFirst = hindrance;
        int size = heaviest.isEmpty() ? 0 : ringOf(to).size();
        for (int seen = 0; seen < size && counters.size() < 2 * EXCHANGED; seen++) {
            Placed partition = ringOf(to).next();
            if (partition != null && mayGo(partition, to, from)) {
                counters.add(partition);
            }
        }
        hindrance = ofFirst;
        Placed best = null;
        Placed bestCounter = null;
        double bestGain = 0;
        for (Placed partition : heaviest) {
            for (Placed counter : counters) {
                if (helps(partition, counter) && gainPerByte(partition, counter) > bestGain) {
                    best = partition;
                    bestCounter = counter;
                    bestGain = gainPerByte(partition, counter);
                }
            }
        }
        if (best == null || bestCounter == null) {
            return false;
        }
        bestCounter.counterOf = best.reason == null && bestCounter.reason == null ? best : null;
        shift(best, from, to);
        shift(bestCounter, to, from);
        return true;
    }

    private void shift(Placed partition, NodeModel source, NodeModel target) {
        if (goal.movesLeaders()) {
            layout.lead(partition, target, goal.reason());
        } else {
            layout.move(partition, source, target, goal.reason());
        }
    }

    /** Checks the rules that no gain outweighs. */
    private boolean mayGo(Placed partition, NodeModel source, NodeModel target) {
        if (goal.movesLeaders() ? partition.hosts[0] != source || !partition.isOn(target) : partition.isOn(target)) {
            return false;
        }
        if (!goal.movesLeaders() && !partition.keepsRacks(source, target)) {
            return note(Hindrance.RACKS);
        }
        if (!partition.allows(
                !goal.measure().isCount() ? Freedom.FREE : goal.movesLeaders() ? Freedom.FITTED : Freedom.RESTING)) {
            return note(
                    partition.allows(Freedom.FITTED)
                            ? Hindrance.RESTING
                            : partition.freedom == Freedom.PINNED ? Hindrance.PINNED : Hindrance.UNSETTLED);
        }
        return goal.movesLeaders()
                || target.fitsBelow(partition.bytes, source == from ? limitOfTo : limitOfFrom)
                || note(Hindrance.NO_ROOM);
    }

    /** Remembers a hindrance, and returns false. */
    private boolean note(Hindrance found) {
        if (found.ordinal() > hindrance.ordinal()) {
            hindrance = found;
        }
        return false;
    }

    /** The load that leaves a node with a partition. */
    private double amount(Measure measure, Placed partition, NodeModel source) {
        return (goal.movesLeaders() ? 0 : partition.ofReplica(measure))
                + (partition.hosts[0] == source ? partition.ofLeading(measure) : 0);
    }

    private double net(Measure measure, Placed partition, @Nullable Placed counter) {
        return amount(measure, partition, from) - (counter == null ? 0 : amount(measure, counter, to));
    }

    private boolean helps(Placed partition, @Nullable Placed counter) {
        double net = net(goal.measure(), partition, counter);
        if (net < leastAmount || net > mostAmount || scale.worsening(from, to, net) > -TOLERANCE) {
            return false;
        }
        for (int earlier = 0; earlier < goal.measure().ordinal(); earlier++) {
            if (scales[earlier].worsening(from, to, net(scales[earlier].measure, partition, counter)) > TOLERANCE) {
                return false;
            }
        }
        return true;
    }

    private double gainPerByte(Placed partition, @Nullable Placed counter) {
        double bytes =
                amount(Measure.BYTES, partition, from) + (counter == null ? 0 : amount(Measure.BYTES, counter, to));
        return -scale.worsening(from, to, net(goal.measure(), partition, counter))
                / (bytes + scales[Measure.BYTES.ordinal()].perReplica);
    }

    /**
     * Rates a move for a count by what it does besides: it should spread its topic, and carry its part of the bytes and the
     * traffic that the two nodes have to exchange anyway. Then few further moves are needed for those.
     */
    private double mismatch(Placed partition) {
        double topic = 0;
        if (partition.spread != null) {
            int[] counts = goal.movesLeaders() ? partition.spread.leaders : partition.spread.replicas;
            topic = Math.clamp(counts[to.index] + 1L - counts[from.index], -1, 1);
        }
        return topic
                + mismatch(partition, Measure.BYTES, wantedBytes)
                + mismatch(partition, Measure.TRAFFIC, wantedTraffic) / 2;
    }

    private double mismatch(Placed partition, Measure measure, double wanted) {
        return Math.abs(amount(measure, partition, from) - wanted) / scales[measure.ordinal()].perReplica;
    }

    private double wanted(Scale other) {
        double lacking = scale.surplus(to) < 0 ? other.surplus(to) / Math.min(-1, scale.surplus(to)) : 0;
        double spare = scale.surplus(from) > 0 ? other.surplus(from) / Math.max(1, scale.surplus(from)) : 0;
        return Math.max(0, Math.max(lacking, spare));
    }
}
