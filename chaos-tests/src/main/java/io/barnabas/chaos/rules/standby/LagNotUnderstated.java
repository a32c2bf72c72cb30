package io.barnabas.chaos.rules.standby;

import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Place;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Compares the reported lag with the real one, and collects the distribution of both. */
final class LagNotUnderstated implements RoundChecker {

    private record Pair(OptionalLong reportedMs, long realMs) {}

    private final long toleranceMs;
    private final Map<LagSample.Series, List<Pair>> pairs = new EnumMap<>(LagSample.Series.class);
    private boolean wasBehind;

    LagNotUnderstated(long toleranceMs) {
        this.toleranceMs = toleranceMs;
    }

    @Override
    public String promise() {
        return "the reported lag is at most " + toleranceMs + " ms below the real lag";
    }

    @Override
    public void check(Round round, Findings findings) {
        List<Write> committed = round.committed();
        for (LagSample sample : round.lag()) {
            long realMs = sample.realMs(committed);
            pairs.computeIfAbsent(sample.series(), _ -> new ArrayList<>()).add(new Pair(sample.reportedMs(), realMs));
            sample.reportedMs().ifPresent(reportedMs -> {
                findings.checked();
                wasBehind |= realMs > toleranceMs;
                if (reportedMs < realMs - toleranceMs) {
                    findings.broken(
                            round.says("the status reported " + reportedMs
                                    + " ms, but the standby was missing a record that was acknowledged " + realMs
                                    + " ms earlier"),
                            Place.of(sample.series().text()));
                }
            });
        }
    }

    @Override
    public Optional<String> undecided() {
        return wasBehind
                ? Optional.empty()
                : Optional.of("no lag was reported while the standby was behind by more than " + toleranceMs + " ms");
    }

    List<LagFigures> figures() {
        List<LagFigures> figures = new ArrayList<>();
        pairs.forEach((series, all) -> {
            List<Pair> known =
                    all.stream().filter(pair -> pair.reportedMs().isPresent()).toList();
            figures.add(new LagFigures(
                    series.text(),
                    all.size(),
                    all.size() - known.size(),
                    LagFigures.Spread.of(
                            known.stream().mapToLong(pair -> pair.reportedMs().orElseThrow())),
                    LagFigures.Spread.of(known.stream().mapToLong(Pair::realMs)),
                    LagFigures.Spread.of(
                            known.stream().mapToLong(pair -> pair.reportedMs().orElseThrow() - pair.realMs()))));
        });
        return figures;
    }
}
