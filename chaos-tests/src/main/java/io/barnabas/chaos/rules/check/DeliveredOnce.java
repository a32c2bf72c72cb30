package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.check.DelayedRecords.Delivery;
import io.barnabas.chaos.rules.check.DelayedRecords.Scheduled;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * Checks that each acknowledged schedule is delivered once, to its key's partition. A record must not be delivered if its
 * transaction was aborted, or if a cancellation was acknowledged before its time. After a later cancellation it may be missing.
 */
public final class DeliveredOnce implements Checker {

    private final DelayedRecords records = new DelayedRecords();
    private final Set<TopicPartition> readToTheEnd = new HashSet<>();

    @Override
    public String promise() {
        return "a scheduled record is delivered once, unless it is cancelled";
    }

    @Override
    public void completed(Operation operation) {
        records.completed(operation);
        if (operation.isOk() && operation.call() instanceof Call.Receive receive && receive.isLast()) {
            readToTheEnd.add(receive.partition());
        }
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        Set<String> unread = new TreeSet<>();
        for (Scheduled record : records.scheduled()) {
            findings.checked();
            checkDeliveries(record, findings);
            if (!readToTheEnd.contains(record.call().partition())) {
                unread.add(record.call().partition().toString());
            } else if (isLost(record)) {
                findings.broken(
                        record + " was acknowledged and not cancelled, but it is missing from the final reading",
                        record.place(),
                        record.operation().events());
            }
        }
        records.phantoms()
                .forEach(delivery -> findings.broken(
                        delivery + " has a record that was never scheduled, or whose key or headers have changed",
                        Place.of(delivery.partition(), delivery.offset(), delivery.value()),
                        delivery.events()));
        unread.forEach(partition -> findings.undecided(partition + " has no final reading"));
        return findings.judgement();
    }

    private boolean isLost(Scheduled record) {
        return record.operation().isOk()
                && records.cancellations(record).isEmpty()
                && records.deliveries(record).stream()
                        .noneMatch(delivery -> delivery.call().isLast());
    }

    private void checkDeliveries(Scheduled record, Findings findings) {
        List<Delivery> deliveries = records.deliveries(record);
        if (deliveries.isEmpty()) {
            return;
        }
        Delivery first = deliveries.getFirst();
        Optional<Delivery> second = deliveries.stream()
                .filter(other ->
                        other.offset() != first.offset() || !other.partition().equals(first.partition()))
                .findFirst();
        Optional<Operation> cancellation = timelyCancellation(record);
        if (second.isPresent()) {
            report(record, first, " and at " + second.get(), second.get().events(), findings);
        } else if (record.operation().isFailed()) {
            report(record, first, ", although its transaction was aborted", List.of(), findings);
        } else if (cancellation.isPresent()) {
            report(
                    record,
                    first,
                    ", although it was cancelled in time",
                    cancellation.get().events(),
                    findings);
        } else if (!first.partition().equals(record.call().partition())) {
            report(record, first, ", which is not the partition of its key", List.of(), findings);
        }
    }

    private Optional<Operation> timelyCancellation(Scheduled record) {
        // A schedule with an unknown result may have been appended after the cancellation.
        return records.cancellations(record).stream()
                .filter(cancellation -> record.operation().isOk()
                        && DelayedRecords.acknowledgedMs(cancellation).orElse(Long.MAX_VALUE)
                                < record.call().dueMs())
                .findFirst();
    }

    private static void report(Scheduled record, Delivery delivery, String why, List<Event> more, Findings findings) {
        findings.broken(
                record + " was delivered at " + delivery + why,
                record.place(),
                DelayedRecords.proof(
                        record,
                        Stream.concat(delivery.events().stream(), more.stream()).toList()));
    }
}
