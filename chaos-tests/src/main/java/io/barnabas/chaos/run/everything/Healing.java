package io.barnabas.chaos.run.everything;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.chaos.rules.everything.Excuse;
import io.barnabas.chaos.rules.everything.PlanStep;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Ends all faults, and follows the advice of {@code status} until it exits with 0. For one thread. */
final class Healing {

    private static final long TIMEOUT_MS = 150_000;

    /** The operator acts when {@code status} has reported the same problems for this long. */
    private static final long ADVICE_AFTER_MS = 10_000;

    private static final long NO_QUORUM_MS = 45_000;
    private static final long START_MS = 20_000;
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Pattern ADVICE = Pattern.compile("'barnabas ([^']+)'");

    /** Commands that change nothing, or that the operator would have to complete. */
    private static final Pattern NO_REMEDY =
            Pattern.compile("(\\S+ )?(status|list|describe|export|start)\\b.*|node decommission|partition move");

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Site site;
    private final Ledger ledger;
    private final Machines machines;
    private final Set<Integer> members;
    private boolean hasRecoveredQuorum;

    Healing(Site site, Ledger ledger) {
        this.site = site;
        this.ledger = ledger;
        this.machines = site.machines();
        this.members = machines.members();
    }

    /** Returns whether the cluster has become healthy. */
    boolean run() throws InterruptedException {
        site.bucket().mount();
        for (int node : machines.installed()) {
            machines.reconnect(node);
            machines.thaw(node);
            site.cluster().clock(node).shift(Duration.ZERO);
            site.cluster().node(node).freeDisk();
        }
        startAll();
        if (site.recoveries().rejoinOthers()) {
            startAll();
        }
        boolean isHealthy = followStatus();
        site.recoveries().noteEndOfHistories();
        return isHealthy;
    }

    private void startAll() throws InterruptedException {
        members.forEach(machines::start);
        long deadlineMs = nowMs() + START_MS;
        while (nowMs() < deadlineMs
                && members.stream().map(site.cluster()::node).anyMatch(node -> node.isRunning() && !node.serves())) {
            Thread.sleep(Duration.ofMillis(500));
        }
    }

    private boolean followStatus() throws InterruptedException {
        long deadlineMs = nowMs() + TIMEOUT_MS;
        String lastStatus = "";
        List<String> problems = List.of();
        long sinceMs = nowMs();
        while (nowMs() < deadlineMs) {
            Terminal.Result status = site.terminal().run("status --output json", Terminal.Wait.USUAL);
            JsonNode findings = findings(status.output());
            lastStatus =
                    findings.isEmpty() ? status.output().strip() : String.join(" ", findings.findValuesAsText("text"));
            if (status.exit() == 0) {
                return true;
            }
            List<String> kinds = findings.findValuesAsText("kind");
            boolean hasQuorum = !kinds.isEmpty() && !kinds.contains("no_quorum");
            List<String> current = hasQuorum ? kinds : List.of();
            if (!current.equals(problems)) {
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

    private static JsonNode findings(String output) {
        try {
            return JSON.readTree(output.substring(Math.max(0, output.indexOf('{'))))
                    .path("findings");
        } catch (IOException e) {
            return JSON.missingNode();
        }
    }

    private void follow(JsonNode findings) throws InterruptedException {
        List<String> commands = findings.findValuesAsText("advice").stream()
                .flatMap(this::commands)
                .filter(command -> !NO_REMEDY.matcher(command).matches())
                .distinct()
                .toList();
        for (String command : commands) {
            // On a terminal, the operator would type the confirmation.
            String confirmed =
                    command.matches("(partition re|topic alter|quorum confirm).*") ? command + " --yes" : command;
            site.recoveries()
                    .noteLosses(site.terminal().run(confirmed, Terminal.Wait.USUAL), Excuse.Kind.ADVISED_RECOVERY);
        }
    }

    /** Returns the commands that an advice names. To repeat one, the operator takes its arguments from the shell's history. */
    private Stream<String> commands(String advice) {
        Stream<String> named = ADVICE.matcher(advice).results().map(command -> command.group(1));
        return advice.contains("run it again")
                ? named.flatMap(words -> site.terminal().unfinished(words).stream())
                : named;
    }

    /** Recovers the quorum once, if voters may have lost their metadata, and returns whether it did. */
    private boolean recoverQuorum() throws InterruptedException {
        Optional<Integer> intact =
                members.stream().filter(node -> !site.disks().wasChanged(node)).findFirst();
        if (hasRecoveredQuorum
                || intact.isEmpty()
                || machines.installed().stream().noneMatch(site.disks()::wasChanged)) {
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
