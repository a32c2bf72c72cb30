package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.LagSample;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.history.Write;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Compares the reported lag with the real one, and collects the distribution of both. */
public final class LagNotUnderstated extends FactChecker {

    private record Pair(long reportedMs, long realMs) {}

    private final Map<LagSample.Series, List<Pair>> pairs = new EnumMap<>(LagSample.Series.class);
    private long toleranceMs = -1;
    private boolean wasBehind;

    public LagNotUnderstated() {
        super("a standby does not understate its lag");
    }

    @Override
    public void check(Facts facts) {
        for (Round round : facts.all(Round.class)) {
            toleranceMs = round.lagToleranceMs();
            List<Write> committed = facts.committed(round);
            for (LagSample sample : round.lag()) {
                long realMs = sample.realMs(committed);
                pairs.computeIfAbsent(sample.series(), _ -> new ArrayList<>())
                        .add(new Pair(sample.reportedMs(), realMs));
                if (sample.reportedMs() >= 0) {
                    wasBehind |= realMs > toleranceMs;
                    require(
                            sample.reportedMs() >= realMs - toleranceMs,
                            () -> facts.prefix() + "the status reported " + sample.reportedMs()
                                    + " ms, but the standby was missing a record that was acknowledged " + realMs
                                    + " ms earlier");
                }
            }
        }
    }

    @Override
    public void ended(long timeNs) {
        if (toleranceMs >= 0 && !wasBehind) {
            findings.undecided("no lag was reported while the standby was behind by more than " + toleranceMs + " ms");
        }
    }

    public List<LagFigures> figures() {
        List<LagFigures> figures = new ArrayList<>();
        pairs.forEach((series, all) -> {
            List<Pair> known =
                    all.stream().filter(pair -> pair.reportedMs() >= 0).toList();
            figures.add(new LagFigures(
                    series.text(),
                    all.size(),
                    all.size() - known.size(),
                    LagFigures.Spread.of(known.stream().mapToLong(Pair::reportedMs)),
                    LagFigures.Spread.of(known.stream().mapToLong(Pair::realMs)),
                    LagFigures.Spread.of(known.stream().mapToLong(pair -> pair.reportedMs() - pair.realMs()))));
        });
        return figures;
    }
}
