package io.barnabas.chaos.run.everything;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.run.Machines;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;

/** Ends all faults, and follows the advice of {@code status} until it exits with 0. For one thread. */
final class Healing {

    private static final long TIMEOUT_MS = 150_000;

    /** The operator acts when {@code status} has reported the same problems for this long. */
    private static final long ADVICE_AFTER_MS = 10_000;

    private static final long NO_QUORUM_MS = 45_000;

    /** {@code status} reports a transaction without a coordinator when it has been idle for 10 s. */
    private static final long HANGING_REPORTED_MS = 25_000;

    /** The sides of a split cluster try to reach each other every 10 s. */
    private static final Duration AGREEMENT = Duration.ofSeconds(25);

    private static final int VIEW_TIMEOUT_MS = 5_000;
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Pattern OTHER_TOPIC = Pattern.compile("again with (--topic [^,]+),");
    private static final Pattern ADVICE = Pattern.compile("'barnabas ([^']+)'");

    private static final String TAKE_OVER = "storage take-over";

    /** Commands that change nothing, that the operator would have to complete, or that are meant for a clone. */
    private static final Pattern NO_REMEDY = Pattern.compile(
            "(\\S+ )?(status|list|describe|export|start)\\b.*|node decommission|partition move|restore|storage fork.*");

    /** Warnings about what the plan itself has chosen. */
    private static final Set<String> INTENDED = Set.of("few_replicas", "settings_differ");

    private final PlanSite site;
    private final PlanLedger ledger;
    private final Topics topics;
    private final Machines machines;
    private final Set<Integer> members;
    private boolean hasRecoveredQuorum;

    Healing(PlanSite site, PlanLedger ledger, Topics topics) {
        this.topics = topics;
        this.site = site;
        this.ledger = ledger;
        this.machines = site.machines();
        this.members = machines.members();
    }

    /** Returns whether the cluster has become healthy. */
    boolean run() throws InterruptedException {
        site.bucket().mount();
        site.tables().mount();
        machines.repairDisks();
        for (int node : machines.installed()) {
            machines.reconnect(node);
            machines.thaw(node);
            site.cluster().node(node).thawConverters();
            site.cluster().clock(node).shift(Duration.ZERO);
            machines.freeDisk(node);
        }
        startAll();
        if (site.recoveries().hasRecovered()) {
            confirmOneCluster();
        }
        if (site.recoveries().rejoinOthers()) {
            startAll();
        }
        boolean isHealthy = followStatus();
        if (isHealthy) {
            topics.correctSettings();
            confirmOneCluster();
        }
        site.recoveries().noteEndOfHistories();
        return isHealthy;
    }

    private void startAll() throws InterruptedException {
        members.forEach(machines::start);
        machines.awaitServing(members);
    }

    /** Notes it if {@code status} goes on exiting with 0 while the nodes serve as separate clusters. */
    private void confirmOneCluster() throws InterruptedException {
        Set<Set<Integer>> views = Waits.INTERRUPTIBLE.poll(AGREEMENT, PAUSE, this::views, seen -> seen.size() <= 1);
        for (int node : views.size() > 1 ? machines.installed() : Set.<Integer>of()) {
            if (site.cluster().node(node).serves()
                    && site.terminal()
                                    .runAt(node, "status", Terminal.Wait.USUAL)
                                    .exit()
                            == 0) {
                ledger.note(
                        Inspection.success("status at node " + node + ", with the separate clusters " + views, false));
                return;
            }
        }
    }

    /** Returns the different lists of nodes that clients get from the nodes that serve. */
    private Set<Set<Integer>> views() throws InterruptedException {
        Set<Set<Integer>> views = new HashSet<>();
        for (int node : machines.installed()) {
            if (site.cluster().node(node).serves()) {
                try (Admin admin = site.kafka()
                        .at(site.cluster().address(node))
                        .admin(Map.of("default.api.timeout.ms", VIEW_TIMEOUT_MS))) {
                    views.add(admin.describeCluster().nodes().get().stream()
                            .map(Node::id)
                            .collect(Collectors.toSet()));
                } catch (ExecutionException e) {
                    // No answer is no wrong answer.
                }
            }
        }
        return views;
    }

    private boolean followStatus() throws InterruptedException {
        // An unfinished recovery waits for throttled copies until they have stalled, and no setting can be changed
        // meanwhile.
        boolean mayWait = ledger.hasSlowCopies.get() && site.recoveries().hasRecovered();
        long deadlineMs = nowMs() + TIMEOUT_MS * (mayWait ? 2 : 1);
        String lastStatus = "";
        List<String> problems = List.of();
        long sinceMs = nowMs();
        Map<String, Long> unreported = new HashMap<>();
        while (nowMs() < deadlineMs) {
            Terminal.Result status = site.terminal().run("status --output json", Terminal.Wait.USUAL);
            JsonNode findings = status.json().path("findings");
            lastStatus =
                    findings.isEmpty() ? status.output().strip() : String.join(" ", findings.findValuesAsText("text"));
            // An objection is only a warning, but it stops all deletions in the bucket.
            if (status.exit() == 0 && findings.findValuesAsText("kind").contains("storage_objection")) {
                takeOver();
                Thread.sleep(PAUSE);
                continue;
            }
            if (status.exit() == 0) {
                List<String> aborts = site.recoveries().abortCommands();
                if (aborts.isEmpty()) {
                    return true;
                }
                unreported.keySet().retainAll(aborts);
                aborts.forEach(abort -> unreported.putIfAbsent(abort, nowMs()));
                if (nowMs() - Collections.min(unreported.values()) > HANGING_REPORTED_MS) {
                    ledger.note(Inspection.success("status, although a transaction hangs", false));
                    site.recoveries().abortTransactions();
                    return true;
                }
                Thread.sleep(PAUSE);
                continue;
            }
            unreported.clear();
            List<String> kinds = findings.findValuesAsText("kind");
            boolean hasQuorum = !kinds.isEmpty() && !kinds.contains("no_quorum");
            List<String> current = hasQuorum ? kinds : List.of();
            if (!current.equals(problems)) {
                if (problems.isEmpty()) {
                    topics.correctSettings();
                }
                problems = current;
                sinceMs = nowMs();
            } else if (nowMs() - sinceMs >= (hasQuorum ? ADVICE_AFTER_MS : NO_QUORUM_MS)) {
                if (hasQuorum) {
                    follow(findings);
                } else if (recoverQuorum()) {
                    deadlineMs = nowMs() + TIMEOUT_MS;
                }
                sinceMs = nowMs();
            }
            members.forEach(machines::start);
            Thread.sleep(PAUSE);
        }
        ledger.unresolved.add(lastStatus);
        return false;
    }

    private void follow(JsonNode findings) throws InterruptedException {
        topics.correctSettings();
        ledger.expectLoss();
        List<String> commands = findings.valueStream()
                .filter(finding -> !INTENDED.contains(finding.path("kind").asText()))
                .map(finding -> finding.path("advice").asText())
                .flatMap(this::commands)
                .filter(command -> !NO_REMEDY.matcher(command).matches())
                .map(command -> command.startsWith(TAKE_OVER) ? TAKE_OVER : command)
                .distinct()
                .toList();
        for (String command : commands) {
            if (command.equals(TAKE_OVER)) {
                takeOver();
                continue;
            }
            // On a terminal, the operator would type the confirmation.
            String confirmed = command.matches("(partition re|topic alter|quorum confirm|transaction abort).*")
                    ? command + " --yes"
                    : command;
            // On a slow machine, a restore that is interrupted each time would never end.
            Terminal.Wait wait = command.startsWith("restore ") ? Terminal.Wait.LONG : Terminal.Wait.USUAL;
            Terminal.Result result = site.terminal().run(confirmed, wait);
            site.recoveries().noteLosses(result, Excuse.Kind.ADVISED_RECOVERY);
            Matcher option = OTHER_TOPIC.matcher(result.output());
            if (option.find()) {
                site.terminal().run(command.replaceFirst("--topic \\S+", option.group(1)), Terminal.Wait.USUAL);
            }
            if (command.equals("transaction hanging")) {
                site.recoveries().abortTransactions();
            }
        }
    }

    /** Claims the directory in the bucket. The other writer was a clone, a rival side, or this cluster before most voters lost metadata. */
    private void takeOver() throws InterruptedException {
        boolean wasClone =
                site.bucket().hasClone() && site.disks().withoutMetadata().size() < 2;
        Terminal.Result result = site.terminal().run(TAKE_OVER + " --yes", Terminal.Wait.LONG);
        if (result.exit() != 0 && result.output().contains("--uploads")) {
            site.terminal().run(TAKE_OVER + " --yes --uploads " + (wasClone ? "discard" : "keep"), Terminal.Wait.LONG);
            if (!wasClone) {
                site.recoveries().noteKeptUploads();
            }
        }
    }

    /** Returns the commands that an advice names. To repeat one, the operator takes its arguments from the shell's history. */
    private Stream<String> commands(String advice) {
        Stream<String> named = ADVICE.matcher(advice).results().map(command -> command.group(1));
        return advice.contains("run it again")
                ? named.flatMap(words -> site.terminal().unfinished(words).stream())
                : named;
    }

    /** Recovers the quorum once, if most voters may have lost their metadata, and returns whether it did. */
    private boolean recoverQuorum() throws InterruptedException {
        Set<Integer> lost = site.disks().withoutMetadata();
        Optional<Integer> intact = members.stream()
                .filter(node -> !lost.contains(node) && !site.recoveries().isLeftOut(node))
                .min(Comparator.comparing(site.disks()::wasChanged));
        boolean hasFewerVoters = site.recoveries().hasRecovered() || members.size() < RandomPlan.FIRST_NODES;
        if (hasRecoveredQuorum || intact.isEmpty() || lost.size() < (hasFewerVoters ? 1 : 2)) {
            return false;
        }
        hasRecoveredQuorum = true;
        site.recoveries().recoverQuorum(intact.get(), PlanStep.Manner.ONCE);
        startAll();
        site.recoveries().rejoinOthers();
        return true;
    }

    private long nowMs() {
        return ledger.nowMs();
    }
}
