package io.barnabas.chaos.rules.standby;

import io.barnabas.chaos.rules.Promises;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.OnlyCommittedRead;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** All promises of a standby cluster, checked round by round. For one run and one thread. */
public final class StandbyPromises {

    private final LagNotUnderstated lag;
    private final RoundHistories histories = new RoundHistories();
    private final Map<String, Findings> common = new LinkedHashMap<>();
    private final Map<RoundChecker, Findings> findings = new LinkedHashMap<>();

    /** @param lagToleranceMs the amount by which the reported lag may be below the real one */
    public StandbyPromises(long lagToleranceMs) {
        lag = new LagNotUnderstated(lagToleranceMs);
        List.of(new GroupsContinue(), new LogsEqual(), new LostRecordsSaved(), new DrainLosesNothing(), lag)
                .forEach(checker -> findings.put(checker, new Findings(checker.promise())));
    }

    public void check(Round round) {
        histories.of(round).forEach((log, history) -> {
            for (Judgement judgement : Promises.tried(history)) {
                common.computeIfAbsent(judgement.promise(), Findings::new)
                        .add(round.says("in " + log + ", "), judgement);
            }
        });
        findings.forEach((checker, found) -> checker.check(round, found));
    }

    /** Returns the results of the rounds so far. */
    public List<Judgement> judgements() {
        // The histories have only the aborted transactions, of which a correct run reads no record.
        String ofAborts = new OnlyCommittedRead().promise();
        Findings aborts = new Findings(ofAborts);
        aborts.checked(histories.abortedRecords());
        List<Judgement> all = new ArrayList<>();
        common.forEach((promise, found) -> {
            if (promise.equals(ofAborts)) {
                aborts.add("", found.judgement());
            } else {
                all.add(found.judgement());
            }
        });
        if (histories.abortedRecords() == 0) {
            aborts.undecided("no transaction was aborted");
        }
        all.add(aborts.judgement());
        findings.entrySet().stream()
                .map(entry -> {
                    Judgement found = entry.getValue().judgement();
                    List<String> undecided = entry.getKey().undecided().stream().toList();
                    return new Judgement(
                            found.promise(), found.checked(), found.broken(), found.violations(), undecided);
                })
                .forEach(all::add);
        return all;
    }

    public List<LagFigures> lag() {
        return lag.figures();
    }
}
