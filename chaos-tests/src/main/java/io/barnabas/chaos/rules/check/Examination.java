package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.History;
import io.barnabas.chaos.rules.history.Observer;
import io.barnabas.chaos.rules.history.Operation;
import io.barnabas.chaos.rules.history.Replay;
import java.util.ArrayList;
import java.util.List;

/** Runs all checkers on the history of a run. */
public final class Examination {

    private Examination() {}

    /**
     * Reads the history once, or twice when a violation needs evidence.
     *
     * @param checkers new checkers, one for each promise
     * @param unavailability a new instance, which observes the history too
     * @throws IllegalArgumentException when the events are not a valid history
     */
    public static Report of(
            History history, List<? extends Checker> checkers, Unavailability unavailability, Observer... others) {
        LogRecords log = new LogRecords();
        Counts counts = new Counts();
        List<Observer> observers = new ArrayList<>(List.of(others));
        observers.add(log);
        observers.addAll(checkers);
        observers.add(unavailability);
        observers.add(counts);
        long operations = Replay.of(history, observers);
        List<Judgement> judgements =
                checkers.stream().map(checker -> checker.judge(log)).toList();
        return new Report(
                operations, counts.failed, counts.unknown, Evidence.gather(history, judgements), unavailability);
    }

    private static final class Counts implements Observer {
        private long failed;
        private long unknown;

        @Override
        public void completed(Operation operation) {
            if (operation.isFailed()) {
                failed++;
            } else if (!operation.isOk()) {
                unknown++;
            }
        }
    }
}
