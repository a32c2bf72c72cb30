package io.barnabas.net.feature.delay.rules;

import java.util.ArrayList;
import java.util.List;

/**
 * Passes finished deliveries to the {@link Dispatcher} in rounds. Each one begins its partition's next delivery, which costs two
 * replicated writes. Without a pause, a steady stream of records would be delivered a few at a time, with all the processor time
 * that there is. A partition that has a backlog does not wait.
 */
public final class DeliveryRounds {

    static final long INTERVAL_MS = 20;

    private final Dispatcher dispatcher;
    private final List<Delivery> finished = new ArrayList<>();
    private long nextMs = Long.MIN_VALUE;

    public DeliveryRounds(Dispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    public void finished(Delivery delivery) {
        finished.add(delivery);
        if (dispatcher.hasBacklog(delivery.writer())) {
            nextMs = Long.MIN_VALUE;
        }
    }

    /** Returns the time until {@link #run} has work. */
    public long waitMs(long elapsedMs) {
        return finished.isEmpty() ? Long.MAX_VALUE : Math.max(nextMs, elapsedMs) - elapsedMs;
    }

    /** Runs a round if one is due, and returns its outcomes. */
    public List<Note.Outcome> run(long elapsedMs, long nowMs) {
        if (waitMs(elapsedMs) > 0) {
            return List.of();
        }
        List<Note.Outcome> outcomes = new ArrayList<>();
        finished.forEach(delivery -> outcomes.add(dispatcher.finished(delivery, nowMs)));
        finished.clear();
        nextMs = elapsedMs + INTERVAL_MS;
        return outcomes;
    }
}
