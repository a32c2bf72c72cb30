package io.barnabas.chaos.run.everything;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.chaos.cluster.ClusterPair;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.rules.history.Write;
import io.barnabas.chaos.run.LinkOperator;
import io.barnabas.chaos.run.Terminal;
import io.barnabas.chaos.run.load.facts.BusyTraffic;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The standby of a plan, which takes over at most once. The operator follows the advice of commands that fail. For one thread,
 * unless a method says otherwise.
 */
final class Standby {

    static final String NAME = "standby";
    static final Duration MAX_LAG = Duration.ofSeconds(10);

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** A commit is acknowledged before its markers are written. */
    private static final long MARKER_MS = 1_000;

    private static final Pattern OVERWRITE = Pattern.compile("use (--overwrite \\S+)");
    private static final Pattern MORE_PARTITIONS =
            Pattern.compile("([\\w.-]+)'? has (\\d+) partitions on the old cluster");

    private static final Pattern DIVERGED =
            Pattern.compile("has diverged from the source.*?Affected: (?:later\\.)?([\\w.-]+):\\d");

    private final ClusterPair pair;
    private final PlanSite first;
    private final PlanSite second;
    private final LinkOperator link;
    private final PlanLedger ledger;

    /** The options that a refusal of the reverse has advised. */
    private final Set<String> advised = new TreeSet<>();

    private volatile boolean hasFailedOver;
    private boolean isReversed;
    private String lastOutput = "";

    Standby(ClusterPair pair, PlanSite first, PlanSite second, PlanLedger ledger) {
        this.pair = pair;
        this.first = first;
        this.second = second;
        this.link = new LinkOperator(first, second);
        this.ledger = ledger;
    }

    PlanSite second() {
        return second;
    }

    /** For any thread. */
    boolean hasFailedOver() {
        return hasFailedOver;
    }

    /** Returns the cluster that has the link, once it is settled. */
    PlanSite follower() {
        return hasFailedOver ? first : second;
    }

    /** Creates the link, and waits until it is current. */
    void create(RandomPlan plan) throws InterruptedException {
        // The short retention of this topic would overtake a link that is interrupted.
        String options = plan.has(RandomPlan.Feature.BUSY) ? " --topic ^(?!" + BusyTraffic.TOPIC + "$)" : "";
        // On a slow machine, a node's first login to another cluster can time out.
        int exit = Waits.INTERRUPTIBLE.poll(
                TIMEOUT,
                Duration.ZERO,
                () -> exitOf(link.create(options, Terminal.Wait.LONG)),
                code -> code == 0 || !lastOutput.contains("does not respond"));
        if (exit != 0 || !(awaitCurrent(false) || (clearGaps() && awaitCurrent(false)))) {
            throw new IllegalStateException("the link does not become current: " + lastOutput);
        }
    }

    /** On a slow machine, the short retention of a topic can overtake the link's first copy. */
    private boolean clearGaps() throws InterruptedException {
        return lastOutput.contains(LinkOperator.CLEAR_GAPS) && exitOf(link.clearGaps(Terminal.Wait.USUAL)) == 0;
    }

    void isolate(boolean isIsolated) {
        pair.setCut(isIsolated);
    }

    /** Returns whether the clients must now move to the second cluster. */
    boolean failOver(boolean drains, PlanStep.Manner manner) throws InterruptedException {
        if (hasFailedOver) {
            return false;
        }
        first.disks().noteProducerIds();
        ledger.expectLoss();
        ledger.expectMetadataLoss();
        long begunMs = ledger.nowMs();
        for (Terminal.Wait wait : Terminal.Wait.LONG.in(manner)) {
            Terminal.Result result = drains ? link.drain(DRAIN_TIMEOUT, wait) : link.failOver(wait);
            if (result.exit() == 0 && !hasFailedOver) {
                hasFailedOver = true;
                JsonNode report = result.json();
                if (!report.required("losses").isEmpty()) {
                    noteLoss(promised(report, begunMs));
                }
            }
        }
        if (!hasFailedOver) {
            noticeFailover();
        }
        return hasFailedOver;
    }

    /** Returns the keys that are older than the lags in the report of a failover, in the topics for which it names no problem. */
    private Set<String> promised(JsonNode report, long begunMs) {
        JsonNode records = report.path("lagMs");
        JsonNode topics = report.path("ageMs").path("topics");
        if (!records.isNumber() || !topics.isNumber()) {
            return Set.of();
        }
        // The first sentence names the partitions that lag.
        Set<String> named = report.path("losses")
                .valueStream()
                .map(JsonNode::asText)
                .filter(loss -> !loss.startsWith("Up to") && !loss.contains("min.insync.replicas"))
                .flatMap(loss -> Stream.of(loss.split("[^\\w-]+")))
                .collect(Collectors.toSet());
        long mirroredMs = begunMs - Math.max(records.asLong(), topics.asLong()) - MARKER_MS;
        return ledger.placed()
                .filter(write -> write.changedMs() < mirroredMs && !named.contains(write.topic()))
                .map(Write::key)
                .collect(Collectors.toSet());
    }

    /** Deletes the standby's topic of this name, as {@code link status} advises for a conflict. */
    void resolveConflict(String topic) throws InterruptedException {
        exitOf(second.terminal().run("topic delete --yes " + topic, Terminal.Wait.USUAL));
    }

    /** A command that was interrupted, or has failed, may have had its effect. */
    private void noticeFailover() throws InterruptedException {
        exitOf(link.status(" --output json", Terminal.Wait.USUAL));
        if (lastOutput.contains("\"ended\"")) {
            hasFailedOver = true;
            noteLoss(Set.of());
        }
    }

    private void noteLoss(Set<String> kept) {
        ledger.excuses.add(new Excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, Long.MAX_VALUE, kept));
    }

    /** Runs the reverse, and prepares the next attempt as a refusal advises. */
    void reverse(List<Terminal.Wait> waits) throws InterruptedException {
        for (Terminal.Wait wait : hasFailedOver ? waits : List.<Terminal.Wait>of()) {
            String options = advised.stream().map(option -> " " + option).collect(Collectors.joining());
            isReversed |= exitOf(link.reverse(options, wait)) == 0;
            OVERWRITE.matcher(lastOutput).results().forEach(advice -> advised.add(advice.group(1)));
            deleteDivergedMirror();
            for (var advice : MORE_PARTITIONS.matcher(lastOutput).results().toList()) {
                second.terminal()
                        .run(
                                "topic add-partitions " + advice.group(1) + " --total " + advice.group(2),
                                Terminal.Wait.USUAL);
            }
        }
    }

    /** Follows the advice of the last output. A mirror on the old primary may have a hole after its recovery. */
    private void deleteDivergedMirror() throws InterruptedException {
        Matcher diverged = DIVERGED.matcher(lastOutput);
        if (hasFailedOver && diverged.find() && wasRecovered(diverged.group(1))) {
            first.terminal().run("topic delete --yes " + diverged.group(1), Terminal.Wait.USUAL);
        }
    }

    private boolean wasRecovered(String topic) {
        return ledger.excuses.stream()
                .anyMatch(excuse -> excuse.kind().isDamage() && excuse.topic().equals(topic));
    }

    /** Finishes a failover with a reverse, and returns whether one cluster follows the other. */
    boolean settle() throws InterruptedException {
        if (!hasFailedOver) {
            noticeFailover();
        }
        if (!hasFailedOver || isReversed) {
            return true;
        }
        Waits.INTERRUPTIBLE.until(TIMEOUT, Duration.ZERO, () -> {
            reverse(List.of(Terminal.Wait.LONG));
            return isReversed;
        });
        if (!isReversed) {
            ledger.unresolved.add("the reverse does not succeed: " + lastOutput);
        }
        return isReversed;
    }

    /**
     * Returns whether the link is reported as current within the timeout.
     *
     * @param stopsAtProblem whether to give up when the link reports a problem
     */
    boolean awaitCurrent(boolean stopsAtProblem) throws InterruptedException {
        long deadlineMs = ledger.nowMs() + TIMEOUT.toMillis();
        while (!isCurrent()) {
            if (ledger.nowMs() > deadlineMs || (stopsAtProblem && hasProblems())) {
                return false;
            }
            deleteDivergedMirror();
            Thread.sleep(PAUSE);
        }
        return true;
    }

    boolean isCurrent() throws InterruptedException {
        LinkOperator present = hasFailedOver ? link.reversed() : link;
        return exitOf(present.status("", Terminal.Wait.USUAL)) == 0;
    }

    /** Whether the last status has reported a problem. */
    boolean hasProblems() {
        return lastOutput.contains("has problems");
    }

    /** Returns the output of the last command. */
    String lastOutput() {
        return lastOutput;
    }

    /** Keeps the output of a command, and returns its exit code. */
    private int exitOf(Terminal.Result result) {
        lastOutput = result.output().strip();
        return result.exit();
    }
}
