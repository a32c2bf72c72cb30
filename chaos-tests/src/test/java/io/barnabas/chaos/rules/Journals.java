package io.barnabas.chaos.rules;

import io.barnabas.chaos.rules.check.Inspection;
import io.barnabas.chaos.rules.check.Judgement;
import io.barnabas.chaos.rules.check.NothingLost;
import io.barnabas.chaos.rules.check.NothingSkipped;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.rules.history.JournalHistory;
import io.barnabas.chaos.rules.history.JournalWriter;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/** Judges facts as {@code chaos replay} does, after they were written as a journal. */
final class Journals {

    private Journals() {}

    static List<Judgement> judge(List<Fact> facts) {
        StringWriter text = new StringWriter();
        try (JournalWriter writer = new JournalWriter(text)) {
            for (Fact fact : facts) {
                writer.write(new Event.Noted(0, fact));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Promises.examine(new JournalHistory(() -> new StringReader(text.toString())))
                .tried();
    }

    /** Returns the facts with the events that end a run. */
    static List<Fact> finished(List<Fact> facts) {
        return Stream.concat(
                        facts.stream(),
                        Stream.of(new Fact.Checkpoint(), Inspection.INTERNAL_ERRORS.found(1, List.of())))
                .toList();
    }

    /** Leaves out that the last consumer skips a record which is lost. */
    static List<Judgement> failed(List<Judgement> all) {
        boolean isLost =
                all.stream().anyMatch(one -> !one.passed() && one.promise().equals(new NothingLost().promise()));
        return all.stream()
                .filter(one -> !one.passed() && !(isLost && one.promise().equals(new NothingSkipped().promise())))
                .toList();
    }
}
