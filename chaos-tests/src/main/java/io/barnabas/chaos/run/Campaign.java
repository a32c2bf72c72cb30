package io.barnabas.chaos.run;

import io.barnabas.chaos.rules.check.InjectedFaults;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.NewClientsServed;
import io.barnabas.chaos.rules.check.ProbedFaults;
import io.barnabas.chaos.rules.check.ServiceResumes;
import io.barnabas.chaos.rules.check.Unavailability;
import io.barnabas.chaos.rules.plan.Plan;
import io.barnabas.chaos.rules.plan.Step;
import io.barnabas.chaos.run.load.ProbeLoad;
import io.barnabas.chaos.run.load.Recorder;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * The steps of scenarios: it injects and heals the faults on time, and waits for the cluster to recover. For one thread and
 * one use.
 */
final class Campaign {

    /** On two cores that the workloads and a bucket keep busy, a restarted node has needed 40 s to rejoin the ISR. */
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    private static final Duration CALMING = Duration.ofSeconds(30);
    private static final long PROMPT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long CALM_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration BETWEEN_HEALINGS = Duration.ofSeconds(1);

    private final ActiveFaults active;
    private final Victims victims;
    private final Recorder recorder;
    private final LiveFigures figures;
    private final Commentary commentary;
    private final Optional<ProbeLoad> probes;
    private final InjectedFaults faults;
    private long beginNs;

    /** The time from which the steps of the present scenario count. */
    private long shiftedNs;

    private long nextProgressNs;
    private String scenario = "";
    private String turn = "";

    /** The kind of the last fault. */
    private String kind = "";

    private boolean recovered = true;

    Campaign(
            Plan plan,
            ActiveFaults active,
            Victims victims,
            Recorder recorder,
            LiveFigures figures,
            Commentary commentary,
            Optional<ProbeLoad> probes) {
        this.probes = probes;
        this.active = active;
        this.victims = victims;
        this.recorder = recorder;
        this.figures = figures;
        this.commentary = commentary;
        this.faults = new InjectedFaults(plan);
    }

    /** Makes now the time from which the steps count. */
    void start() {
        beginNs = System.nanoTime();
        shiftedNs = beginNs;
        nextProgressNs = beginNs + PROGRESS_NS;
    }

    /**
     * Heals all faults as far as possible.
     *
     * @return whether the cluster was available again each time
     */
    boolean finish() {
        healAll();
        recorder.turnBegins("");
        waitUntil(System.nanoTime() + CALM_NS);
        return recovered;
    }

    /** Returns the result of the check that a fault of each scenario was injected. */
    Judgement judgement(List<String> named) {
        return faults.judgement(named);
    }

    /**
     * Executes a step. When the cluster or a command is slow, the later steps of the scenario are postponed, so that
     * faults keep their durations. A fault that would begin after the end of its turn is skipped, unless its scenario has had none.
     *
     * @return false if the cluster is not available although it should be
     */
    boolean execute(Step step) {
        if (step instanceof Step.Begin begin && !begin.scenario().equals(scenario)) {
            scenario = begin.scenario();
            shiftedNs = beginNs;
        }
        if (skips(step)) {
            return true;
        }
        waitUntil(shiftedNs + step.at().toNanos());
        commentary.note(active.startEnded());
        return switch (step) {
            case Step.Begin begin -> begin(begin);
            case Step.Heal heal -> heal(heal);
        };
    }

    private boolean begin(Step.Begin begin) {
        if (begin.expectsService() && !serves()) {
            faults.missed(begin, "the cluster did not serve");
            return false;
        }
        kind = begin.what().kind();
        if (ProbedFaults.isProbed(kind)) {
            awaitCalm();
        }
        shiftedNs = System.nanoTime() - begin.at().toNanos();
        if (!skips(begin)) {
            if (!begin.scenario().equals(turn)) {
                turn = begin.scenario();
                recorder.turnBegins(turn);
            }
            inject(begin);
        }
        return true;
    }

    private boolean heal(Step.Heal heal) {
        if (heal.expectsService() && !serves()) {
            return false;
        }
        if (ProbedFaults.isProbed(kind)) {
            awaitProgress();
        }
        active.heal(heal.fault()).ifPresent(trouble -> commentary.say("healing is postponed: " + trouble));
        if (ProbedFaults.isProbed(kind)) {
            // Even if the run is late, the next fault must not delay the clients that this repair has to serve.
            waitUntil(System.nanoTime() + ServiceResumes.WINDOW.toNanos() + PROMPT_NS);
        }
        return true;
    }

    /** Waits until every node leads its partitions again, and no client is delayed by the last fault or a cold start. */
    private void awaitCalm() {
        await(victims::electPreferredLeaders, CALMING);
        await(() -> probes.orElseThrow().hasEnded(_ -> true, System.nanoTime() - PROMPT_NS), CALMING);
        // An election that the history shows only after the next fault has begun would count as caused by that fault.
        probes.orElseThrow().recordLeaders();
    }

    /** Waits until the clients that are at work now have been served, or have passed the limit. */
    private void awaitProgress() {
        long nowNs = System.nanoTime();
        await(
                () -> probes.orElseThrow().hasEnded(task -> ProbedFaults.covers(kind, task), nowNs),
                NewClientsServed.LIMIT);
    }

    private void await(BooleanSupplier condition, Duration limit) {
        Waits.UNCHECKED.until(limit, POLL, () -> {
            reportProgress();
            return condition.getAsBoolean();
        });
    }

    private void inject(Step.Begin begin) {
        ActiveFaults.Attempt attempt = active.begin(begin.fault(), begin.what());
        commentary.say(begin.scenario() + ": " + attempt.description());
        if (attempt.isInjected()) {
            faults.injected(begin);
        } else {
            faults.missed(begin, attempt.description());
        }
    }

    /** Returns whether a step would begin a fault too late, or heal one that never began. */
    private boolean skips(Step step) {
        return switch (step) {
            case Step.Begin begin -> faults.isTooLate(begin, Duration.ofNanos(System.nanoTime() - beginNs));
            case Step.Heal heal -> !active.isActive(heal.fault());
        };
    }

    private void healAll() {
        List<String> left = Waits.UNCHECKED.poll(
                RECOVERY,
                BETWEEN_HEALINGS,
                () -> {
                    reportProgress();
                    return active.healAll();
                },
                _ -> active.atRest());
        commentary.note(left);
        if (!active.atRest()) {
            recovered = false;
        }
        serves();
    }

    /** Waits until the cluster is available without the impaired nodes, and no fault is overdue for healing. */
    private boolean serves() {
        long start = System.nanoTime();
        long nextWordNs = start + PROGRESS_NS;
        while (true) {
            // Healing comes first, since the cluster may be waiting for it, as for the vote of a node that has joined
            // late.
            boolean isHealed = active.healOverdue();
            Optional<String> lacking = victims.lacking(active.unwell());
            if (isHealed && lacking.isEmpty()) {
                return true;
            }
            String why = lacking.orElse("a fault cannot be healed");
            if (System.nanoTime() - start > RECOVERY.toNanos()) {
                recovered = false;
                commentary.note(List.of("the cluster does not serve after " + RECOVERY.toSeconds() + " s: " + why));
                return false;
            }
            if (System.nanoTime() - nextWordNs > 0) {
                nextWordNs += PROGRESS_NS;
                commentary.say("waits: " + why);
            }
            waitUntil(System.nanoTime() + POLL.toNanos());
        }
    }

    private void waitUntil(long timeNs) {
        while (timeNs - System.nanoTime() > 0) {
            Waits.UNCHECKED.pause(Duration.ofNanos(Math.min(timeNs, nextProgressNs) - System.nanoTime()));
            reportProgress();
        }
    }

    /** Prints the figures if that is due. */
    private void reportProgress() {
        if (System.nanoTime() - nextProgressNs >= 0) {
            nextProgressNs = System.nanoTime() + PROGRESS_NS;
            progress(figures.now());
        }
    }

    private void progress(LiveFigures.Figures now) {
        Unavailability.Distribution windows = now.windows();
        commentary.say(String.format(
                Locale.ROOT,
                "%d faults (%d active), %d operations, unavailable %d times, median %.0f ms, worst %.0f ms",
                now.faults(),
                now.active(),
                now.operations(),
                windows.count(),
                windows.p50Ns() / 1e6,
                windows.maxNs() / 1e6));
    }
}
