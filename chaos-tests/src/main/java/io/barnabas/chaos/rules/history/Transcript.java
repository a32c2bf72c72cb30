package io.barnabas.chaos.rules.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Builds the history of one log after its run has ended. A failover or a recovery decides only afterwards which acknowledgements
 * still hold, so the clients of such a run cannot record their results themselves. The events have an order, but no times.
 */
public final class Transcript {

    private static final int PRODUCER = 1;
    private static final int CONSUMER = 2;

    /** A record that the final consumer has read, with its {@link Call.Send#value}. */
    public record Read(TopicPartition partition, long offset, long value) {}

    private final RecordedHistory history = new RecordedHistory();
    private final Map<TopicPartition, List<Read>> partitions = new LinkedHashMap<>();
    private final Set<Long> inTransactions = new HashSet<>();
    private long operations;

    public Transcript(Set<String> compactedTopics) {
        compactedTopics.forEach(topic -> history.add(new Event.TopicDeclared(0, topic, true, false)));
    }

    /** Adds a record that the log must have, at an offset or at {@link Answer.Sent#UNKNOWN_OFFSET}. */
    public void required(Call.Send send, long offset) {
        sent(send, new Result.Ok(new Answer.Sent(offset)));
    }

    /** Adds a record that the log may have. */
    public void possible(Call.Send send) {
        sent(send, new Result.Unknown("not acknowledged, or its loss is allowed"));
    }

    private void sent(Call.Send send, Result result) {
        partitions.computeIfAbsent(send.partition(), _ -> new ArrayList<>());
        add(PRODUCER, send, result);
    }

    /** Adds a transaction of earlier records. The log must have none of them, or all if it may have been committed. */
    public void transaction(String id, boolean mayBeCommitted, List<Long> values) {
        inTransactions.addAll(values);
        add(
                PRODUCER,
                new Call.EndTransaction(id, mayBeCommitted, values, List.of()),
                new Result.Unknown("see its records"));
    }

    /** Returns the history, which ends with a reading of the whole log. */
    public History endWith(Collection<Read> records) {
        records.stream()
                .sorted(Comparator.comparingLong(Read::offset))
                .forEach(record -> partitions
                        .computeIfAbsent(record.partition(), _ -> new ArrayList<>())
                        .add(record));
        partitions.forEach((partition, read) -> {
            add(CONSUMER, new Call.Poll(partition, 0, Call.Reading.FINAL), polled(read));
            if (!inTransactions.isEmpty()) {
                add(
                        CONSUMER,
                        new Call.PollCommitted(partition, 0, true),
                        polled(read.stream()
                                .filter(record -> inTransactions.contains(record.value()))
                                .toList()));
            }
        });
        return history;
    }

    private static Result polled(List<Read> read) {
        Records records = new Records(
                read.stream().mapToLong(Read::offset).toArray(),
                read.stream().mapToLong(Read::value).toArray(),
                new long[read.size()]);
        return new Result.Ok(new Answer.Polled(
                -1, -1, -1, read.isEmpty() ? 0 : read.getLast().offset() + 1, records));
    }

    private void add(int client, Call call, Result result) {
        history.add(new Event.Invocation(0, ++operations, client, call));
        history.add(new Event.Completion(0, operations, result));
    }
}
