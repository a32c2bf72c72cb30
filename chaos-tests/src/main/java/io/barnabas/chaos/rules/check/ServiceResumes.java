package io.barnabas.chaos.rules.check;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Checks the clients that wait when a network fault is repaired, and those that begin a task soon afterwards. The time
 * counts from the repair, or from the beginning of the task if that is later.
 */
public final class ServiceResumes extends ProbedFaults {

    /** The time that a client may wait after the repair. */
    public static final Duration LIMIT = Duration.ofSeconds(3);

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
        List<Probe> probes = probes(fault.toNs(), fault.toNs() + LIMIT.toNanos());
        ToLongFunction<Probe> sinceNs = probe -> Math.max(probe.fromNs(), fault.toNs());
        ToLongFunction<Probe> waitNs = probe -> probe.toNs() - sinceNs.applyAsLong(probe);
        findings.checked(probes.size());
        probes.stream()
                .filter(probe -> waitNs.applyAsLong(probe) > LIMIT.toNanos()
                        || (probe.fromNs() > fault.toNs() && !probe.operation().isOk()))
                .max(Comparator.comparingLong(waitNs))
                .ifPresent(worst -> findings.broken(
                        fault.name() + ": after the repair, " + worst.outcome(sinceNs.applyAsLong(worst)),
                        fault.place(),
                        worst.operation().events()));
    }
}
