package io.barnabas.chaos.rules.plan;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * The faults of one round.
 *
 * @param number the round, from 1
 * @param calm the time from the end of the previous round's checks to the first fault
 * @param troubled the time from the cut of the line or the death of the standby's node to the source's end
 * @param draw selects the standby's node
 */
public record RoundPlan(int number, Kind kind, Duration calm, Duration troubled, int draw) {

    /** The way in which the source ends. */
    public enum Kind {
        KILL("kills the source"),
        CUT("cuts the network, then kills the source"),
        NODE("kills a node of the standby, then the source"),
        CUT_AND_NODE("cuts the network and kills a node of the standby, then the source"),
        DRAIN("cuts the network, restores it and drains");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }

        public boolean cutsLine() {
            return this != KILL && this != NODE;
        }

        public boolean killsStandbyNode() {
            return this == NODE || this == CUT_AND_NODE;
        }
    }

    /** Each group is shuffled. Their sizes add up to an odd number, so a position meets both directions. */
    private static final List<List<Kind>> GROUPS = List.of(
            List.of(Kind.KILL, Kind.CUT, Kind.NODE, Kind.DRAIN), List.of(Kind.KILL, Kind.KILL, Kind.CUT_AND_NODE));

    /** Returns the fault of a standby with so many nodes. */
    public Optional<Fault> ofStandby(int nodes) {
        return kind.killsStandbyNode()
                ? Optional.of(new Fault.Kill(new Victim.Nodes(draw % nodes + 1)))
                : Optional.empty();
    }

    public Optional<Fault> ofSource() {
        return kind == Kind.DRAIN ? Optional.empty() : Optional.of(new Fault.Kill(new Victim.Everyone()));
    }

    /** Returns the rounds of a seed. A longer run begins with the rounds of a shorter one. */
    public static List<RoundPlan> of(long seed, int rounds) {
        Random random = new Random(seed);
        List<RoundPlan> plans = new ArrayList<>();
        for (int group = 0; plans.size() < rounds; group++) {
            List<Kind> kinds = new ArrayList<>(GROUPS.get(group % GROUPS.size()));
            Collections.shuffle(kinds, random);
            for (Kind kind : kinds) {
                Duration calm = Duration.ofMillis(random.nextInt(100, 1200));
                Duration troubled = Duration.ofMillis(
                        kind.cutsLine() ? random.nextInt(1000, 2500) : kind == Kind.NODE ? random.nextInt(1500) : 0);
                plans.add(new RoundPlan(plans.size() + 1, kind, calm, troubled, random.nextInt(Integer.MAX_VALUE)));
            }
        }
        return List.copyOf(plans.subList(0, rounds));
    }
}
