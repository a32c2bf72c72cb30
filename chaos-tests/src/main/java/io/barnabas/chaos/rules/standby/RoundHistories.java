package io.barnabas.chaos.rules.standby;

import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.History;
import io.barnabas.chaos.rules.history.Transcript;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns each reading of a round into a history for the common checkers. It sees the rounds of one run in their order. */
final class RoundHistories {

    private final Map<RecordId, Write> writes = new HashMap<>();
    private final Map<String, Long> keys = new HashMap<>();

    /** Returns the histories by the names of their logs. */
    Map<String, History> of(Round round) {
        round.writes().forEach(write -> writes.put(write.id(), write));
        Map<String, History> histories = new LinkedHashMap<>();
        histories.put("the new primary", history(round, round.readings().primary(), promised(round)));
        histories.put("the old source", history(round, round.readings().follower(), Map.of()));
        histories.put(
                "the topics of lost records", history(round, round.readings().lost(), Map.of()));
        return histories;
    }

    long abortedRecords() {
        return writes.values().stream()
                .filter(write -> write.outcome() == Write.Outcome.ABORTED)
                .count();
    }

    /** Returns the offsets of the records below the reported ends, and of all that the standby had before the faults. */
    private static Map<RecordId, Long> promised(Round round) {
        Map<RecordId, Long> offsets = new HashMap<>();
        round.readings()
                .before()
                .partitions()
                .values()
                .forEach(entries -> entries.forEach(entry -> offsets.put(entry.id(), entry.offset())));
        round.committed().stream()
                .filter(write -> write.offset() < round.fork(write.partition()) && !round.isReplacedBeyondFork(write))
                .forEach(write -> offsets.put(write.id(), write.offset()));
        return offsets;
    }

    private History history(Round round, Logs logs, Map<RecordId, Long> promised) {
        Map<RecordId, Write> sent = new HashMap<>(writes);
        List<Transcript.Read> reading = new ArrayList<>();
        logs.partitions().forEach((partition, entries) -> {
            for (Logs.Entry entry : entries) {
                reading.add(new Transcript.Read(
                        partition, entry.offset(), entry.id().number()));
                // The next round's clients are still writing, so their sessions and outcomes are not known yet.
                if (entry.id().round() == round.number() + 1) {
                    sent.put(
                            entry.id(),
                            new Write(
                                    entry.id(),
                                    entry.id().number(),
                                    partition,
                                    entry.key(),
                                    Write.Outcome.UNKNOWN,
                                    -1,
                                    0));
                }
            }
        });
        Transcript transcript = new Transcript(logs.compactedTopics());
        sent.forEach((id, write) -> {
            long key = keys.computeIfAbsent(write.key(), _ -> (long) keys.size());
            Call.Send send = new Call.Send(
                    write.partition(), write.session(), id.sequence(), id.number(), key, Call.Acks.ALL, true);
            Optional.ofNullable(promised.get(id))
                    .ifPresentOrElse(offset -> transcript.required(send, offset), () -> transcript.possible(send));
            if (write.outcome() == Write.Outcome.ABORTED) {
                transcript.transaction("session " + write.session(), false, List.of(id.number()));
            }
        });
        return transcript.endWith(reading);
    }
}
