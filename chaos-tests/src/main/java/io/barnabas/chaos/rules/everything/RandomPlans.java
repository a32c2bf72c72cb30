package io.barnabas.chaos.rules.everything;

import io.barnabas.cli.conditions.rules.Conditions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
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
    private static final List<Integer> VALUE_BYTES =
            List.of(20, 3_000, 3_000, 3_000, 100_000, RandomPlan.MAX_VALUE_BYTES);
    private static final List<Integer> PARTITIONS = List.of(1, 1, 2, 3, 3, 12);

    /** The last is longer than a replica stays in the ISR, and than the balancer waits for a node. */
    private static final List<Integer> PAUSES = List.of(0, 0, 0, 0, 1, 1, 1, 2, 3, 5, 17);

    /** The time that a node needs to start, and that a disturbance needs to take effect. */
    private static final int SETTLING_SECONDS = 5;

    /** An operator may need longer to decide on a failover than the link's requests need to time out. */
    private static final int DECISION_SECONDS = 35;

    /** The time after which the first records of a tiered topic are only in the bucket. */
    private static final int UPLOAD_SECONDS = 10;

    private static final Aging FAST_AGING = new Aging(1);
    /** The last is longer than producers, transactional ids and offsets are kept. */
    private static final List<Integer> ABSENCE_SECONDS = List.of(14, 14, 21, 21, 21, 28, 28, 70);

    private static final Set<Action> NEED_TIME = EnumSet.of(
            Action.START,
            Action.LOSE_DIRECTORY,
            Action.DIFFERING_FILE,
            Action.REUSE_NODE,
            Action.ISOLATE_STANDBY,
            Action.HANG_TRANSACTION,
            Action.WRITE_TO_STANDBY);

    private static final List<Action> COPY_REPLICAS =
            List.of(Action.MOVE, Action.SET_REPLICAS, Action.DECOMMISSION, Action.BALANCE);
    private static final List<Action> CHANGE_DISKS =
            List.of(Action.EMPTY_MOUNT, Action.COPY_DISK, Action.LOSE_DIRECTORY);
    private static final List<Action> CHANGE_METADATA = List.of(
            Action.JOIN,
            Action.MOVE,
            Action.SET_REPLICAS,
            Action.ADD_PARTITIONS,
            Action.EXTEND_RETENTION,
            Action.RECREATE_TOPIC);
    private static final List<Action> DISTURB_LINK =
            List.of(Action.WRITE_TO_STANDBY, Action.HANG_TRANSACTION, Action.ISOLATE_STANDBY);

    /** The events of which a plan has at most one. Each comes with the situation for which it is meant. */
    private enum Crisis {
        NONE,
        FAILOVER,
        LOST_MAJORITY,
        /** Something is away for weeks, while a topic is compacted. */
        ABSENCE,
        /** A clone or a staging cluster uses the bucket, and the cluster is then restored from it. */
        SHARED_BUCKET,
        /** All disks return to a snapshot, while the bucket keeps the newer uploads. */
        REVERTED_DISKS,
        /** A disk fails for good, after all other faults have ended. */
        FAILING_DISK
    }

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

    private final Crisis crisis;
    private final boolean upgrades;

    /** Whether the topics leave their replication factor and {@code min.insync.replicas} to the cluster. */
    private final boolean usesDefaults;

    private int nodes = RandomPlan.FIRST_NODES;
    private int turn;

    private RandomPlans(long seed, boolean upgrades) {
        this.upgrades = upgrades;
        random = new SplittableRandom(seed);
        List<Integer> all = shuffledNodes();
        usual = all.getFirst();
        boolean isGrown = chance(30);
        if (isGrown) {
            features.add(RandomPlan.Feature.GROWN);
        }
        // The manual warns that a founder on an empty disk may begin a second cluster.
        spared = isGrown ? 1 : all.getLast();
        // Copies are safe only if the directory has an owner, which it gets some time after an upgrade.
        crisis = any(Stream.of(Crisis.values())
                .filter(one -> !upgrades || one != Crisis.REVERTED_DISKS)
                .toList());
        usesDefaults = chance(70);
    }

    public static RandomPlan of(long seed) {
        return TeamPlans.draw(
                BusyPlans.draw(TablePlans.draw(SecurePlans.draw(new RandomPlans(seed, false).draw(seed)))));
    }

    /** Returns a plan that begins with an upgrade from an earlier release. */
    public static RandomPlan withUpgrade(long seed) {
        return SecurePlans.draw(new RandomPlans(seed, true).draw(seed));
    }

    private RandomPlan draw(long seed) {
        boolean needsBucket = crisis == Crisis.SHARED_BUCKET || crisis == Crisis.REVERTED_DISKS;
        // An earlier release, and a mirror that takes over after a gap, are known to keep deleted keys.
        // A restore or a take-over can take longer than an aging backup is kept.
        boolean ages =
                !upgrades && crisis != Crisis.FAILOVER && !needsBucket && (crisis == Crisis.ABSENCE || chance(30));
        if (chance(60)) {
            features.add(RandomPlan.Feature.SCHEMAS);
        }
        // An operator who has a standby fails over instead of reverting disks.
        if (crisis == Crisis.FAILOVER || (crisis != Crisis.REVERTED_DISKS && chance(15))) {
            features.add(RandomPlan.Feature.STANDBY);
        }
        TOPICS.forEach(name -> topics.add(topic(name)));
        if (ages) {
            topics.addFirst(compacted(topics.removeFirst()));
        }
        if (needsBucket) {
            topics.addFirst(tiered(topics.removeFirst()));
        }
        if (upgrades) {
            addUpgrade();
        } else {
            topics.replaceAll(topic -> ordered(topic, seed));
        }
        addSteps();
        return new RandomPlan(
                seed,
                any(RandomPlan.CODECS),
                any(VALUE_BYTES),
                any(RandomPlan.balanceModes(features)),
                ages ? FAST_AGING : Aging.NONE,
                Conditions.NONE,
                features,
                topics,
                steps);
    }

    private void addSteps() {
        // Dead letters are not judged after a failover or a recovery.
        boolean hasDeadLetters = !upgrades && (crisis == Crisis.NONE || crisis == Crisis.ABSENCE) && chance(50);
        if (hasDeadLetters) {
            addDeadLetters();
        }
        switch (crisis) {
            case SHARED_BUCKET -> addOtherCluster();
            case REVERTED_DISKS -> addSnapshot();
            case ABSENCE -> addAbsence();
            default -> {}
        }
        for (Action action : actions(hasDeadLetters)) {
            switch (action) {
                case RECOVER_QUORUM -> addLostMajority();
                case FAIL_OVER -> addFailover();
                default -> add(action, candidates());
            }
            steps.addAll(sequels.getOrDefault(turn++, List.of()));
        }
        sequels.tailMap(turn).values().forEach(steps::addAll);
        switch (crisis) {
            // A restore that is interrupted just before its report leaves no end offsets to compare with.
            case SHARED_BUCKET -> addCommand(Action.RESTORE_CLUSTER, PlanStep.Manner.ONCE);
            case REVERTED_DISKS -> addRevert();
            case FAILING_DISK -> addFailingDisk();
            default -> {}
        }
    }

    private PlanTopic topic(String name) {
        int replicas = random.nextInt(1, 4);
        Set<PlanTopic.Feature> drawn = Stream.of(PlanTopic.Feature.values())
                .filter(feature -> feature != PlanTopic.Feature.ORDER && feature != PlanTopic.Feature.TABLE)
                .filter(feature -> chance(25) && !(upgrades && feature == PlanTopic.Feature.LATE))
                .collect(Collectors.toSet());
        // The setting may exceed the number of replicas, which then caps it.
        return topic(name, any(PARTITIONS), replicas, random.nextInt(Math.max(2, replicas)) + 1, drawn);
    }

    /** An earlier release has another default factor, and its pairs are of interest when the upgrade raises the other default. */
    private PlanTopic topic(String name, int partitions, int replicas, int minInsync, Set<PlanTopic.Feature> used) {
        return new PlanTopic(
                name,
                partitions,
                usesDefaults && !upgrades ? OptionalInt.empty() : OptionalInt.of(replicas),
                usesDefaults ? OptionalInt.empty() : OptionalInt.of(minInsync),
                used);
    }

    /** Turns a topic into a changelog that accepts writes while a node is away. */
    private PlanTopic compacted(PlanTopic topic) {
        Set<PlanTopic.Feature> more = EnumSet.of(PlanTopic.Feature.COMPACTION);
        more.addAll(topic.features());
        if (chance(50)) {
            more.add(PlanTopic.Feature.TRANSACTIONS);
        }
        int replicas = any(List.of(2, 3, 3));
        return topic(topic.name(), topic.partitions(), replicas, random.nextInt(1, replicas), more);
    }

    /** Gives an ordered queue to each topic whose keys repeat, and orders the other queues of every second plan. */
    private static PlanTopic ordered(PlanTopic topic, long seed) {
        if (!topic.has(PlanTopic.Feature.COMPACTION) && !(topic.has(PlanTopic.Feature.QUEUE) && seed % 2 == 0)) {
            return topic;
        }
        Set<PlanTopic.Feature> more = EnumSet.of(PlanTopic.Feature.QUEUE, PlanTopic.Feature.ORDER);
        more.addAll(topic.features());
        return new PlanTopic(topic.name(), topic.partitions(), topic.replicas(), topic.minInsync(), more);
    }

    /** Turns a topic into a tiered one, of which a clone of any node has a replica. */
    private PlanTopic tiered(PlanTopic topic) {
        Set<PlanTopic.Feature> more = EnumSet.of(PlanTopic.Feature.TIERING);
        more.addAll(topic.features());
        return topic(topic.name(), topic.partitions(), RandomPlan.FIRST_NODES, random.nextInt(1, 4), more);
    }

    /** Returns the actions of the turns. A plan with a crisis has fewer others, since that takes many steps. */
    private List<Action> actions(boolean hasDeadLetters) {
        if (crisis == Crisis.REVERTED_DISKS) {
            // The operator would have to repeat other changes of topics and nodes after the revert.
            return shuffled(List.of(
                    some(ofKind(Action.Kind.FAULT), 1).getFirst(),
                    any(List.of(Action.MOVE, Action.SET_REPLICAS, Action.BALANCE))));
        }
        boolean isCalm = crisis == Crisis.NONE;
        List<Action> actions = new ArrayList<>(some(ofKind(Action.Kind.FAULT), isCalm ? random.nextInt(1, 3) : 1));
        if (isCalm && chance(50)) {
            actions.add(any(List.of(Action.KILL, Action.CUT_POWER)));
        }
        if (chance(isCalm ? 70 : 15)) {
            actions.addAll(some(CHANGE_DISKS, random.nextInt(1, 3)));
        }
        if (chance(20)) {
            actions.addAll(some(List.of(Action.RECOVER_PARTITIONS, Action.WRITE_TO_STANDBY), 1));
        }
        if (chance(isCalm ? 70 : 20)) {
            actions.add(any(COPY_REPLICAS));
        }
        actions.addAll(some(ofKind(Action.Kind.OPERATION), random.nextInt(3)));
        if (chance(50)) {
            actions.add(any(actions));
        }
        // A file counts if all nodes agree, and a recovery of the quorum may leave only one.
        if (crisis != Crisis.LOST_MAJORITY && chance(20)) {
            actions.add(Action.DIFFERING_FILE);
        }
        if (hasDeadLetters) {
            actions.addAll(List.of(Action.REJECT_JOBS, Action.REDRIVE));
        }
        switch (crisis) {
            case FAILOVER -> actions.add(chance(80) ? Action.FAIL_OVER : Action.SWITCH_OVER);
            case LOST_MAJORITY -> actions.add(Action.RECOVER_QUORUM);
            case NONE, ABSENCE, SHARED_BUCKET, REVERTED_DISKS, FAILING_DISK -> {}
        }
        return shuffled(actions);
    }

    private static List<Action> ofKind(Action.Kind kind) {
        return Stream.of(Action.values())
                .filter(action -> action.kind() == kind && !action.needs(Action.Need.TABLE))
                .toList();
    }

    /** Returns some of those actions for which the plan has the features. */
    private List<Action> some(List<Action> actions, int count) {
        return shuffled(actions).stream()
                .filter(action -> topics.stream().anyMatch(action::suits))
                .filter(action -> features.contains(RandomPlan.Feature.STANDBY) || !action.needs(Action.Need.STANDBY))
                .limit(count)
                .toList();
    }

    /** Upgrades one node after the other. In between, the cluster of two releases gets operations and short faults. */
    private void addUpgrade() {
        features.add(RandomPlan.Feature.UPGRADE);
        for (int node : shuffledNodes()) {
            steps.add(step(Action.UPGRADE, List.of(node)));
            Action action = some(
                            chance(50) ? CHANGE_METADATA : List.of(Action.KILL, Action.CUT_POWER, Action.FREEZE), 1)
                    .getFirst();
            List<Integer> targets = shuffledNodes().subList(0, action.needs(Action.Need.NODES) ? 1 : 0);
            addAlone(action, targets);
            action.sequels().forEach(sequel -> steps.add(step(sequel, targets)));
        }
        steps.add(step(Action.FINISH_UPGRADE, List.of()));
    }

    /** The survivor has often missed the last changes, and the operator may try a second one. */
    private void addLostMajority() {
        boolean losesMetadata = chance(40);
        int survivor = losesMetadata ? spared : random.nextInt(RandomPlan.FIRST_NODES) + 1;
        if (chance(70)) {
            addAlone(any(List.of(Action.STOP, Action.KILL)), List.of(survivor));
            some(CHANGE_METADATA, random.nextInt(1, 4)).forEach(action -> add(action, nodesBut(survivor)));
        }
        maybeStopClients();
        // Without this step, the operator takes a cluster that works for a lost one.
        List<Integer> lost = nodesBut(survivor).stream()
                .filter(node -> node <= RandomPlan.FIRST_NODES || chance(40))
                .toList();
        if (losesMetadata || chance(90)) {
            addWithSequels(Action.KILL, lost);
        }
        if (losesMetadata) {
            steps.add(new PlanStep(
                    Action.LOSE_DIRECTORY, lost, "", "metadata", PlanStep.Manner.ONCE, 2 * SETTLING_SECONDS));
        }
        addAlone(Action.RECOVER_QUORUM, List.of(survivor));
        if (!losesMetadata && chance(50)) {
            addWithSequels(Action.KILL, List.of(survivor));
            addAlone(Action.RECOVER_QUORUM, List.of(lost.getFirst()));
        }
    }

    /** A node is away, and sometimes the link, the bucket or the clients too. They return during the following turns. */
    private void addAbsence() {
        some(List.of(Action.ISOLATE_STANDBY, Action.UNMOUNT_BUCKET, Action.HANG_TRANSACTION), random.nextInt(2))
                .forEach(action -> addWithSequels(action, List.of()));
        if (chance(15)) {
            addAlone(Action.STOP_CLIENTS, List.of());
        }
        addWithSequels(
                any(List.of(Action.STOP, Action.KILL, Action.CUT_POWER, Action.FREEZE, Action.ISOLATE)),
                List.of(usual));
        setPause(any(ABSENCE_SECONDS));
    }

    /** Comes before all faults, because a recovered clone rightly takes the directory of a cluster that has stopped. */
    private void addOtherCluster() {
        if (!upgrades && chance(60)) {
            addAlone(Action.GET, List.of());
            setPause(UPLOAD_SECONDS);
            addWithSequels(Action.START_CLONE, List.of());
        } else {
            addAlone(Action.SHARE_BUCKET, List.of());
            addAlone(Action.RESTORE_TOPIC, List.of());
        }
    }

    private void addSnapshot() {
        addAlone(Action.GET, List.of());
        addAlone(Action.COPY_DISK, shuffledNodes());
        setPause(UPLOAD_SECONDS);
    }

    /** Follows the manual, which asks for stopped clients until the take-over. */
    private void addRevert() {
        addAlone(Action.STOP_CLIENTS, List.of());
        setPause(random.nextInt(SETTLING_SECONDS));
        addAlone(Action.KILL, shuffledNodes());
        setPause(0);
        addAlone(Action.RESTORE_COPY, shuffledNodes());
        addAlone(Action.KEEP_UPLOADS, List.of());
        setPause(0);
    }

    /** Often two redrives run at once. */
    private void addDeadLetters() {
        addAlone(Action.REJECT_JOBS, List.of());
        if (chance(50)) {
            addCommand(Action.REDRIVE, PlanStep.Manner.BACKGROUND);
        }
        addAlone(Action.REDRIVE, List.of());
    }

    private void addFailingDisk() {
        addAlone(chance(50) ? Action.HANG_DISK : any(ofKind(Action.Kind.LASTING_FAULT)), List.of(usual));
        // The probes take their own time.
        setPause(0);
        some(CHANGE_METADATA, random.nextInt(2)).forEach(action -> add(action, nodesBut(usual)));
    }

    private void addFailover() {
        DISTURB_LINK.stream().filter(_ -> chance(50)).forEach(action -> addWithSequels(action, List.of()));
        maybeStopClients();
        if (chance(60)) {
            addWithSequels(Action.KILL, shuffledNodes());
        }
        if (chance(40) && !steps.isEmpty()) {
            setPause(DECISION_SECONDS);
        }
        addWithSequels(Action.FAIL_OVER, List.of());
    }

    private void addCommand(Action action, PlanStep.Manner manner) {
        steps.add(new PlanStep(action, List.of(), "", "", manner, 0));
    }

    private void setPause(int seconds) {
        steps.add(steps.removeLast().withPause(seconds));
    }

    private void maybeStopClients() {
        if (chance(40)) {
            addAlone(Action.STOP_CLIENTS, List.of());
        }
    }

    /** Adds an action on the first of these nodes, and the steps that prepare it. */
    private void add(Action action, List<Integer> candidates) {
        if (action == Action.DECOMMISSION && nodes < RandomPlan.MAX_NODES) {
            addAlone(Action.JOIN, List.of());
        }
        if (COPY_REPLICAS.contains(action) && chance(action == Action.DECOMMISSION ? 20 : 50)) {
            addWithSequels(Action.SLOW_COPIES, List.of());
        }
        addWithSequels(
                action,
                switch (action) {
                    case KILL, STOP, CUT_POWER -> candidates.subList(0, any(List.of(1, 2, 2, candidates.size())));
                    case STOP_IN_TURN -> shuffledNodes();
                    case MOVE -> candidates.subList(0, random.nextInt(Math.min(3, candidates.size())) + 1);
                    case EMPTY_MOUNT, COPY_DISK, LOSE_DIRECTORY, DIFFERING_FILE ->
                        candidates.stream()
                                .filter(node -> node != spared)
                                .limit(1)
                                .toList();
                    case DECOMMISSION -> List.of(features.contains(RandomPlan.Feature.GROWN) ? 1 : usual);
                    default -> candidates.subList(0, action.needs(Action.Need.NODES) ? 1 : 0);
                });
    }

    private void addAlone(Action action, List<Integer> targets) {
        steps.add(step(action, targets));
        if (action == Action.JOIN) {
            nodes = RandomPlan.MAX_NODES;
        }
    }

    private void addWithSequels(Action action, List<Integer> targets) {
        addAlone(action, targets);
        List<List<Integer>> each = targets.isEmpty()
                ? List.of(targets)
                : targets.stream().map(List::of).toList();
        for (List<Integer> target : each) {
            // Without its sequel, a fault lasts until the end of the plan.
            if (!action.sequels().isEmpty()
                    && (crisis == Crisis.FAILING_DISK || crisis == Crisis.REVERTED_DISKS || chance(85))) {
                sequels.computeIfAbsent(turn + random.nextInt(3), _ -> new ArrayList<>())
                        .add(step(any(action.sequels()), target));
            }
        }
    }

    private PlanStep step(Action action, List<Integer> targets) {
        PlanStep.Manner manner = action.isInterruptible() && random.nextBoolean()
                ? any(List.of(PlanStep.Manner.values()))
                : PlanStep.Manner.ONCE;
        List<PlanTopic> possible = topics.stream()
                .filter(action::suits)
                .filter(topic -> crisis != Crisis.REVERTED_DISKS || topic.has(PlanTopic.Feature.TIERING))
                .toList();
        // These steps take long themselves.
        boolean isSlow = action.kind() == Action.Kind.SIDE_TASK || action == Action.START_CLONE;
        int pause =
                action == Action.SLOW_LEADER ? PAUSES.getLast() : Math.min(any(PAUSES), isSlow ? 2 : Integer.MAX_VALUE);
        Optional<PlanTopic> topic = action.needs(Action.Need.TOPIC)
                ? Optional.of(random.nextBoolean() ? possible.getFirst() : any(possible))
                : Optional.empty();
        String value = action.choices().isEmpty() ? "" : any(action.choices());
        return new PlanStep(
                action,
                targets,
                topic.map(PlanTopic::name).orElse(""),
                value,
                manner == PlanStep.Manner.BACKGROUND && !action.canRunInBackground() ? PlanStep.Manner.ONCE : manner,
                action.kind() == Action.Kind.PREPARATION
                        ? 0
                        : NEED_TIME.contains(action) ? Math.max(pause, SETTLING_SECONDS) : pause);
    }

    /** Returns all nodes, mostly with the usual one first. */
    private List<Integer> candidates() {
        List<Integer> all = shuffledNodes();
        if (chance(65)) {
            Collections.swap(all, 0, all.indexOf(usual));
        }
        return all;
    }

    private List<Integer> nodesBut(int one) {
        return shuffledNodes().stream().filter(node -> node != one).toList();
    }

    private List<Integer> shuffledNodes() {
        return shuffled(IntStream.rangeClosed(1, nodes).boxed().toList());
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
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
