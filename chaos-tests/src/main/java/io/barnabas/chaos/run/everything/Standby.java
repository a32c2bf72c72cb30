package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ClusterPair;
import io.barnabas.chaos.rules.everything.Excuse;
import io.barnabas.chaos.rules.everything.PlanStep;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The link between the clusters of a plan, which fails over at most once. For one thread, unless a method says otherwise. */
final class Standby {

    static final String NAME = "standby";
    static final Duration MAX_LAG = Duration.ofSeconds(10);

    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final Pattern OVERWRITE = Pattern.compile("use (--overwrite \\S+)");
    private static final Pattern MORE_PARTITIONS =
            Pattern.compile("([\\w.-]+)'? has (\\d+) partitions on the old cluster");

    private final ClusterPair pair;
    private final Site first;
    private final Site second;
    private final Ledger ledger;

    /** The options that a refusal of the reverse has advised. */
    private final Set<String> advised = new TreeSet<>();

    private volatile boolean hasFailedOver;
    private boolean isReversed;
    private String lastOutput = "";

    Standby(ClusterPair pair, Site first, Site second, Ledger ledger) {
        this.pair = pair;
        this.first = first;
        this.second = second;
        this.ledger = ledger;
    }

    Site second() {
        return second;
    }

    /** For any thread. */
    boolean hasFailedOver() {
        return hasFailedOver;
    }

    /** Returns the cluster that has the link, once it is settled. */
    Site follower() {
        return hasFailedOver ? first : second;
    }

    /** Creates the link, and waits until it is current. */
    void create() throws InterruptedException {
        if (run(second, "link create " + NAME + " --from " + first.cluster().bootstrap(), Terminal.Wait.LONG) != 0
                || !awaitCurrent(false)) {
            throw new IllegalStateException("the link does not become current: " + lastOutput);
        }
    }

    void isolate(boolean isIsolated) {
        pair.setCut(isIsolated);
    }

    /** Returns whether the clients must now move to the second cluster. */
    boolean failOver(boolean drains, PlanStep.Manner manner) throws InterruptedException {
        if (hasFailedOver) {
            return false;
        }
        String command = "link failover " + NAME + (drains ? " --drain --timeout 15s" : " --yes");
        for (Terminal.Wait wait : Terminal.Wait.LONG.in(manner)) {
            hasFailedOver |= run(second, command, wait) == 0;
        }
        if (!hasFailedOver) {
            noticeFailover();
        } else if (!lastOutput.contains("Nothing is lost")) {
            noteLoss();
        }
        return hasFailedOver;
    }

    /** A command that was interrupted, or has failed, may have had its effect. */
    private void noticeFailover() throws InterruptedException {
        run(second, "link status " + NAME + " --output json", Terminal.Wait.USUAL);
        if (lastOutput.contains("\"ended\"")) {
            hasFailedOver = true;
            noteLoss();
        }
    }

    private void noteLoss() {
        ledger.excuses.add(new Excuse(Excuse.Kind.FAILOVER, Excuse.ALL_TOPICS, Long.MAX_VALUE));
    }

    /** Runs the reverse, and prepares the next attempt as a refusal advises. */
    void reverse(List<Terminal.Wait> waits) throws InterruptedException {
        for (Terminal.Wait wait : hasFailedOver ? waits : List.<Terminal.Wait>of()) {
            String options = advised.stream().map(option -> " " + option).collect(Collectors.joining());
            isReversed |= run(second, "link reverse " + NAME + " --yes" + options, wait) == 0;
            OVERWRITE.matcher(lastOutput).results().forEach(advice -> advised.add(advice.group(1)));
            for (var advice : MORE_PARTITIONS.matcher(lastOutput).results().toList()) {
                second.terminal()
                        .run(
                                "topic add-partitions " + advice.group(1) + " --total " + advice.group(2),
                                Terminal.Wait.USUAL);
            }
        }
    }

    /** Finishes a failover with a reverse, and returns whether one cluster follows the other. */
    boolean settle() throws InterruptedException {
        if (!hasFailedOver) {
            noticeFailover();
        }
        long deadlineMs = ledger.nowMs() + TIMEOUT.toMillis();
        while (hasFailedOver && !isReversed) {
            if (ledger.nowMs() > deadlineMs) {
                ledger.unresolved.add("the reverse does not succeed: " + lastOutput);
                return false;
            }
            reverse(List.of(Terminal.Wait.LONG));
        }
        return true;
    }

    /**
     * Returns whether the link is reported as current within the timeout.
     *
     * @param stopsAtProblem whether to give up when the link reports a problem
     */
    boolean awaitCurrent(boolean stopsAtProblem) throws InterruptedException {
        long deadlineMs = ledger.nowMs() + TIMEOUT.toMillis();
        while (!isCurrent()) {
            if (ledger.nowMs() > deadlineMs || (stopsAtProblem && lastOutput.contains("has problems"))) {
                return false;
            }
            Thread.sleep(PAUSE);
        }
        return true;
    }

    boolean isCurrent() throws InterruptedException {
        return run(follower(), "link status " + NAME, Terminal.Wait.USUAL) == 0;
    }

    /** Returns the output of the last command. */
    String lastOutput() {
        return lastOutput;
    }

    private int run(Site site, String command, Terminal.Wait wait) throws InterruptedException {
        Terminal.Result result = site.terminal().run(command, wait);
        lastOutput = result.output().strip();
        return result.exit();
    }
}
