package io.barnabas.cli.shared.rules;

import io.barnabas.net.common.text.Words;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Estimates the time that some work still takes, from the speed at which its remainder has shrunk in the last half minute. So it
 * follows a changed throttle, allows for producers that add to the work, and gives no time for work that is stalled.
 */
public final class Estimate {

    private static final long WINDOW_MS = 30_000;

    /** Shorter observations mostly measure the start of the work. */
    private static final long SHORTEST_MS = 2_000;

    private record Sample(long atMs, Work work) {}

    private final Deque<Sample> samples = new ArrayDeque<>();

    /** Adds an observation. Times must not decrease. */
    public void observe(long nowMs, Work work) {
        if (!samples.isEmpty() && work.done() < samples.getLast().work().done()) {
            // A copy has begun again, so the earlier samples would understate the speed.
            samples.clear();
        }
        samples.addLast(new Sample(nowMs, work));
        // One sample from before the window stays, so that rare observations give an estimate too.
        Sample oldest = samples.removeFirst();
        while (!samples.isEmpty() && nowMs - samples.getFirst().atMs() >= WINDOW_MS) {
            oldest = samples.removeFirst();
        }
        samples.addFirst(oldest);
    }

    /** Returns the time left in whole seconds; empty at the beginning, at the end, and while the remainder does not shrink. */
    public Optional<Duration> timeLeft() {
        if (samples.isEmpty()) {
            return Optional.empty();
        }
        long elapsedMs = samples.getLast().atMs() - samples.getFirst().atMs();
        long remaining = samples.getLast().work().remaining();
        long gained = samples.getFirst().work().remaining() - remaining;
        return elapsedMs < SHORTEST_MS || gained <= 0 || remaining == 0
                ? Optional.empty()
                : Optional.of(Duration.ofSeconds((long) Math.ceil((double) remaining * elapsedMs / gained / 1_000)));
    }

    /** Returns the last observation in words, such as "40 %, 1.2 GB of 3.0 GB, about 20 seconds left". */
    public String inWords() {
        Work work = samples.getLast().work();
        return work.inWords()
                + timeLeft()
                        .map(left -> ", about " + Words.duration(left) + " left")
                        .orElse(work.remaining() == 0 ? "" : ", time left unknown");
    }
}
