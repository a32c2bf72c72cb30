package io.barnabas.chaos.rules.check;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Checks the clients that wait when a network fault is repaired, and those that begin a task soon afterwards. The time
 * counts from the repair, or from the beginning of the task if that is later. For each repair it also reports the
 * longest wait.
 */
public final class ServiceResumes extends ProbedFaults {

    /** The time after a repair in which new tasks are checked, and in which an older task may still fail. */
    public static final Duration WINDOW = Duration.ofSeconds(3);

    private static final Duration LIMIT = NewClientsServed.LIMIT;

    @Override
    public String promise() {
        return "service resumes within " + LIMIT.toSeconds() + " s of the repair of the network";
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        periods().stream().filter(fault -> fault.toNs() != Long.MAX_VALUE).forEach(fault -> check(fault, findings));
        return findings.judgement();
    }

    private void check(Period fault, Findings findings) {
        long windowEndNs = fault.toNs() + WINDOW.toNanos();
        List<Probe> probes = probes(fault.toNs(), windowEndNs);
        ToLongFunction<Probe> sinceNs = probe -> Math.max(probe.fromNs(), fault.toNs());
        ToLongFunction<Probe> waitNs = probe -> probe.toNs() - sinceNs.applyAsLong(probe);
        findings.checked(probes.size());
        probes.stream()
                .mapToLong(waitNs)
                .max()
                .ifPresent(ns -> findings.measured(fault.name() + ": longest wait after the repair " + seconds(ns)));
        probes.stream()
                .filter(probe -> waitNs.applyAsLong(probe) > LIMIT.toNanos()
                        || (!probe.operation().isOk() && (probe.fromNs() > fault.toNs() || probe.toNs() > windowEndNs)))
                .max(Comparator.comparingLong(waitNs))
                .ifPresent(worst -> findings.broken(
                        fault.name() + ": after the repair, " + worst.outcome(sinceNs.applyAsLong(worst)),
                        fault.place(),
                        worst.operation().events()));
    }
}
