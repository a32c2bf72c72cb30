package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.Machines;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;

/** Runs the commands of a plan's operations, and confirms the results that they report. For one thread. */
final class Operations {
    private static final String UNFORMATTED = "is not formatted";

    private static final Duration UPGRADE = Duration.ofSeconds(90);
    private static final Duration TAKE_OVER = Duration.ofSeconds(90);

    /** A balanced cluster has no empty node beside one with this many replicas. */
    private static final int SEVERAL_REPLICAS = 4;

    private static final Pattern FOUND = Pattern.compile("(?m)^at:(\\d+:\\d+)");

    private final RandomPlan plan;
    private final Clusters clusters;
    private final PlanLedger ledger;
    private final PlanSite first;
    private final List<Future<?>> background = new ArrayList<>();
    private final Confirmations confirmations;

    /** The topics' settings in the exported file, if they are known. */
    private Optional<Set<String>> exportedSettings = Optional.empty();

    Operations(RandomPlan plan, Clusters clusters) {
        this.plan = plan;
        this.clusters = clusters;
        this.ledger = clusters.ledger();
        this.first = clusters.first();
        this.confirmations = new Confirmations(ledger);
    }

    void move(PlanStep step) throws InterruptedException {
        String nodes = step.nodes().stream().map(String::valueOf).collect(Collectors.joining(","));
        String command = "partition move " + step.topic() + " --yes --to " + nodes;
        // The balancer may move the partition again at once.
        if (succeeds(first, step, command) && plan.balanceMode().equals("off")) {
            confirm(
                    first,
                    command,
                    step.topic(),
                    replicas -> replicas.stream().allMatch(Set.copyOf(step.nodes())::equals));
        }
    }

    void setReplicas(PlanStep step) throws InterruptedException {
        String command = "topic alter " + step.topic() + " --yes --replication-factor " + step.value();
        if (succeeds(first, step, command)) {
            confirm(
                    first,
                    command,
                    step.topic(),
                    replicas -> replicas.stream().allMatch(nodes -> nodes.size() == Integer.parseInt(step.value())));
        }
    }

    void addPartitions(PlanStep step) throws InterruptedException {
        String command = "topic add-partitions " + step.topic() + " --total " + step.value();
        if (succeeds(clusters.primary(), step, command)) {
            confirm(
                    clusters.primary(),
                    command,
                    step.topic(),
                    replicas -> replicas.size() == Integer.parseInt(step.value()));
        }
    }

    void balance(PlanStep step) throws InterruptedException {
        String command = "balance --apply";
        // An automatic balancer may begin the next move at once.
        if (succeeds(first, step, command) && !plan.balanceMode().equals("all") && !clusters.hasFailedOver()) {
            confirmations.confirm(first, command, this::isBalanced);
        }
    }

    /** Whether no move is in progress, and no member is empty while another has several replicas. */
    private boolean isBalanced(Admin admin) throws InterruptedException, ExecutionException {
        Map<Integer, Long> counts = Confirmations.replicas(
                        admin, admin.listTopics().names().get())
                .stream()
                .flatMap(Set::stream)
                .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
        return admin.listPartitionReassignments().reassignments().get().isEmpty()
                && (counts.keySet().containsAll(first.machines().members())
                        || counts.values().stream().allMatch(count -> count < SEVERAL_REPLICAS));
    }

    void decommission(int node, PlanStep step) throws InterruptedException {
        String command = "node decommission " + node + " --keep-running --yes";
        if (succeeds(first, step, command)) {
            for (PlanTopic topic : plan.topics()) {
                confirm(
                        first,
                        command,
                        topic.name(),
                        replicas -> replicas.stream().noneMatch(nodes -> nodes.contains(node)));
            }
            first.machines().retire(node);
        }
    }

    /** Empties a decommissioned node, and lets it join again as the manual says. */
    void reuse(int node) throws InterruptedException {
        Machines machines = first.machines();
        if (!machines.isRetired(node) || !machines.areReachable()) {
            return;
        }
        machines.stop(List.of(node));
        if (plan.has(RandomPlan.Feature.SECURE)) {
            reuseWithToken(node);
            return;
        }
        first.disks().replace(node);
        // The disk stays empty if no node answers, and the node must then refuse to start.
        machines.allowEnd(node, UNFORMATTED);
        for (int other : machines.members()) {
            String command = "quorum format --join " + first.cluster().address(other);
            if (first.cluster().node(other).serves()
                    && first.terminal()
                                    .runOn(node, command, Terminal.Wait.USUAL)
                                    .exit()
                            == 0) {
                machines.forbidEnd(node, UNFORMATTED);
                machines.reinstate(node);
                machines.start(node);
                return;
            }
        }
    }

    /** The token comes first, because the node may be the one that issues it. It has no addresses, so the settings list them. */
    private void reuseWithToken(int node) {
        String token = first.security().joinToken(node);
        first.disks().replace(node);
        first.cluster().configure(node, first.machines().members());
        first.security().join(node, token);
        first.machines().reinstate(node);
        first.machines().start(node);
    }

    void finishUpgrade(PlanStep step) throws InterruptedException {
        for (int node : first.machines().installed()) {
            first.machines().upgrade(node);
        }
        // Only the first attempt is made in the step's manner.
        AtomicReference<PlanStep.Manner> manner = new AtomicReference<>(step.manner());
        if (!Waits.INTERRUPTIBLE.until(
                UPGRADE,
                Duration.ZERO,
                () -> first.terminal().succeeds("upgrade finish --yes", manner.getAndSet(PlanStep.Manner.ONCE)))) {
            ledger.unresolved.add("the upgrade cannot be finished");
        }
    }

    void export(PlanStep step) throws InterruptedException {
        PlanSite site = clusters.primary();
        Optional<Set<String>> before = confirmations.ask(site, this::settings);
        boolean isExported = site.terminal().succeeds("export --only topics " + exported(), step.manner());
        exportedSettings =
                isExported && before.equals(confirmations.ask(site, this::settings)) ? before : Optional.empty();
    }

    void apply(PlanStep step) throws InterruptedException {
        String command = "apply --yes " + exported();
        if (succeeds(clusters.primary(), step, command) && exportedSettings.isPresent()) {
            Set<String> wanted = exportedSettings.get();
            confirmations.confirm(
                    clusters.primary(), command, admin -> settings(admin).containsAll(wanted));
        }
    }

    private Set<String> settings(Admin admin) throws InterruptedException, ExecutionException {
        return Confirmations.settings(
                admin, plan.topics().stream().map(PlanTopic::name).toList());
    }

    private Path exported() {
        return clusters.directory().resolve("exported.yaml").toAbsolutePath();
    }

    /**
     * Looks up the key of the topic's newest record.
     *
     * @param isQuiet whether all transactions have ended
     */
    void get(String topic, boolean isQuiet) throws InterruptedException {
        Optional<Write> newest =
                ledger.placed().filter(write -> write.topic().equals(topic)).reduce((_, last) -> last);
        if (newest.isEmpty()) {
            return;
        }
        Terminal.Result result = clusters.primary()
                .terminal()
                .run(
                        "get --timeout 10s --format at:%p:%o\\n -- " + topic + " "
                                + newest.get().key(),
                        Terminal.Wait.USUAL);
        String found = FOUND.matcher(result.output())
                .results()
                .findFirst()
                .map(place -> place.group(1))
                .orElse("");
        // A search ends at the first open transaction, and a commit is acknowledged before its markers are written.
        boolean mayBeHidden = !isQuiet
                && (plan.topic(topic).has(PlanTopic.Feature.TRANSACTIONS) || plan.has(Action.HANG_TRANSACTION));
        if (result.exit() == 0 || (result.exit() == 1 && !mayBeHidden)) {
            ledger.note(new Fact.Lookup(newest.get(), found));
        }
    }

    void restore(PlanStep step) throws InterruptedException {
        PlanSite site = clusters.primary();
        String name = step.topic() + "-restored-" + ledger.nowMs();
        String command = "restore " + site.bucket().url() + " --topic " + step.topic() + " --as " + name
                + " --config retention.ms=-1";
        Set<String> uploaded = site.bucket().keysOnNoDisk(site.disks());
        for (Terminal.Wait wait : Terminal.Wait.USUAL.in(step.manner())) {
            Terminal.Result result = site.terminal().run(command, wait);
            if (result.exit() == 0) {
                ledger.restored.add(PlanLedger.Restored.of(site, name, step.topic(), result.output(), uploaded));
                return;
            }
        }
    }

    /** Takes the directory over. The command may fail while the nodes start. */
    void keepUploads() throws InterruptedException {
        if (first.terminal().offers("storage")) {
            first.machines().awaitServing(first.machines().members());
            Terminal.Result result = Waits.INTERRUPTIBLE.poll(
                    TAKE_OVER,
                    Duration.ZERO,
                    () -> first.terminal().run("storage take-over --yes --uploads keep", Terminal.Wait.LONG),
                    last -> last.exit() == 0);
            if (result.exit() != 0) {
                ledger.unresolved.add(
                        "the directory cannot be taken over: " + result.output().strip());
            }
        }
    }

    /** Redrives the dead letters. A run that takes too long counts as interrupted, and {@link FailingJobs#check} finishes it. */
    void redrive(PlanStep step) throws InterruptedException {
        succeeds(first, step, FailingJobs.REDRIVE);
    }

    /** Waits for the commands in the background. */
    void finish() throws InterruptedException {
        for (Future<?> command : background) {
            try {
                command.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("cannot run a command: " + Causes.message(e), e);
            }
        }
    }

    private boolean succeeds(PlanSite site, PlanStep step, String command) throws InterruptedException {
        boolean hasSucceeded = false;
        if (step.manner() == PlanStep.Manner.BACKGROUND) {
            var task = new FutureTask<>(() -> site.terminal().succeeds(command, step.manner()));
            background.add(task);
            Thread.startVirtualThread(task);
        } else {
            hasSucceeded = site.terminal().succeeds(command, step.manner());
        }
        // A redrive changes nothing that other commands report.
        if (!hasSucceeded && step.action() != Action.REDRIVE) {
            confirmations.noteOpenOrder();
        }
        return hasSucceeded;
    }

    /** @param result a test of the nodes of each of the topic's partitions */
    private void confirm(PlanSite site, String command, String topic, Predicate<List<Set<Integer>>> result)
            throws InterruptedException {
        confirmations.confirm(site, command, admin -> result.test(Confirmations.replicas(admin, List.of(topic))));
    }
}
