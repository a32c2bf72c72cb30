package io.barnabas.log.replication.rules;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The state of the network between the replicas of a partition, for each direction. */
final class Links {

    enum Link {
        UP,
        DROPS_BATCHES,
        CUT
    }

    private final Link[][] links;

    private Links(int replicas, Link all) {
        links = new Link[replicas][replicas];
        for (int i = 0; i < replicas; i++) {
            Arrays.fill(links[i], all);
            links[i][i] = Link.UP;
        }
    }

    static Links allCut(int replicas) {
        return new Links(replicas, Link.CUT);
    }

    /** Draws up to three faults. To the others, a replica that is down is one whose links are all cut. */
    static Links random(int replicas, SplittableRandom random) {
        Links drawn = new Links(replicas, Link.UP);
        if (random.nextInt(3) == 0) {
            int sender = random.nextInt(replicas);
            IntStream.range(0, replicas).forEach(to -> drawn.set(sender, to, Link.DROPS_BATCHES));
        }
        for (int faults = random.nextInt(3); faults > 0; faults--) {
            int one = random.nextInt(replicas);
            int other = (one + random.nextInt(1, replicas)) % replicas;
            switch (random.nextInt(4)) {
                case 0 -> IntStream.range(0, replicas).forEach(each -> drawn.cutBothWays(one, each));
                case 1 -> drawn.cutBothWays(one, other);
                default -> drawn.set(one, other, Link.CUT);
            }
        }
        return drawn;
    }

    private void cutBothWays(int one, int other) {
        set(one, other, Link.CUT);
        set(other, one, Link.CUT);
    }

    private void set(int from, int to, Link link) {
        if (from != to) {
            links[from][to] = link;
        }
    }

    Link between(int from, int to) {
        return links[from][to];
    }

    /** Whether probes would show a cut between two replicas, and that the other one runs. They miss dropped batches here. */
    boolean isSevered(int self, int other) {
        return isCut(self, other)
                && IntStream.range(0, links.length).anyMatch(third -> third != other && !isCut(third, other));
    }

    private boolean isCut(int one, int other) {
        return links[one][other] == Link.CUT || links[other][one] == Link.CUT;
    }

    /** Whether some replicas that all reach each other are enough to commit. */
    boolean connectEnough(Members members, int minInsyncReplicas) {
        return IntStream.range(1, 1 << links.length)
                .filter(this::areConnected)
                .anyMatch(bits -> members.quorumOffset(minInsyncReplicas, member -> bits >> member.node() & 1) == 1);
    }

    private boolean areConnected(int bits) {
        int[] some = IntStream.range(0, links.length)
                .filter(i -> (bits >> i & 1) == 1)
                .toArray();
        return Arrays.stream(some).allMatch(from -> Arrays.stream(some).allMatch(to -> links[from][to] == Link.UP));
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("faults:");
        for (int from = 0; from < links.length; from++) {
            for (int to = 0; to < links.length; to++) {
                if (links[from][to] != Link.UP) {
                    text.append(" " + from + ">" + to + " " + links[from][to]);
                }
            }
        }
        return text.toString();
    }
}
