package io.barnabas.chaos.run.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;

/**
 * Chooses what one producer schedules. Each key gets a record with a random delay. Some keys are later cancelled, replaced, or get
 * a second record, mostly before the first one is due. For one thread.
 */
final class ScheduleRequests {

    private static final int CHOICES = 20;
    private static final int ABORT_ONE_IN = 5;

    /** A producer that was blocked makes up for at most this time. */
    private static final long CATCH_UP_MS = 2_000;

    enum Action {
        SCHEDULE,
        REPLACE,
        CANCEL
    }

    /** The ways to state a record's time. */
    enum Form {
        EPOCH_MILLISECONDS,
        ISO_8601,
        DURATION
    }

    /**
     * One record for the schedule topic.
     *
     * @param value twice the key, and one more for the key's second request
     * @param isFinal whether no later request cancels it
     */
    record Request(Action action, long value, long delayMs, Form form, boolean isFinal) {
        long key() {
            return keyOf(value);
        }
    }

    private record Planned(long atMs, Request request) {}

    private final double perSecond;
    private final long longestDelayMs;
    private final SplittableRandom random;
    private final Queue<Planned> planned = new PriorityQueue<>(Comparator.comparingLong(Planned::atMs));
    private long nextKey;
    private double nextMs;

    /** @param producer a number that makes this producer's keys unique */
    ScheduleRequests(int producer, double perSecond, Duration longestDelay, SplittableRandom random) {
        this.nextKey = (long) producer << Integer.SIZE;
        this.perSecond = perSecond;
        this.longestDelayMs = longestDelay.toMillis();
        this.random = random;
    }

    static long keyOf(long value) {
        return value / 2;
    }

    /** Returns the requests to send now. */
    List<Request> until(long nowMs) {
        List<Request> requests = new ArrayList<>();
        while (!planned.isEmpty() && planned.element().atMs() <= nowMs) {
            requests.add(planned.remove().request());
        }
        nextMs = nextMs == 0 ? nowMs : Math.max(nextMs, (double) (nowMs - CATCH_UP_MS));
        for (; nextMs <= nowMs; nextMs += 1_000 / perSecond) {
            requests.add(newKey(nowMs));
        }
        return requests;
    }

    /** Returns whether the next transaction is to be aborted. */
    boolean aborts() {
        return random.nextInt(ABORT_ONE_IN) == 0;
    }

    private Request newKey(long nowMs) {
        long value = 2 * nextKey++;
        int choice = random.nextInt(CHOICES);
        Action second = choice < Action.values().length ? Action.values()[choice] : null;
        Request first = request(Action.SCHEDULE, value, second == null || second == Action.SCHEDULE);
        if (second != null) {
            long atMs = nowMs + random.nextLong(first.delayMs() * 5 / 4 + 1);
            planned.add(new Planned(atMs, request(second, value + 1, second != Action.CANCEL)));
        }
        return first;
    }

    private Request request(Action action, long value, boolean isFinal) {
        Form form = Form.values()[random.nextInt(Form.values().length)];
        return new Request(action, value, random.nextLong(longestDelayMs), form, isFinal);
    }
}
