package io.barnabas.chaos.rules.check;

import io.barnabas.chaos.rules.check.DelayedRecords.Delivery;
import io.barnabas.chaos.rules.check.DelayedRecords.Scheduled;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Measures how long after their time scheduled records reach a consumer. No result fails a run. */
public final class DeliveredPromptly implements Checker {

    /** The time after a fault in which the node starts, catches up and takes its leaderships back. */
    private static final long RECOVERY_NS = Duration.ofSeconds(10).toNanos();

    private static final long ON_TIME_NS = Duration.ofMillis(100).toNanos();

    private final DelayedRecords records = new DelayedRecords();
    private final FaultTimes faults = new FaultTimes();
    private long firstTurnNs = Long.MAX_VALUE;

    private record Latency(long ms, Delivery delivery) {}

    @Override
    public String promise() {
        return "the lateness of scheduled records";
    }

    @Override
    public void completed(Operation operation) {
        records.completed(operation);
    }

    @Override
    public void turnBegan(Event.TurnBegin turn) {
        firstTurnNs = Math.min(firstTurnNs, turn.timeNs());
    }

    @Override
    public void faultBegan(Event.FaultBegin fault) {
        faults.faultBegan(fault);
    }

    @Override
    public void faultEnded(Event.FaultEnd fault) {
        faults.faultEnded(fault);
    }

    @Override
    public void ended(long timeNs) {
        faults.ended(timeNs);
    }

    @Override
    public Judgement judge(LogRecords log) {
        List<Latency> calm = new ArrayList<>();
        List<Latency> disturbed = new ArrayList<>();
        for (Scheduled record : records.scheduled()) {
            latency(record).ifPresent(latency -> (isCalm(latency) ? calm : disturbed).add(latency));
        }
        calm.sort(Comparator.comparingLong(Latency::ms));
        disturbed.sort(Comparator.comparingLong(Latency::ms));
        Findings findings = new Findings(promise());
        describe("without a fault", calm, findings);
        describe("at the start and near faults", disturbed, findings);
        return findings.judgement();
    }

    /** A record that was acknowledged after its time, as at the end of a transaction, is due from then on. */
    private Optional<Latency> latency(Scheduled record) {
        OptionalLong acknowledgedMs = DelayedRecords.acknowledgedMs(record.operation());
        return records.arrival(record).filter(_ -> acknowledgedMs.isPresent()).map(delivery -> {
            long dueMs = Math.max(record.call().dueMs(), acknowledgedMs.getAsLong());
            return new Latency(Math.max(0, delivery.answer().wallClockMs() - dueMs), delivery);
        });
    }

    /** Before the first turn, clients connect and the nodes compile their code. */
    private boolean isCalm(Latency latency) {
        long arrivedNs = latency.delivery().read().completion().timeNs();
        long dueNs = arrivedNs - Duration.ofMillis(latency.ms()).toNanos();
        // A fault that begins when a record is already late has not caused that.
        return dueNs >= firstTurnNs && !faults.anyBetween(dueNs - RECOVERY_NS, dueNs + ON_TIME_NS);
    }

    private static void describe(String when, List<Latency> sorted, Findings findings) {
        if (!sorted.isEmpty()) {
            findings.measured(String.format(
                    Locale.ROOT,
                    "%s: %,d records, median %d ms, 99th percentile %d ms, 99.9th %d ms, worst %d ms",
                    when,
                    sorted.size(),
                    at(sorted, 50).ms(),
                    at(sorted, 99).ms(),
                    at(sorted, 99.9).ms(),
                    sorted.getLast().ms()));
        }
    }

    private static Latency at(List<Latency> sorted, double percentile) {
        return sorted.get((int) Math.ceil(sorted.size() * percentile / 100) - 1);
    }
}
