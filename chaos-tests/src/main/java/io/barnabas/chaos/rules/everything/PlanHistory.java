package io.barnabas.chaos.rules.everything;

import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.History;
import io.barnabas.chaos.rules.history.Transcript;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Turns the records of a plan into a history for the common checkers. It applies the losses and repetitions that the manual allows. */
final class PlanHistory {

    /** No key has this number. */
    private static final long NEVER_SENT = 0;

    private final Observations seen;
    private final FinalState state;
    private final Transcript transcript = new Transcript(Set.of());

    private final List<Transcript.Read> reading = new ArrayList<>();

    private PlanHistory(Observations seen, FinalState state) {
        this.seen = seen;
        this.state = state;
    }

    static History of(Observations seen, FinalState state) {
        PlanHistory history = new PlanHistory(seen, state);
        Map<String, Write> acknowledged =
                seen.acknowledged().stream().collect(Collectors.toMap(Write::key, write -> write));
        seen.answers()
                .attempts()
                .forEach(attempt -> history.add(attempt, Optional.ofNullable(acknowledged.get(attempt.key()))));
        if (state.isCommitted()) {
            history.addTransactions();
        }
        history.addUnknownKeys();
        return history.transcript.endWith(history.reading);
    }

    private void add(Attempt attempt, Optional<Write> acknowledged) {
        List<FinalState.Position> found = state.find(attempt.key());
        Set<Excuse.Kind> excuses = seen.excuses(attempt.topic(), attempt.sentMs());
        Optional<Write> placed = acknowledged.filter(Write::hasOffset);
        // A producer may repeat a record after a failover. A scheduled record is delivered again if the note of its
        // delivery is lost.
        boolean mayRepeat = placed.isPresent() ? excuses.contains(Excuse.Kind.FAILOVER) : !excuses.isEmpty();
        // The producer learns the partition only from the acknowledgement.
        int partition = placed.map(Write::partition)
                .orElse(found.isEmpty() ? 0 : found.getFirst().partition().partition());
        Call.Send send = new Call.Send(
                new TopicPartition(attempt.topic(), partition),
                attempt.origin().session(),
                attempt.number(),
                attempt.number(),
                Call.Send.NO_KEY,
                Call.Acks.ALL,
                !(mayRepeat && found.size() > 1));
        // A second delivery may go to a partition that was added meanwhile.
        found.stream()
                .limit(mayRepeat && placed.isEmpty() ? 1 : found.size())
                .forEach(place -> read(place, attempt.number()));
        acknowledged
                .filter(write -> !isExcused(write, excuses))
                .ifPresentOrElse(write -> transcript.required(send, write.offset()), () -> transcript.possible(send));
    }

    private boolean isExcused(Write write, Set<Excuse.Kind> excuses) {
        boolean isMissing = state.find(write.key()).isEmpty();
        if (excuses.contains(Excuse.Kind.FAILOVER) && state.saved().contains(write.key())) {
            // The failover may have announced only later losses.
            boolean wasPromised = excuses.stream().noneMatch(Excuse.Kind::isDamage)
                    && seen.excuses().stream().anyMatch(excuse -> excuse.kept().contains(write.key()));
            return !(wasPromised && isMissing);
        }
        return isMissing
                && seen.excuses().stream()
                        .anyMatch(excuse ->
                                excuse.allowsLossOf(write, seen.copies().reduced()));
    }

    private void addTransactions() {
        Set<String> aborted =
                seen.writes().stream().filter(Write::isAborted).map(Write::key).collect(Collectors.toSet());
        Map<Attempt.Origin, List<Long>> others = new HashMap<>();
        for (Attempt attempt : seen.answers().attempts()) {
            if (aborted.contains(attempt.key())) {
                transcript.transaction(attempt.origin().client(), false, List.of(attempt.number()));
            } else if (attempt.origin().transaction() > 0
                    && seen.excuses(attempt.topic(), attempt.sentMs()).isEmpty()) {
                others.computeIfAbsent(attempt.origin(), _ -> new ArrayList<>()).add(attempt.number());
            }
        }
        others.forEach((origin, values) -> transcript.transaction(origin.client(), true, values));
    }

    /** Rows and the output of applications have checks of their own, since their keys are not unique. */
    private void addUnknownKeys() {
        Set<String> unknown = new HashSet<>(state.records().keySet());
        seen.answers().attempts().forEach(attempt -> unknown.remove(attempt.key()));
        seen.answers().rowChanges().forEach(change -> unknown.remove(change.key()));
        unknown.removeIf(key -> key.startsWith(FinalState.COPY));
        unknown.forEach(key -> state.find(key).forEach(place -> read(place, NEVER_SENT)));
    }

    private void read(FinalState.Position place, long value) {
        reading.add(new Transcript.Read(place.partition(), place.offset(), value));
    }
}
