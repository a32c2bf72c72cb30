package io.barnabas.chaos.rules.standby;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Judgement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All promises of a standby cluster, checked round by round. For one run and one thread. */
public final class StandbyPromises {

    private final LagNotUnderstated lag;
    private final Map<RoundChecker, Findings> findings = new LinkedHashMap<>();

    /** @param lagToleranceMs the amount by which the reported lag may be below the real one */
    public StandbyPromises(long lagToleranceMs) {
        lag = new LagNotUnderstated(lagToleranceMs);
        List.of(
                        new KeptBelowFork(),
                        new NothingAborted(),
                        new GroupsContinue(),
                        new LogsEqual(),
                        new LostRecordsSaved(),
                        new DrainLosesNothing(),
                        lag)
                .forEach(checker -> findings.put(checker, new Findings(checker.promise())));
    }

    public void check(Round round) {
        findings.forEach((checker, found) -> checker.check(round, found));
    }

    /** Returns the results of the rounds so far. */
    public List<Judgement> judgements() {
        return findings.entrySet().stream()
                .map(entry -> {
                    Judgement found = entry.getValue().judgement();
                    List<String> undecided = entry.getKey().undecided().stream().toList();
                    return new Judgement(
                            found.promise(), found.checked(), found.broken(), found.violations(), undecided);
                })
                .toList();
    }

    public List<LagFigures> lag() {
        return lag.figures();
    }
}
