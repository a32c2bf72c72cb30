package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Fact;
import java.util.List;

/**
 * The result of one checker.
 *
 * @param promise the checker's promise
 * @param checked the number of checked items (records, reads, responses); 0 means that the run did not test the promise
 * @param broken the number of violations
 * @param violations the first violations
 * @param undecided the reasons why parts of the run could not be checked
 * @param figures sentences with what the checker has measured
 */
public record Judgement(
        String promise,
        long checked,
        long broken,
        List<Violation> violations,
        List<String> undecided,
        List<String> figures) {

    public Judgement {
        violations = List.copyOf(violations);
        undecided = List.copyOf(undecided);
        figures = List.copyOf(figures);
    }

    /** Creates a result without figures. */
    public Judgement(String promise, long checked, long broken, List<Violation> violations, List<String> undecided) {
        this(promise, checked, broken, violations, undecided, List.of());
    }

    public static Judgement of(Fact.Checked fact) {
        return new Judgement(
                fact.promise(),
                fact.checked(),
                fact.broken(),
                fact.violations().stream()
                        .map(what -> new Violation(fact.promise(), what, Place.of("cluster"), List.of()))
                        .toList(),
                fact.undecided(),
                fact.figures());
    }

    /** Returns this result for the journal. */
    public Fact.Checked fact() {
        return new Fact.Checked(
                promise,
                checked,
                broken,
                violations.stream().map(Violation::what).toList(),
                undecided,
                figures);
    }

    /** Returns whether there is no violation and nothing undecided. */
    public boolean passed() {
        return broken == 0 && undecided.isEmpty();
    }

    /**
     * One violation of a promise.
     *
     * @param promise the promise
     * @param what a description for an operator
     * @param place the affected object, offset and value
     * @param proof the events that show it, in the order of the history; a read has only the relevant records
     */
    public record Violation(String promise, String what, Place place, List<Event> proof) {

        public Violation {
            proof = List.copyOf(proof);
        }
    }
}
