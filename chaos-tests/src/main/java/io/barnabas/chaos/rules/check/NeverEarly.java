package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.check.DelayedRecords.Scheduled;
import io.barnabas.chaos.rules.history.Operation;

/** Checks that no consumer gets a scheduled record before its time. Nodes and clients share the machine's clock. */
public final class NeverEarly implements Checker {

    private final DelayedRecords records = new DelayedRecords();

    @Override
    public String promise() {
        return "a scheduled record is never delivered early";
    }

    @Override
    public void completed(Operation operation) {
        records.completed(operation);
    }

    @Override
    public Judgement judge(LogRecords log) {
        Findings findings = new Findings(promise());
        for (Scheduled record : records.scheduled()) {
            records.deliveries(record).stream().findFirst().ifPresent(delivery -> {
                findings.checked();
                long earlyMs = record.call().dueMs() - delivery.answer().wallClockMs();
                if (earlyMs > 0) {
                    findings.broken(
                            record + " was read " + earlyMs + " ms before its time",
                            record.place(),
                            DelayedRecords.proof(record, delivery.events()));
                }
            });
        }
        return findings.judgement();
    }
}
