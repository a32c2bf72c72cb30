package io.barnabas.chaos.rules.everything;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws plans. Each uses only a few of the actions, as in swarm testing (Groce and others, 2012), and mostly the same node and topic.
 * So the actions meet each other more often than they would among all actions.
 */
public final class RandomPlans {

    private static final List<String> TOPICS = List.of("orders", "payments", "visits");
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final List<Integer> VALUE_BYTES = List.of(20, 3_000, 3_000, 100_000, 1_000_000);

    /** The last two are longer than a replica stays in the ISR, and than the balancer waits for a node. */
    private static final List<Integer> PAUSES = List.of(0, 0, 0, 1, 1, 2, 2, 3, 5, 12, 20);

    private final SplittableRandom random;
    private final Set<RandomPlan.Feature> features = EnumSet.noneOf(RandomPlan.Feature.class);
    private final List<PlanTopic> topics = new ArrayList<>();
    private final List<PlanStep> steps = new ArrayList<>();

    /** Sequels, by the number of the turn after which they are due. */
    private final TreeMap<Integer, List<PlanStep>> sequels = new TreeMap<>();

    /** The node that most actions take. */
    private final int usual;

    /** The node that keeps its disk, so that the cluster can always be recovered. */
    private final int spared;

    private int nodes = RandomPlan.FIRST_NODES;
    private int turn;

    private RandomPlans(long seed) {
        random = new SplittableRandom(seed);
        List<Integer> all = shuffledNodes();
        usual = all.getFirst();
        spared = all.getLast();
    }

    public static RandomPlan of(long seed) {
        return new RandomPlans(seed).draw(seed);
    }

    private RandomPlan draw(long seed) {
        Stream.of(RandomPlan.Feature.values())
                .filter(_ -> random.nextInt(5) < 2)
                .forEach(features::add);
        TOPICS.forEach(name -> topics.add(topic(name)));
        boolean hasStandby = features.contains(RandomPlan.Feature.STANDBY);
        List<Action> actions = new ArrayList<>(some(Action.Kind.FAULT, random.nextInt(1, 3)));
        actions.addAll(some(Action.Kind.MISTAKE, random.nextInt(2) + (hasStandby ? 0 : 1)));
        actions.addAll(some(Action.Kind.OPERATION, random.nextInt(4)));
        // Each action occurs, and some again.
        IntStream.range(0, random.nextInt(3)).forEach(_ -> actions.add(any(actions)));
        if (hasStandby && random.nextInt(6) > 0) {
            actions.add(any(List.of(Action.FAIL_OVER, Action.FAIL_OVER, Action.SWITCH_OVER)));
        }
        for (Action action : shuffled(actions)) {
            add(action);
            steps.addAll(sequels.getOrDefault(turn++, List.of()));
        }
        sequels.tailMap(turn).values().forEach(steps::addAll);
        return new RandomPlan(
                seed, any(CODECS), any(VALUE_BYTES), any(List.of("off", "heal", "all")), features, topics, steps);
    }

    private PlanTopic topic(String name) {
        int replicas = random.nextInt(1, 4);
        Set<PlanTopic.Feature> drawn = Stream.of(PlanTopic.Feature.values())
                .filter(_ -> random.nextInt(4) == 0)
                .collect(Collectors.toSet());
        return new PlanTopic(name, random.nextInt(1, 4), replicas, random.nextInt(replicas) + 1, drawn);
    }

    private List<Action> some(Action.Kind kind, int count) {
        return shuffled(Stream.of(Action.values())
                        .filter(action ->
                                action.kind() == kind && !topicsFor(action).isEmpty())
                        .filter(action ->
                                features.contains(RandomPlan.Feature.STANDBY) || !action.needs(Action.Need.STANDBY))
                        .toList())
                .subList(0, count);
    }

    private List<PlanTopic> topicsFor(Action action) {
        return topics.stream()
                .filter(topic -> topic.has(PlanTopic.Feature.TIERING) || !action.needs(Action.Need.TIERING))
                .toList();
    }

    /** Adds an action, and mostly the situation for which it is meant. */
    private void add(Action action) {
        if (action == Action.DECOMMISSION && nodes < RandomPlan.MAX_NODES) {
            add(Action.JOIN, List.of());
        }
        List<Integer> all = shuffledNodes();
        if (random.nextInt(3) > 0) {
            Collections.swap(all, 0, all.indexOf(usual));
        }
        if (action == Action.RECOVER_QUORUM && random.nextInt(5) > 0) {
            add(Action.KILL, all.subList(1, all.size() - random.nextInt(nodes - 2)));
        }
        if (action == Action.FAIL_OVER && random.nextBoolean()) {
            add(Action.ISOLATE_STANDBY, List.of());
        }
        if (action == Action.FAIL_OVER && random.nextInt(3) > 0) {
            add(Action.KILL, all);
        }
        List<Integer> notSpared = all.stream().filter(node -> node != spared).toList();
        add(
                action,
                switch (action) {
                    case KILL, STOP, CUT_POWER -> all.subList(0, any(List.of(1, 1, 2, 2, nodes)));
                    case MOVE -> all.subList(0, random.nextInt(1, 4));
                    case EMPTY_MOUNT, COPY_DISK, LOSE_DIRECTORY, DECOMMISSION -> notSpared.subList(0, 1);
                    default -> all.subList(0, action.needs(Action.Need.NODES) ? 1 : 0);
                });
    }

    private void add(Action action, List<Integer> targets) {
        steps.add(step(action, targets));
        if (action == Action.JOIN) {
            nodes = RandomPlan.MAX_NODES;
        }
        action.sequel().ifPresent(sequel -> {
            List<List<Integer>> each = targets.isEmpty()
                    ? List.of(targets)
                    : targets.stream().map(List::of).toList();
            for (List<Integer> target : each) {
                // Without its sequel, a fault lasts until the end of the plan.
                if (random.nextInt(6) > 0) {
                    sequels.computeIfAbsent(turn + random.nextInt(3), _ -> new ArrayList<>())
                            .add(step(sequel, target));
                }
            }
        });
    }

    private PlanStep step(Action action, List<Integer> targets) {
        PlanStep.Manner manner = action.isInterruptible() && random.nextBoolean()
                ? any(List.of(PlanStep.Manner.values()))
                : PlanStep.Manner.ONCE;
        List<PlanTopic> possible = topicsFor(action);
        // A node needs some seconds to start.
        boolean startsNode = action == Action.EMPTY_MOUNT || action == Action.JOIN || action == Action.LOSE_DIRECTORY;
        return new PlanStep(
                action,
                targets,
                action.needs(Action.Need.TOPIC)
                        ? (random.nextBoolean() ? possible.getFirst() : any(possible)).name()
                        : "",
                action.choices().isEmpty() ? "" : any(action.choices()),
                manner == PlanStep.Manner.BACKGROUND && !action.canRunInBackground() ? PlanStep.Manner.ONCE : manner,
                any(PAUSES) + (startsNode ? 5 : 0));
    }

    private List<Integer> shuffledNodes() {
        return shuffled(IntStream.rangeClosed(1, nodes).boxed().toList());
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private <T> List<T> shuffled(List<T> all) {
        List<T> copy = new ArrayList<>(all);
        Collections.shuffle(copy, random);
        return copy;
    }
}
