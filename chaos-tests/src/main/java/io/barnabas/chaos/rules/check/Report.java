package io.barnabas.chaos.rules.check;

import java.util.List;
import java.util.Locale;

/**
 * The outcome of a run.
 *
 * @param operations the number of operations that clients began
 * @param failed the number of operations that definitely failed
 * @param unknown the number of operations that may or may not have taken effect
 * @param judgements one for each promise
 * @param unavailability the measured windows of unavailability
 */
public record Report(
        long operations, long failed, long unknown, List<Judgement> judgements, Unavailability unavailability) {

    public Report {
        judgements = List.copyOf(judgements);
    }

    /** Returns the judgements of the promises that the run has tried. */
    public List<Judgement> tried() {
        return judgements.stream()
                .filter(judgement -> judgement.checked() > 0 || !judgement.passed())
                .toList();
    }

    /** Returns whether every promise was kept, and nothing is undecided. */
    public boolean passed() {
        return judgements.stream().allMatch(Judgement::passed);
    }

    /** Returns the number of violations of all promises. */
    public long broken() {
        return judgements.stream().mapToLong(Judgement::broken).sum();
    }

    /** Returns a summary in one line. */
    public String verdict() {
        long undecided = judgements.stream()
                .mapToLong(judgement -> judgement.undecided().size())
                .sum();
        Unavailability.Distribution windows = unavailability.distribution();
        return String.format(
                Locale.ROOT,
                "%s: %d operations (%d failed, %d unknown), %d violations, %d undecided, unavailable %d times, "
                        + "median %.1f ms, worst %.1f ms",
                passed() ? "passed" : broken() > 0 ? "FAILED" : "UNDECIDED",
                operations,
                failed,
                unknown,
                broken(),
                undecided,
                windows.count(),
                windows.p50Ns() / 1e6,
                windows.maxNs() / 1e6);
    }
}
