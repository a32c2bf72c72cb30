package io.barnabas.chaos.rules.plan;

import static io.barnabas.chaos.rules.plan.Fault.Direction.FROM;
import static io.barnabas.chaos.rules.plan.Fault.Direction.TO;
import static io.barnabas.chaos.rules.plan.Fault.Direction.TO_AND_FROM;
import static io.barnabas.cli.conditions.rules.LinkCondition.Port.METADATA;
import static io.barnabas.cli.conditions.rules.LinkCondition.Port.REPLICATION;

import io.barnabas.chaos.rules.plan.Fault.Direction;
import io.barnabas.chaos.rules.plan.Scenario.Span;
import io.barnabas.cli.conditions.rules.LinkCondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The scenarios in which the cluster must serve new clients during every fault. */
final class AvailabilityScenarios {

    /** Well beyond the time after which a silent node is fenced. */
    private static final Span HOLD = new Span(15_000, 15_000);

    /** Longer than the time in which service must resume. */
    private static final Span QUIET = new Span(4_000, 4_000);

    private static final int LOSS_PERCENT = 2;
    private static final Victim LEADER = new Victim.MetadataLeader();
    private static final Victim ALL_OTHERS = new Victim.Everyone();

    private static final List<LinkCondition> CUTS = List.of(
            new LinkCondition.Blocked(List.of(METADATA, REPLICATION)),
            new LinkCondition.Blocked(List.of(METADATA)),
            new LinkCondition.Blocked(List.of(REPLICATION)));

    static final List<Scenario> ALL = List.of(
            scenario(
                    "cut-link",
                    "one link is cut in one or both directions, for the metadata port, the replication port or both",
                    each(
                            CUTS,
                            withLeader(TO_AND_FROM),
                            withLeader(TO),
                            withLeader(FROM),
                            betweenFollowers(TO_AND_FROM),
                            betweenFollowers(TO))),
            scenario(
                    "cut-node",
                    "all links of one node are cut in one or both directions, for one port or both",
                    each(
                            CUTS,
                            ofFollower(TO_AND_FROM),
                            ofLeader(TO_AND_FROM),
                            ofFollower(TO),
                            ofLeader(TO),
                            ofFollower(FROM),
                            ofLeader(FROM))),
            scenario(
                    "wrong-mtu",
                    "large packets are dropped from one node, to one node, or on one link",
                    each(
                            List.of(new LinkCondition.WrongMtu()),
                            ofFollower(TO),
                            ofLeader(TO),
                            ofFollower(FROM),
                            ofLeader(FROM),
                            withLeader(TO_AND_FROM),
                            betweenFollowers(TO_AND_FROM))),
            scenario(
                    "narrow-link",
                    "one link is limited to 128 kbit/s, which is less than its traffic",
                    each(List.of(new LinkCondition.Slow(128)), withLeader(TO_AND_FROM), betweenFollowers(TO_AND_FROM))),
            scenario(
                    "delay",
                    "nodes and clients have round trips of 40 ms and then of 150 ms, with jitter and 2 % loss",
                    List.of(
                            _ -> new Fault.Delay(Duration.ofMillis(40), LOSS_PERCENT),
                            _ -> new Fault.Delay(Duration.ofMillis(150), LOSS_PERCENT))));

    private AvailabilityScenarios() {}

    /** A choice of links by the roles of their nodes in the metadata quorum. */
    @FunctionalInterface
    private interface Choice {
        Fault with(LinkCondition condition, int draw);
    }

    private static Choice withLeader(Direction direction) {
        return (condition, draw) -> new Fault.Partial(new Victim.MetadataFollower(draw), direction, LEADER, condition);
    }

    private static Choice betweenFollowers(Direction direction) {
        return (condition, draw) -> new Fault.Partial(
                new Victim.MetadataFollower(draw), direction, new Victim.MetadataFollower(draw + 1), condition);
    }

    private static Choice ofFollower(Direction direction) {
        return (condition, draw) ->
                new Fault.Partial(new Victim.MetadataFollower(draw), direction, ALL_OTHERS, condition);
    }

    private static Choice ofLeader(Direction direction) {
        return (condition, _) -> new Fault.Partial(LEADER, direction, ALL_OTHERS, condition);
    }

    private static List<IntFunction<Fault>> each(List<LinkCondition> conditions, Choice... choices) {
        List<IntFunction<Fault>> faults = new ArrayList<>();
        Stream.of(choices)
                .forEach(choice -> conditions.forEach(condition -> faults.add(draw -> choice.with(condition, draw))));
        return faults;
    }

    private static Scenario scenario(String name, String does, List<IntFunction<Fault>> faults) {
        return new Scenario(
                name,
                does + "; new clients must be served",
                Fault.Needs.LINKS,
                1,
                nodes -> 1,
                HOLD,
                QUIET,
                false,
                new Scenario.Series(faults));
    }
}
