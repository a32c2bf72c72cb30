package io.barnabas.chaos.rules.plan;

import io.barnabas.chaos.rules.plan.Fault.Needs;
import io.barnabas.chaos.rules.plan.Scenario.Source;
import io.barnabas.chaos.rules.plan.Scenario.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/** The list of all scenarios. */
public final class Scenarios {

    /** The name of the scenario that measures delayed delivery. */
    public static final String DELAYED = "delayed";

    /** The name of the scenario that shifts clocks. */
    public static final String CLOCKS = "clocks";

    private static final int DRAWS = 1 << 16;

    /** The turns of the scenario {@code bucket}, from 0, that are floods. */
    private static final Set<Integer> FLOOD_TURNS = Set.of(5, 16, 64, 512);

    private static final Set<String> OF_STORAGE = Set.of("power-loss", "power-loss-all", "lose-files", "upgrade");

    private static final IntUnaryOperator ONE = nodes -> 1;
    private static final IntUnaryOperator MINORITY = nodes -> (nodes - 1) / 2;
    private static final IntUnaryOperator MAJORITY = nodes -> nodes / 2 + 1;
    private static final IntUnaryOperator ALL = nodes -> nodes;

    private static final Span SHORT = new Span(500, 1_500);
    private static final Span SOME = new Span(2_000, 6_000);
    /** A duration that may exceed the time after which a silent node is fenced. */
    private static final Span LONG = new Span(2_000, 12_000);

    /**
     * Long enough for two nodes to be down at the same time, after the cluster has adapted to the loss of the first.
     */
    private static final Span LASTING = new Span(14_000, 18_000);

    private static final Span QUIET = new Span(3_000, 6_000);
    /** A pause of which the second half is free of the fault's effects. */
    private static final Span AMPLE = new Span(18_000, 22_000);

    private static final Span BRIEF = new Span(200, 2_000);

    /**
     * The scenarios that do not fit into a short turn. A replacement lasts until the node has recovered, which may
     * never happen while other nodes are impaired.
     */
    private static final List<Scenario> LONG_ONES = List.of(
            new Scenario(
                    "kill-to-the-last",
                    "SIGKILL of one leader after the other, so that partitions are left with their last replica (--nodes 5)",
                    Needs.NOTHING,
                    2,
                    MINORITY,
                    LASTING,
                    QUIET,
                    true,
                    at(Victim.Weakest::new, Fault.Kill::new)),
            new Scenario(
                    "rolling-replacement",
                    "one node after the other is lost with its disk, and an empty one takes its place",
                    Needs.SPARE,
                    1,
                    ONE,
                    SHORT,
                    QUIET,
                    false,
                    (random, powers, turn) -> new Fault.Replace(new Victim.Node(turn % powers.nodes() + 1))),
            one(
                    "replace-disks",
                    "SIGKILL of one node after the other, which starts again under its id with an empty disk",
                    ONE,
                    SHORT,
                    (random, powers, turn) -> new Fault.ReplaceDisk(new Victim.Node(turn % powers.nodes() + 1))),
            one(
                    "lose-files",
                    "SIGKILL of a node, which loses its journal, or any file or directory of its data, before it starts again",
                    ONE,
                    SHORT,
                    new Scenario.Rotation(List.of(Scenarios::loseJournal, Scenarios::loseFiles))),
            new Scenario(
                    "balance",
                    "nodes join, are decommissioned and are lost permanently, and replication factors change;"
                            + " nodes are killed while the balancer moves replicas",
                    Needs.BALANCER,
                    1,
                    nodes -> 2,
                    SHORT,
                    BRIEF,
                    false,
                    new Scenario.Rotation(List.of(
                            (random, powers, turn) -> new Fault.AddNode(random.nextInt(DRAWS)),
                            (random, powers, turn) ->
                                    new Fault.Decommission(leaving(random, powers), random.nextInt(DRAWS)),
                            (random, powers, turn) -> new Fault.ChangeFactors(random.nextInt(DRAWS)),
                            (random, powers, turn) ->
                                    new Fault.LoseNode(leaving(random, powers), random.nextInt(DRAWS))))),
            new Scenario(
                    "bucket",
                    "topics are tiered behind a faulty proxy; leaders die during uploads, the bucket becomes unreachable,"
                            + " is swapped for an empty one, and loses or truncates objects; in the end the cluster is lost and restored",
                    Needs.BUCKET,
                    1,
                    ONE,
                    SOME,
                    BRIEF,
                    false,
                    Scenarios::bucket),
            new Scenario(
                    DELAYED,
                    "SIGKILL of a leader every 20 s; if it runs alone, 1,000 records a second are scheduled,"
                            + " and their lateness is measured",
                    Needs.NOTHING,
                    1,
                    ONE,
                    SHORT,
                    AMPLE,
                    false,
                    at(Victim.Leader::new, Fault.Kill::new)),
            new Scenario(
                    CLOCKS,
                    "the clock of one node after the other is hours ahead or behind, by a jump or from a restart",
                    Needs.CLOCKS,
                    1,
                    ONE,
                    new Span(8_000, 12_000),
                    QUIET,
                    true,
                    Scenarios::wrongClock),
            new Scenario(
                    "upgrade",
                    "nodes restart with this release or with an earlier one (--upgrade-from), which all ran first;"
                            + " in the end the upgrade is finished, and all nodes crash",
                    Needs.RELEASE,
                    1,
                    ONE,
                    SHORT,
                    BRIEF,
                    true,
                    (random, powers, turn) -> new Fault.ChangeRelease(anyone(random, powers), random.nextInt(3) == 0)));

    private static final List<Scenario> OTHERS = List.of(
            one(
                    "kill-each",
                    "SIGKILL of each node in turn",
                    ONE,
                    SOME,
                    (random, powers, turn) -> new Fault.Kill(new Victim.Node(turn % powers.nodes() + 1))),
            one("kill-leader", "SIGKILL of a partition's leader", ONE, SOME, at(Victim.Leader::new, Fault.Kill::new)),
            one("kill-follower", "SIGKILL of a follower", ONE, SOME, at(Victim.Follower::new, Fault.Kill::new)),
            one(
                    "kill-metadata-leader",
                    "SIGKILL of the metadata quorum's leader",
                    ONE,
                    SOME,
                    (random, powers, turn) -> new Fault.Kill(new Victim.MetadataLeader())),
            one(
                    "kill-coordinator",
                    "SIGKILL of a consumer group's coordinator",
                    ONE,
                    SOME,
                    at(Victim.Coordinator::new, Fault.Kill::new)),
            one(
                    "kill-majority",
                    "SIGKILL of more than half of the nodes, then a restart",
                    MAJORITY,
                    SOME,
                    at(Victim.Majority::new, Fault.Kill::new)),
            one(
                    "kill-all",
                    "SIGKILL of all nodes at once",
                    ALL,
                    SHORT,
                    (random, powers, turn) -> new Fault.Kill(new Victim.Everyone())),
            one(
                    "freeze",
                    "SIGSTOP of a node for longer than an election takes, then SIGCONT",
                    ONE,
                    LONG,
                    anyVictim(Fault.Freeze::new)),
            one("stop", "SIGTERM of a node, which hands over leadership", ONE, SOME, anyVictim(Fault.Stop::new)),
            links(
                    "cut-two-way",
                    "two nodes cannot reach each other, but the third reaches both",
                    ONE,
                    LONG,
                    (random, powers, turn) -> new Fault.CutPair(anyone(random, powers), random.nextInt(DRAWS))),
            links(
                    "cut-one-way",
                    "a node's network traffic is dropped in one direction only",
                    ONE,
                    LONG,
                    Scenario.anyOf(List.of(anyVictim(Fault.Mute::new), anyVictim(Fault.Deafen::new)))),
            links(
                    "isolate-leader",
                    "a partition's or the metadata's leader is cut off from all nodes, not from clients",
                    ONE,
                    LONG,
                    Scenario.anyOf(List.of(
                            at(Victim.Leader::new, Fault.Isolate::new),
                            (random, powers, turn) -> new Fault.Isolate(new Victim.MetadataLeader())))),
            links(
                    "bridge",
                    "two halves of the cluster cannot reach each other, but one node reaches both",
                    MINORITY,
                    LONG,
                    anyVictim(Fault.Bridge::new)),
            links(
                    "flap",
                    "a node is disconnected and reconnected, several times a second or every few seconds",
                    ONE,
                    LONG,
                    (random, powers, turn) -> new Fault.Flap(anyone(random, powers), period(random))),
            links(
                    "lossy",
                    "a node's links lose every 4th to 32nd packet",
                    ONE,
                    LONG,
                    (random, powers, turn) -> new Fault.Lossy(anyone(random, powers), 4 << random.nextInt(4))),
            links(
                    "slow",
                    "a node's links are limited to 128 to 1024 kbit/s",
                    ONE,
                    LONG,
                    (random, powers, turn) -> new Fault.Slow(anyone(random, powers), 128 << random.nextInt(4))),
            new Scenario(
                    "disk-full",
                    "a node's disk fills up, then space is freed",
                    Needs.DISKS,
                    1,
                    ONE,
                    SOME,
                    QUIET,
                    false,
                    anyVictim(Fault.DiskFull::new)),
            devices(
                    "power-loss",
                    "a node loses power, and with it all data that was not fsynced",
                    ONE,
                    SOME,
                    (random, powers, turn) -> new Fault.PowerLoss(anyone(random, powers), random.nextInt(DRAWS))),
            devices(
                    "power-loss-all",
                    "all nodes lose power at once",
                    ALL,
                    SHORT,
                    (random, powers, turn) -> new Fault.PowerLoss(new Victim.Everyone(), random.nextInt(DRAWS))),
            devices(
                    "disk-errors",
                    "every operation on a node's disk fails with an I/O error",
                    ONE,
                    SOME,
                    anyVictim(Fault.DiskErrors::new)),
            devices(
                    "disk-stalls",
                    "a node's writes and fsyncs stall, several times a second or for seconds",
                    ONE,
                    LONG,
                    (random, powers, turn) -> new Fault.DiskStalls(anyone(random, powers), period(random))),
            one(
                    "rolling-restart",
                    "SIGTERM and start of one node after the other",
                    ONE,
                    SHORT,
                    (random, powers, turn) -> new Fault.Stop(new Victim.Node(turn % powers.nodes() + 1))),
            one(
                    "reassign",
                    "partitions are reassigned to other nodes and back",
                    ONE,
                    SOME,
                    (random, powers, turn) -> new Fault.Reassign(anyone(random, powers), random.nextInt(DRAWS))),
            one(
                    "transfer-leaders",
                    "a node is drained and then undrained; leadership of the metadata quorum moves",
                    ONE,
                    SOME,
                    Scenario.anyOf(List.of(anyVictim(Fault.Drain::new), anyVictim(Fault.TransferMetadata::new)))),
            new Scenario(
                    "storm",
                    "up to three of the other scenarios at once, except replacements, without a pause to recover",
                    Needs.NOTHING,
                    3,
                    nodes -> nodes - 1,
                    LONG,
                    BRIEF,
                    false,
                    Scenarios::storm));

    private static final List<Scenario> ALL_OF_THEM = Stream.of(OTHERS, LONG_ONES, AvailabilityScenarios.ALL)
            .flatMap(List::stream)
            .toList();

    private Scenarios() {}

    /** Returns all scenarios in the order in which they are listed. */
    public static List<Scenario> all() {
        return ALL_OF_THEM;
    }

    /** Returns the scenarios that fit into the turns of a short run. */
    public static List<Scenario> withoutLongOnes() {
        return OTHERS;
    }

    /** Returns whether the scenario with this name tests how a node recovers from its files. */
    public static boolean testsStorage(String name) {
        return OF_STORAGE.contains(name);
    }

    /** Returns the scenario with this name. */
    public static Optional<Scenario> named(String name) {
        return ALL_OF_THEM.stream()
                .filter(scenario -> scenario.name().equals(name))
                .findFirst();
    }

    private static Scenario one(String name, String does, IntUnaryOperator mayHit, Span hold, Source faults) {
        return new Scenario(name, does, Needs.NOTHING, 1, mayHit, hold, QUIET, false, faults);
    }

    private static Scenario links(String name, String does, IntUnaryOperator mayHit, Span hold, Source faults) {
        return new Scenario(name, does, Needs.LINKS, 1, mayHit, hold, QUIET, false, faults);
    }

    private static Scenario devices(String name, String does, IntUnaryOperator mayHit, Span hold, Source faults) {
        return new Scenario(name, does, Needs.DEVICES, 1, mayHit, hold, QUIET, false, faults);
    }

    private static Source at(Function<Integer, Victim> victim, Function<Victim, Fault> fault) {
        return (random, powers, turn) -> fault.apply(victim.apply(random.nextInt(DRAWS)));
    }

    private static Source anyVictim(Function<Victim, Fault> fault) {
        return (random, powers, turn) -> fault.apply(anyone(random, powers));
    }

    /** Returns a random victim: a partition leader, the metadata leader, a coordinator, or any node. */
    private static Victim anyone(SplittableRandom random, Powers powers) {
        int draw = random.nextInt(DRAWS);
        return switch (random.nextInt(4)) {
            case 0 -> new Victim.Leader(draw);
            case 1 -> new Victim.MetadataLeader();
            case 2 -> new Victim.Coordinator(draw);
            default -> new Victim.Node(draw % powers.nodes() + 1);
        };
    }

    /** Prefers the metadata leader, since the balancer runs there. */
    private static Victim leaving(SplittableRandom random, Powers powers) {
        return random.nextInt(3) == 0 ? new Victim.MetadataLeader() : anyone(random, powers);
    }

    private static Duration period(SplittableRandom random) {
        return Duration.ofMillis(random.nextBoolean() ? random.nextInt(100, 500) : random.nextInt(500, 3_000));
    }

    private static Fault wrongClock(SplittableRandom random, Powers powers, int turn) {
        int hours = random.nextInt(3, 72);
        return new Fault.WrongClock(anyone(random, powers), turn % 2 == 0 ? hours : -hours, turn % 4 >= 2);
    }

    private static Fault loseJournal(SplittableRandom random, Powers powers, int turn) {
        return new Fault.LoseJournal(anyone(random, powers), random.nextInt(DRAWS));
    }

    private static Fault loseFiles(SplittableRandom random, Powers powers, int turn) {
        return new Fault.LoseFiles(anyone(random, powers), random.nextInt(DRAWS));
    }

    /** Floods are rare and come late, because one takes half a minute, and all that it writes is read back. */
    private static Fault bucket(SplittableRandom random, Powers powers, int turn) {
        int draw = random.nextInt(DRAWS);
        if (FLOOD_TURNS.contains(turn)) {
            return new Fault.FloodWithoutBucket(draw);
        }
        Victim leader = new Victim.Leader(draw);
        return switch (turn % 3) {
            case 0 -> new Fault.KillUploader(leader, random.nextBoolean());
            case 1 -> new Fault.KillWithoutBucket(leader, draw);
            default -> new Fault.FreezeUploader(leader, random.nextBoolean());
        };
    }

    private static Fault storm(SplittableRandom random, Powers powers, int turn) {
        List<Scenario> possible = new ArrayList<>();
        for (Scenario scenario : OTHERS) {
            if (scenario.lanes() == 1 && scenario.possibleWith(powers)) {
                possible.add(scenario);
            }
        }
        return possible.get(random.nextInt(possible.size())).faults().next(random, powers, turn);
    }
}
