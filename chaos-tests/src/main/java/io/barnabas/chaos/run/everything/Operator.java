package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.PlanText;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.everything.StepFaults;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.rules.plan.Fault;
import io.barnabas.chaos.rules.plan.Victim;
import io.barnabas.chaos.run.Machines;
import io.barnabas.chaos.run.Terminal;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Carries out the steps of a plan. For one thread. */
final class Operator {

    private static final String REAL_DISK = "real-disk";
    private static final String SNAPSHOT = "snapshot";
    private static final Duration STALL = Duration.ofSeconds(4);

    /** With these settings in force, a leader would delete nearly all records. */
    private static final Map<String, String> SHORT_RETENTION =
            Map.of("log.retention.ms", "1000", "log.roll.ms", "2000");

    private final RandomPlan plan;
    private final Clusters clusters;
    private final PlanClients clients;
    private final Topics topics;
    private final Operations operations;
    private final PassingClients passingClients;
    private final OtherClusters others;
    private final FailingJobs jobs;
    private final CaReplacement ca;
    private final PlanSite site;
    private final ChaosCluster cluster;
    private final Machines machines;
    private final Disks disks;
    private final Set<Integer> slowLeaders = new HashSet<>();
    private final Map<Integer, Long> snapshotsMs = new HashMap<>();
    private boolean mustBeAvailable;

    Operator(
            RandomPlan plan,
            Clusters clusters,
            PlanClients clients,
            Topics topics,
            OtherClusters others,
            FailingJobs jobs,
            CaReplacement ca) {
        this.ca = ca;
        this.others = others;
        this.jobs = jobs;
        this.clients = clients;
        this.plan = plan;
        this.clusters = clusters;
        this.topics = topics;
        this.operations = new Operations(plan, clusters);
        this.passingClients = new PassingClients(plan, clusters);
        this.site = clusters.first();
        this.cluster = site.cluster();
        this.machines = site.machines();
        this.disks = site.disks();
        this.mustBeAvailable = !plan.has(RandomPlan.Feature.UPGRADE);
    }

    void execute(PlanStep step) throws InterruptedException {
        clusters.commentary().say(PlanText.line(step));
        long number = clusters.ledger().recorder().faultBegins("step", List.of(PlanText.line(step)));
        carryOut(step);
        clusters.ledger().recorder().faultEnds(number);
        Thread.sleep(Duration.ofSeconds(step.pauseSeconds()));
        mustBeAvailable &= step.action().keepsTopicsAvailable();
        if (mustBeAvailable) {
            for (String failure : passingClients.writeToAll(name ->
                    plan.topics().stream().anyMatch(topic -> topic.name().equals(name)))) {
                clusters.ledger().unresolved.add("after '" + PlanText.line(step) + "', without any fault, " + failure);
                mustBeAvailable = false;
            }
        }
    }

    /** Ends what the steps have left running. */
    void finish() throws InterruptedException {
        operations.finish();
        others.stopClones();
    }

    private void carryOut(PlanStep step) throws InterruptedException {
        switch (step.action()) {
            case KILL,
                    STOP,
                    STOP_IN_TURN,
                    FREEZE,
                    CUT_POWER,
                    FILL_DISK,
                    ISOLATE,
                    CUT_LINK,
                    WRONG_MTU,
                    WRONG_CLOCK,
                    KILL_CONVERTERS,
                    FREEZE_CONVERTERS -> inject(step, step.nodes());
            case SLOW_LEADER -> slowLeaderDown(step);
            case FAST_LEADER -> {
                slowLeaders.forEach(machines::reconnect);
                slowLeaders.clear();
            }
            case UNMOUNT_BUCKET -> site.bucket().unmount();
            case MOUNT_BUCKET -> site.bucket().mount();
            case UNMOUNT_TABLES -> site.tables().unmount();
            case MOUNT_TABLES -> site.tables().mount();
            case THAW_CONVERTERS -> cluster.nodes().forEach(ChaosNode::thawConverters);
            case HANG_DISK, SLOW_DISK, READ_ONLY_DISK -> new LastingFault(clusters, step).inject();
            case COPY_DISK -> machines.whileFrozen(step.nodes(), this::takeSnapshot);
            case START_CLONE -> others.startClone();
            case STOP_CLONE -> others.stopClones();
            case FORK_CLONE -> others.forkClones();
            case KEEP_UPLOADS -> operations.keepUploads();
            case SHARE_BUCKET -> others.shareBucket();
            case RESTORE_CLUSTER -> others.restoreCluster(step.manner());
            case REJECT_JOBS -> jobs.add(step.value().equals("large"));
            case REDRIVE -> operations.redrive(step);
            case FLOOD_SPACE -> new FloodedSpace(plan, clusters).flood();
            case DELETE_TEAM_TOPIC -> topics.team().delete();
            case UNDELETE_TEAM_TOPIC -> topics.team().undelete(step.manner());
            case REVOKE -> new Revocations(plan, clusters).revoke(step);
            case REPLACE_CA -> ca.runThrough(step.value());
            case JOIN -> machines.join();
            case MOVE -> operations.move(step);
            case SET_REPLICAS -> operations.setReplicas(step);
            case ADD_PARTITIONS -> operations.addPartitions(step);
            case BALANCE -> operations.balance(step);
            case EXPORT -> operations.export(step);
            case APPLY -> {
                topics.forgetExtensions();
                operations.apply(step);
            }
            case EXTEND_RETENTION -> topics.extendRetention(step);
            case SLOW_COPIES -> topics.setCopyRate(true);
            case FAST_COPIES -> topics.setCopyRate(false);
            case STOP_CLIENTS -> clients.setPaused(true);
            case FINISH_UPGRADE -> operations.finishUpgrade(step);
            case HANG_TRANSACTION -> passingClients.hangTransaction();
            case WRITE_TO_STANDBY -> passingClients.writeToStandby();
            case GET -> operations.get(step.topic(), false);
            case RESTORE_TOPIC -> operations.restore(step);
            case RECREATE_TOPIC -> topics.recreate(step);
            case BURST -> passingClients.burst(step.value());
            case RECOVER_PARTITIONS -> site.recoveries().recoverPartitions(step.topic(), step.manner());
            case ISOLATE_STANDBY -> standby().isolate(true);
            case RECONNECT_STANDBY -> standby().isolate(false);
            case CRASH_STANDBY -> {
                standby().second().nemesis().inject(new Fault.PowerLoss(new Victim.Everyone(), draw()));
                standby().second().machines().start(1);
            }
            case FAIL_OVER, SWITCH_OVER -> {
                topics.forgetExtensions();
                if (standby().failOver(step.action() == Action.SWITCH_OVER, step.manner())) {
                    clients.followFailover(step.value().equals("forget-producers"));
                }
            }
            case REVERSE -> standby().reverse(Terminal.Wait.USUAL.in(step.manner()));
            default -> {
                for (int node : step.nodes()) {
                    carryOutOn(node, step);
                }
            }
        }
    }

    private void slowLeaderDown(PlanStep step) throws InterruptedException {
        Optional<Integer> leader = topics.leader(step.topic());
        clusters.commentary().say("  " + leader.map(node -> "node " + node).orElse("no node") + " leads");
        leader.ifPresent(node -> {
            slowLeaders.add(node);
            inject(step, List.of(node));
        });
    }

    /** Returns the actions that heal the faults. */
    private List<Runnable> inject(PlanStep step, List<Integer> nodes) {
        return StepFaults.of(step, nodes, draw()).stream()
                .map(site.nemesis()::inject)
                .toList();
    }

    private Standby standby() {
        return clusters.standby().orElseThrow();
    }

    private int draw() {
        return Long.hashCode(plan.seed());
    }

    private void carryOutOn(int node, PlanStep step) throws InterruptedException {
        switch (step.action()) {
            case START -> machines.start(node);
            case UPGRADE -> machines.upgrade(node);
            case REUSE_NODE -> operations.reuse(node);
            case THAW -> machines.thaw(node);
            case FREE_DISK -> machines.freeDisk(node);
            case STALL_DISK -> {
                List<Runnable> healing = inject(step, List.of(node));
                try {
                    Thread.sleep(STALL);
                } finally {
                    healing.forEach(Runnable::run);
                }
            }
            case RECONNECT -> machines.reconnect(node);
            case RESET_CLOCK -> cluster.clock(node).shift(Duration.ZERO);
            case EMPTY_MOUNT -> {
                takeDown(node);
                disks.takeCopy(node, REAL_DISK);
                disks.replace(node);
                machines.startOnEmptyDisk(node);
            }
            case RETURN_DISK -> restore(node, REAL_DISK);
            case RESTORE_COPY -> {
                clients.awaitPause();
                clusters.ledger().expectLoss();
                if (restore(node, SNAPSHOT)) {
                    disks.loseCommits(node, compactedAndOpenAt(Objects.requireNonNull(snapshotsMs.get(node))));
                    clusters.ledger()
                            .excuses
                            .add(new Excuse(Excuse.Kind.OUTDATED_DISK, Excuse.ALL_TOPICS, Long.MAX_VALUE));
                }
            }
            case LOSE_DIRECTORY -> {
                inject(step, List.of(node));
                machines.freeDisk(node);
                disks.loseDirectory(node, step.value());
                machines.start(node);
            }
            case DIFFERING_FILE -> machines.restartWith(node, SHORT_RETENTION);
            case RECOVER_QUORUM -> site.recoveries().recoverQuorum(node, step.manner());
            case DECOMMISSION -> operations.decommission(node, step);
            default -> throw new IllegalArgumentException(step.action() + " is not an action on one node");
        }
    }

    private void takeDown(int node) {
        machines.kill(List.of(node));
        machines.freeDisk(node);
    }

    private boolean restore(int node, String copy) {
        boolean exists = disks.hasCopy(node, copy);
        if (exists) {
            clusters.ledger().expectMetadataLoss();
            takeDown(node);
            // A reverse moves records to other logs, which an earlier copy lacks although it has their keys.
            if (copy.equals(REAL_DISK)
                    || clusters.standby().filter(Standby::hasFailedOver).isPresent()) {
                disks.restoreWithOtherLogs(node, copy);
            } else {
                disks.restoreCopy(node, copy);
            }
            machines.start(node);
        }
        return exists;
    }

    private void takeSnapshot(int node) {
        if (!disks.hasCopy(node, SNAPSHOT)) {
            snapshotsMs.put(node, clusters.ledger().nowMs());
            disks.takeCopy(node, SNAPSHOT);
        }
    }

    /** Returns the keys in compacted topics whose transactions were open at a time, and were committed later. */
    private Set<String> compactedAndOpenAt(long timeMs) {
        Set<String> compacted = plan.topicsWith(PlanTopic.Feature.COMPACTION).stream()
                .map(PlanTopic::name)
                .collect(Collectors.toSet());
        return clusters.ledger()
                .placed()
                .filter(write ->
                        compacted.contains(write.topic()) && write.origin().transaction() != 0)
                .filter(write -> write.sentMs() <= timeMs && timeMs <= write.changedMs())
                .map(Write::key)
                .collect(Collectors.toSet());
    }
}
