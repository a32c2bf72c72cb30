package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Observer;
import io.barnabas.chaos.rules.history.Operation;
import io.barnabas.chaos.rules.history.Result;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/** The scheduled records of one topic, with their cancellations and deliveries. */
final class DelayedRecords implements Observer {

    /** A record that was sent to the schedule. */
    record Scheduled(Call.Schedule call, Operation operation) {

        Place place() {
            return Place.ofValue(call.partition(), call.value());
        }

        @Override
        public String toString() {
            return "value " + call.value() + " of " + call.partition();
        }
    }

    /** One record of a read. */
    record Delivery(Operation read, Call.Receive call, Answer.Received answer, int index) {

        TopicPartition partition() {
            return call.partition();
        }

        long offset() {
            return answer.records().offset(index);
        }

        long value() {
            return answer.records().value(index);
        }

        /** Returns the events of the read, with only this record. */
        List<Event> events() {
            Answer one =
                    new Answer.Received(answer.wallClockMs(), answer.records().slice(index, index + 1));
            return List.of(
                    read.invocation(),
                    new Event.Completion(
                            read.completion().timeNs(), read.completion().operation(), new Result.Ok(one)));
        }

        @Override
        public String toString() {
            return "offset " + offset() + " of " + partition();
        }
    }

    private final Map<Long, Scheduled> byValue = new LinkedHashMap<>();
    private final Map<Long, List<Operation>> cancellationsByKey = new HashMap<>();
    private final Map<Long, List<Delivery>> deliveriesByValue = new HashMap<>();

    @Override
    public void completed(Operation operation) {
        switch (operation.call()) {
            case Call.Schedule schedule -> {
                byValue.put(schedule.value(), new Scheduled(schedule, operation));
                if (schedule.replaces()) {
                    addCancellation(schedule.key(), operation);
                }
            }
            case Call.Cancel cancel -> addCancellation(cancel.key(), operation);
            case Call.Receive receive
            when operation.result() instanceof Result.Ok(Answer.Received received) ->
                IntStream.range(0, received.records().size())
                        .mapToObj(index -> new Delivery(operation, receive, received, index))
                        .forEach(delivery -> deliveriesByValue
                                .computeIfAbsent(delivery.value(), _ -> new ArrayList<>(2))
                                .add(delivery));
            default -> {}
        }
    }

    private void addCancellation(long key, Operation operation) {
        if (!operation.isFailed()) {
            cancellationsByKey.computeIfAbsent(key, _ -> new ArrayList<>(1)).add(operation);
        }
    }

    Collection<Scheduled> scheduled() {
        return byValue.values();
    }

    /** Returns each time that a record was read, in the order of the reads. */
    List<Delivery> deliveries(Scheduled record) {
        return deliveriesByValue.getOrDefault(record.call().value(), List.of());
    }

    /** Returns the first read of a record by a consumer that has followed the topic. */
    Optional<Delivery> arrival(Scheduled record) {
        return deliveries(record).stream()
                .filter(delivery -> !delivery.call().isLast())
                .findFirst();
    }

    /** Returns the first read of each value that was never scheduled. */
    Stream<Delivery> phantoms() {
        return deliveriesByValue.entrySet().stream()
                .filter(value -> !byValue.containsKey(value.getKey()))
                .map(value -> value.getValue().getFirst());
    }

    /** Returns the later calls that cancel or replace a record's key, and may have taken effect. */
    List<Operation> cancellations(Scheduled record) {
        long number = record.operation().invocation().operation();
        return cancellationsByKey.getOrDefault(record.call().key(), List.of()).stream()
                .filter(operation -> operation.invocation().operation() > number)
                .toList();
    }

    /** Returns when a schedule or a cancellation was acknowledged, in milliseconds since 1970. */
    static OptionalLong acknowledgedMs(Operation operation) {
        return operation.result() instanceof Result.Ok(Answer.Scheduled(long timeMs))
                ? OptionalLong.of(timeMs)
                : OptionalLong.empty();
    }

    /** Returns the events of a record's schedule, followed by others. */
    static List<Event> proof(Scheduled record, List<Event> more) {
        return Stream.concat(record.operation().events().stream(), more.stream())
                .toList();
    }
}
