package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Call;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Checks that every client that starts during a network fault completes its task. For each fault it also reports
 * the longest wait of a running client and of a new one.
 */
public final class NewClientsServed extends ProbedFaults {

    /** The time after which a client counts as not served, even on a slow machine. */
    public static final Duration LIMIT = Duration.ofSeconds(60);

    private static final Comparator<Probe> BY_WAIT = Comparator.comparingLong(Probe::waitNs);

    @Override
    public String promise() {
        return "during a network fault, a new client is served within " + LIMIT.toSeconds() + " s";
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        for (Period fault : periods()) {
            List<Probe> covered = probes(fault.begin().timeNs(), fault.toNs()).stream()
                    .filter(probe -> covers(fault.begin().kind(), probe.call().task()))
                    .toList();
            List<Probe> started = covered.stream()
                    .filter(probe -> probe.call().isNew() && fault.contains(probe.fromNs()))
                    .toList();
            List<Probe> running =
                    covered.stream().filter(probe -> !probe.call().isNew()).toList();
            findings.measured(fault.name() + ": longest wait of a running client " + longest(running, fault)
                    + ", of a new one " + longest(started, fault));
            for (Call.Task task : Call.Task.values()) {
                if (covers(fault.begin().kind(), task)) {
                    check(fault, task, started, findings);
                }
            }
        }
        return findings.judgement();
    }

    private static void check(Period fault, Call.Task task, List<Probe> started, Findings findings) {
        List<Probe> own =
                started.stream().filter(probe -> probe.call().task() == task).toList();
        findings.checked(own.size());
        if (own.isEmpty()) {
            findings.undecided(fault.name() + ": no new client tried to " + task.words());
        }
        own.stream()
                .filter(probe -> !probe.operation().isOk() || probe.waitNs() > LIMIT.toNanos())
                .max(BY_WAIT)
                .ifPresent(worst -> findings.broken(
                        fault.name() + ": " + worst.outcome(worst.fromNs()),
                        fault.place(),
                        worst.operation().events()));
    }

    private static String longest(List<Probe> probes, Period fault) {
        return probes.stream()
                .max(BY_WAIT)
                .map(probe ->
                        seconds(probe.waitNs()) + " (" + probe.call().task().words()
                                + (probe.operation().isOk() ? "" : ", failed")
                                + (probe.toNs() > fault.toNs() ? ", beyond the repair)" : ")"))
                .orElse("unknown");
    }
}
