package io.barnabas.net.node.simulation;

import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/** The simulated time, and the tasks that are due later. Tasks of the same time run in the order in which they were added. */
final class Timeline {

    private record Due(long atMs, long number, Runnable task) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return atMs != other.atMs ? Long.compare(atMs, other.atMs) : Long.compare(number, other.number);
        }
    }

    private final PriorityQueue<Due> due = new PriorityQueue<>();
    private long added;
    private long nowMs;

    long nowMs() {
        return nowMs;
    }

    long nowNs() {
        return nowMs * 1_000_000;
    }

    void after(long delayMs, Runnable task) {
        due.add(new Due(nowMs + delayMs, added++, task));
    }

    void every(long periodMs, Runnable task) {
        after(periodMs, () -> {
            task.run();
            every(periodMs, task);
        });
    }

    void run(long durationMs) {
        long endMs = nowMs + durationMs;
        while (!due.isEmpty() && due.peek().atMs() <= endMs) {
            Due next = due.remove();
            nowMs = next.atMs();
            next.task().run();
        }
        nowMs = endMs;
    }

    /** Runs until a condition holds, and returns whether it did in time. */
    boolean runUntil(long timeoutMs, BooleanSupplier condition) {
        long endMs = nowMs + timeoutMs;
        while (!condition.getAsBoolean()) {
            if (nowMs >= endMs) {
                return false;
            }
            run(200);
        }
        return true;
    }
}
