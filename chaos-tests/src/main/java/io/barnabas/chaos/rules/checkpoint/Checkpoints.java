package io.barnabas.chaos.rules.checkpoint;

import io.barnabas.chaos.rules.check.Checker;
import io.barnabas.chaos.rules.check.Examination;
import io.barnabas.chaos.rules.check.Findings;
import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.Place;
import io.barnabas.chaos.rules.check.Report;
import io.barnabas.chaos.rules.check.Unavailability;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.Facts;
import io.barnabas.chaos.rules.history.History;
import io.barnabas.chaos.rules.history.LogContent;
import io.barnabas.chaos.rules.history.Observer;
import io.barnabas.chaos.rules.history.Round;
import io.barnabas.chaos.rules.history.Write;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Runs the checkers on the operations of a history and at each of its checkpoints, and sums up their results by promise. */
public final class Checkpoints implements Observer {

    private final Supplier<List<Checker>> newCheckers;
    private final List<Checker> checkers;
    private final Facts facts = new Facts();
    private final Map<String, Findings> findings = new LinkedHashMap<>();
    private boolean wasRead;

    private Checkpoints(Supplier<List<Checker>> newCheckers) {
        this.newCheckers = newCheckers;
        this.checkers = newCheckers.get();
        checkers.forEach(checker -> findings(checker.promise()));
    }

    /** Judges a history, with a threshold for {@link Unavailability}. */
    public static Report examine(History history, Supplier<List<Checker>> newCheckers, long unavailableNs) {
        Checkpoints checkpoints = new Checkpoints(newCheckers);
        return checkpoints.addTo(
                Examination.of(history, checkpoints.checkers, new Unavailability(unavailableNs), checkpoints));
    }

    @Override
    public void noted(Event.Noted noted) {
        if (noted.fact() instanceof Fact.Checked checked) {
            add(Judgement.of(checked));
        } else if (noted.fact() instanceof Fact.Checkpoint) {
            wasRead = facts.log(LogContent.Role.PRIMARY).isPresent();
            checkers.forEach(checker -> checker.check(facts));
            judge("", Transcript.ofEndOffsets(facts, noted.timeNs()));
            for (LogContent log : facts.all(LogContent.class)) {
                // Outside of rounds, a reverse may be interrupted, and also saves the scheduler's own records.
                if (log.role() != LogContent.Role.SAVED
                        || facts.first(Round.class).isPresent()) {
                    judge(facts.prefix() + "in " + log.role().text() + ", ", Transcript.of(log, facts, noted.timeNs()));
                }
            }
        }
        facts.add(noted.fact());
    }

    private void judge(String prefix, History transcript) {
        for (Judgement judgement : Examination.of(transcript, newCheckers.get(), new Unavailability(Long.MAX_VALUE))
                .tried()) {
            findings(judgement.promise())
                    .add(judgement, violation -> prefix + violation.what() + recordAt(violation.place()));
        }
    }

    private String recordAt(Place place) {
        return facts.write(place.value().orElse(0))
                .map(write -> "; that is " + write)
                .orElse("");
    }

    private Report addTo(Report report) {
        report.judgements().forEach(this::add);
        List<Write> writes = facts.writes();
        boolean hasEnded = wasRead && findings.containsKey(Inspection.INTERNAL_ERRORS.promise());
        if (!writes.isEmpty() && !hasEnded && judgements().stream().allMatch(Judgement::passed)) {
            findings(Inspection.RECOVERY.promise()).undecided("the journal ends before the final checks");
        }
        long unknown = writes.stream()
                .filter(write -> write.outcome() == Write.Outcome.UNKNOWN)
                .count();
        return new Report(
                report.operations() + writes.size(),
                report.failed(),
                report.unknown() + unknown,
                judgements(),
                report.unavailability());
    }

    private void add(Judgement judgement) {
        findings(judgement.promise()).add(judgement, Judgement.Violation::what);
    }

    private Findings findings(String promise) {
        return findings.computeIfAbsent(promise, Findings::new);
    }

    private List<Judgement> judgements() {
        return findings.values().stream().map(Findings::judgement).toList();
    }
}
