package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Collects a checker's findings. It counts all violations, and keeps the first {@value #KEPT}. */
public final class Findings {

    /** The maximum number of violations that are kept. */
    public static final int KEPT = 100;

    private final String promise;
    private final List<Judgement.Violation> violations = new ArrayList<>();
    private final List<String> undecided = new ArrayList<>();
    private final List<String> figures = new ArrayList<>();
    private long checked;
    private long broken;

    /** Creates an empty collection for the checker of a promise. */
    public Findings(String promise) {
        this.promise = promise;
    }

    /** Counts one checked item. */
    public void checked() {
        checked++;
    }

    /** Counts several checked items. */
    public void checked(long more) {
        checked += more;
    }

    /** Adds a violation whose proof {@link Evidence} finds by its place. */
    public void broken(String what, Place place) {
        broken(what, place, List.of());
    }

    /** Adds a violation with the events that prove it. */
    public void broken(String what, Place place, List<Event> proof) {
        broken++;
        if (violations.size() < KEPT) {
            violations.add(new Judgement.Violation(promise, what, place, proof));
        }
    }

    /** Adds a sentence that says what cannot be checked. */
    public void undecided(String why) {
        if (undecided.size() < KEPT) {
            undecided.add(why);
        }
    }

    /** Adds a sentence with a measurement. */
    public void measured(String figure) {
        figures.add(figure);
    }

    /** Adds the result for a part of the run, with a new text for each violation. */
    public void add(Judgement part, Function<Judgement.Violation, String> text) {
        checked += part.checked();
        broken += part.broken() - part.violations().size();
        part.violations().forEach(violation -> broken(text.apply(violation), violation.place(), violation.proof()));
        part.undecided().forEach(this::undecided);
        figures.addAll(part.figures());
    }

    /** Returns all findings. */
    public Judgement judgement() {
        return new Judgement(promise, checked, broken, violations, undecided, figures);
    }
}
