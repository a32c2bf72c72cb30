package io.barnabas.chaos.rules.everything;

import io.barnabas.chaos.rules.check.Findings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks that acknowledged records can be read, and that their last copies are not erased. */
final class RecordsKept {

    /** A replica stores its high watermark every 5 s, and a record needs some time to be committed. */
    private static final long UNSTORED_COMMIT_MS = 8_000;

    private RecordsKept() {}

    static Findings readOnce(Observations seen) {
        Findings findings = new Findings(
                "an acknowledged record is read once, at its offset, unless its loss was allowed and announced");
        seen.wholeState().ifPresent(state -> {
            for (Write write : seen.acknowledged()) {
                findings.checked();
                problem(write, seen, state).ifPresent(problem -> write.report(findings, problem));
            }
            seen.writes().stream()
                    .filter(write -> write.isAborted()
                            && state.isCommitted()
                            && !state.find(write.key()).isEmpty())
                    .forEach(write -> write.report(findings, "was aborted, but is read"));
        });
        return findings;
    }

    private static Optional<String> problem(Write write, Observations seen, FinalState state) {
        Set<Excuse.Kind> excuses = seen.excuses(write);
        List<FinalState.Position> found = state.find(write.key());
        boolean hasFailedOver = excuses.contains(Excuse.Kind.FAILOVER);
        if (hasFailedOver && state.saved().contains(write.key())) {
            boolean wasPromised = excuses.stream().noneMatch(Excuse.Kind::isDamage)
                    && seen.excuses().stream().anyMatch(excuse -> excuse.kept().contains(write.key()));
            return wasPromised && found.isEmpty()
                    ? Optional.of(
                            "is missing on the new primary, although the failover has announced only later losses")
                    : Optional.empty();
        }
        if (found.isEmpty()) {
            if (seen.excuses().stream()
                    .anyMatch(excuse -> excuse.allowsLossOf(write, seen.copies().reduced()))) {
                return Optional.empty();
            }
            return Optional.of(
                    excuses.isEmpty()
                            ? "is missing, and no loss was announced"
                            : "is missing, which " + describe(excuses) + " does not explain");
        }
        // A producer may repeat a record after a failover. A scheduled record is delivered again if the note of its
        // delivery is lost.
        boolean mayRepeat = write.hasOffset() ? hasFailedOver : !excuses.isEmpty();
        boolean isRight = (found.size() == 1 || mayRepeat) && (!write.hasOffset() || found.contains(write.position()));
        return isRight ? Optional.empty() : Optional.of("is read at " + found);
    }

    private static String describe(Set<Excuse.Kind> excuses) {
        return excuses.stream()
                .sorted()
                .map(kind -> "the " + PlanText.word(kind).replace('-', ' '))
                .collect(Collectors.joining(" or "));
    }

    static Findings neverErased(Observations seen) {
        Findings findings = new Findings("the last copy of a record is never erased");
        for (Write write : seen.acknowledged()) {
            // A scheduled record is erased when it is delivered, so it is covered only by the first check.
            if (write.hasOffset() && !seen.copies().destroyed().contains(write.key()) && !mayBeTruncated(write, seen)) {
                findings.checked();
                if (!seen.copies().exist(write.key())) {
                    write.report(findings, "is on no disk");
                }
            }
        }
        return findings;
    }

    /** After a crash, a follower does not know that its last records were committed, so it lets an outdated leader remove them. */
    private static boolean mayBeTruncated(Write write, Observations seen) {
        return seen.excuses(write).contains(Excuse.Kind.OUTDATED_DISK)
                && seen.copies().reduced().contains(write.key())
                && seen.processes().crashesMs().stream()
                        .anyMatch(ms -> ms >= write.sentMs() && ms - write.sentMs() < UNSTORED_COMMIT_MS);
    }
}
