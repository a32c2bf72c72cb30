package io.barnabas.chaos.run;

import io.barnabas.chaos.attack.Attack;
import io.barnabas.chaos.attack.Newcomers;
import io.barnabas.chaos.attack.Target;
import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.cluster.ChaosNode;
import io.barnabas.chaos.rules.Promises;
import io.barnabas.chaos.rules.check.Report;
import io.barnabas.chaos.rules.history.Replay;
import io.barnabas.chaos.rules.timeline.LongestWaits;
import io.barnabas.chaos.run.load.Inspections;
import io.barnabas.chaos.run.load.Journal;
import io.barnabas.chaos.run.load.LoadContext;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.chaos.run.load.SteadyLoad;
import io.barnabas.chaos.run.load.Workloads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;

/**
 * A run of attacks. It starts a cluster of three nodes on 127.0.0.1 with a steady producer and consumer, runs the
 * attacks in sequence, reads all records back, and checks the journal. For one thread.
 */
public final class AttackRun {

    /** The turn before the first attack, which is the baseline. */
    public static final String PEACE = "no attack";

    private static final int NODES = 3;
    private static final int DISK_MB = 2_048;
    private static final long SEED = 0;
    private static final Duration RECOVERY = Duration.ofSeconds(60);
    private static final Duration READING = Duration.ofSeconds(60);
    private static final long UNANSWERED_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * The options of a run.
     *
     * @param home the unpacked distribution
     * @param directory the directory for the journal and the nodes, which is created
     * @param pressure the duration of an attack that does not end by itself
     */
    public record Options(Path home, Path directory, List<Attack> attacks, Duration pressure) {

        public Options {
            attacks = List.copyOf(attacks);
        }
    }

    /**
     * The effects of one attack.
     *
     * @param ended the nodes that exited by themselves
     * @param waits the longest waits of the steady producer and its consumer
     * @param newcomerNs the longest wait of a new client for its first response
     * @param effect the result as the attacker saw it
     */
    public record Harm(
            String attack, Set<Integer> ended, LongestWaits.Waits waits, long newcomerNs, Attack.Effect effect) {

        /**
         * Returns whether no node exited, the attacker saw no violation, and no client waited longer than the limit.
         */
        public boolean isWithin(Duration limit) {
            long longest = Math.max(newcomerNs, Math.max(waits.acknowledgement(), waits.silence()));
            return ended.isEmpty() && !effect.harm() && longest <= limit.toNanos();
        }
    }

    /**
     * The result of a run.
     *
     * @param harms one for the baseline, then one for each attack
     * @param report the checks of all promises to the steady clients
     * @param recovered whether the cluster was available again after each attack
     */
    public record Outcome(List<Harm> harms, Report report, boolean recovered) {

        public Outcome {
            harms = List.copyOf(harms);
        }

        /** Returns whether the cluster recovered, every promise was kept, and each attack stayed within the limit. */
        public boolean passed(Duration limit) {
            return recovered && report.passed() && harms.stream().allMatch(harm -> harm.isWithin(limit));
        }
    }

    /** A finished attack. The waits of the steady clients are in the journal. */
    private record Done(String attack, Set<Integer> ended, long newcomerNs, Attack.Effect effect) {}

    private final Options options;
    private final Consumer<String> tell;
    private final List<Done> done = new ArrayList<>();
    private boolean recovered = true;

    /** @param tell receives progress messages */
    public AttackRun(Options options, Consumer<String> tell) {
        this.options = options;
        this.tell = tell;
    }

    /**
     * Runs all attacks.
     *
     * @throws IllegalStateException when the cluster does not start
     */
    public Outcome run() throws InterruptedException {
        Path file = ChaosRun.journal(options.directory());
        boolean disks = options.attacks().stream().anyMatch(Attack::needsDisks);

        try (Journal journal = new Journal(file);
                ChaosCluster cluster = ChaosCluster.start(
                        new ChaosCluster.Options(
                                options.home(),
                                options.directory(),
                                NODES,
                                0,
                                false,
                                disks ? DISK_MB : 0,
                                nodeSettings(),
                                Optional.empty(),
                                _ -> Map.of(),
                                Optional.empty()),
                        tell)) {
            tell.accept(NODES + " nodes serve: " + cluster.description());
            Recorder recorder = new Recorder(System::nanoTime, journal);
            recorder.started("attacks", SEED, NODES, System.currentTimeMillis());
            runOn(cluster, recorder);
            Inspections.finish(
                    List.of(cluster), recovered ? List.of() : List.of("the cluster did not recover"), recorder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
        LongestWaits waits = new LongestWaits();
        Replay.of(Journal.of(file), List.of(waits));
        List<Harm> harms = done.stream()
                .map(one -> new Harm(one.attack(), one.ended(), waits.of(one.attack()), one.newcomerNs(), one.effect()))
                .toList();
        return new Outcome(harms, Promises.examine(Journal.of(file)), recovered);
    }

    /**
     * Turns the balancer off. The attackers' topics are led by the attacked node, so it would move the leaders of the steady
     * clients away from there, and their waits would not show the attack.
     */
    private static Map<String, String> nodeSettings() {
        Map<String, String> settings = new TreeMap<>(Workloads.NODE_SETTINGS);
        settings.put("balance.mode", "off");
        return settings;
    }

    private void runOn(ChaosCluster cluster, Recorder recorder) throws InterruptedException {
        try (Admin admin = cluster.admin();
                SteadyLoad steady = new SteadyLoad(new LoadContext(recorder, cluster.bootstrap(), SEED))) {
            Commentary commentary = new Commentary(tell, new ArrayList<>(), System.nanoTime());
            Target target = new Target(cluster, admin, options.pressure());
            Victims victims = new Victims(admin, cluster::members);
            steady.prepare(admin);
            steady.start();
            try (Newcomers newcomers = new Newcomers(target)) {
                LockSupport.parkNanos(options.pressure().toNanos());
                newcomers.takeLongest();
                recorder.turnBegins(PEACE);
                LockSupport.parkNanos(options.pressure().toNanos());
                done.add(new Done(PEACE, Set.of(), newcomers.takeLongest(), Attack.Effect.seen("")));
                for (Attack attack : options.attacks()) {
                    if (attack.needsDisks() && !cluster.hasBlockDisks()) {
                        commentary.say(attack.name() + ": skipped, needs root and loop devices");
                        continue;
                    }
                    commentary.say(attack.name() + ": " + attack.does());
                    recorder.turnBegins(attack.name());
                    long fault = recorder.faultBegins(attack.name(), List.of());
                    Attack.Effect effect = run(attack, target);
                    recorder.faultEnds(fault);
                    Set<Integer> ended = recover(cluster, target, victims, newcomers, commentary);
                    done.add(new Done(attack.name(), ended, newcomers.takeLongest(), effect));
                    commentary.say(effect.told() + (ended.isEmpty() ? "" : "; ENDED: nodes " + ended));
                }
            }
            recorder.turnBegins("");
            commentary.say("reading all records back");
            readBack(steady, commentary);
        }
    }

    private void readBack(SteadyLoad steady, Commentary commentary) throws InterruptedException {
        try {
            steady.stop();
            steady.readBack(READING);
        } catch (IllegalStateException e) {
            recovered = false;
            commentary.say(String.valueOf(e.getMessage()));
        }
    }

    /** Runs one attack. An attack that cannot continue is not a violation. */
    private static Attack.Effect run(Attack attack, Target target) throws InterruptedException {
        try {
            return attack.run(target);
        } catch (IOException e) {
            return Attack.Effect.seen("aborted: " + e);
        }
    }

    /**
     * Restarts nodes that have exited, deletes the attacker's topics, and waits until the cluster is healthy. A cluster
     * that does not recover by itself is restarted, so that the next attack finds a healthy one.
     *
     * @return the nodes that had exited
     */
    private Set<Integer> recover(
            ChaosCluster cluster, Target target, Victims victims, Newcomers newcomers, Commentary commentary)
            throws InterruptedException {
        Set<Integer> ended = new TreeSet<>();
        long deadline = System.nanoTime() + RECOVERY.toNanos();
        Optional<String> lacking = Optional.of("");
        for (int restarts = 0; lacking.isPresent() && restarts < 2; ) {
            for (int id : cluster.members()) {
                ChaosNode node = cluster.node(id);
                if (!node.isRunning()) {
                    ended.add(id);
                    node.start();
                }
            }
            lacking = target.deleteTopics()
                    ? victims.lacking(Set.of())
                    : Optional.of("the attacker's topics are still there");
            if (lacking.isEmpty() && newcomers.longestOfThoseWaiting() > UNANSWERED_NS) {
                lacking = Optional.of("a new client gets no response");
            }
            if (lacking.isPresent() && System.nanoTime() - deadline > 0) {
                recovered = false;
                commentary.say("all nodes are killed and started, since the cluster does not serve "
                        + RECOVERY.toSeconds() + " s after the attack: " + lacking.get());
                cluster.members().forEach(id -> cluster.node(id).kill());
                cluster.members().forEach(id -> cluster.node(id).start());
                deadline = System.nanoTime() + RECOVERY.toNanos();
                restarts++;
            }
            LockSupport.parkNanos(lacking.isPresent() ? POLL_NS : 0);
        }
        return ended;
    }
}
