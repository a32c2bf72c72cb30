package io.barnabas.net.common.text;

import io.barnabas.metadata.rules.codec.Tag;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Estimates when a follower of a stream will have caught up, from the change of its gap in the last half minute. So it follows a
 * changed throttle, and allows for producers that add to the stream. The gap may be in any unit. For one thread at a time.
 */
public final class CatchUp {

    private static final long WINDOW_MS = 30_000;

    /** Shorter observations mostly measure the start of the work. */
    private static final long SHORTEST_MS = 2_000;

    /** A gap that grows for a shorter time may belong to a follower that is just starting. */
    private static final long SHORTEST_GROWTH_MS = 10_000;

    private record Sample(long atMs, long gap) {}

    private final Deque<Sample> samples = new ArrayDeque<>();

    /**
     * The gap of a follower, and its recent change.
     *
     * @param gained the amount by which the gap has shrunk in {@code elapsedMs}; negative if it has grown
     */
    public record Trend(
            @Tag(1) long gap, @Tag(2) long gained, @Tag(3) long elapsedMs) {

        /** The trend of a follower that has no gap, or was not observed. */
        public static final Trend NONE = new Trend(0, 0, 0);

        /** Returns the trend of the sum of two gaps. */
        public Trend plus(Trend other) {
            long longerMs = Math.max(elapsedMs, other.elapsedMs);
            return new Trend(gap + other.gap, gainedIn(longerMs) + other.gainedIn(longerMs), longerMs);
        }

        private long gainedIn(long timeMs) {
            return elapsedMs == 0 ? 0 : Math.round((double) gained * timeMs / elapsedMs);
        }

        /** Returns the time left in whole seconds; empty at the beginning, at the end, and while the gap does not shrink. */
        public Optional<Duration> timeLeft() {
            return elapsedMs < SHORTEST_MS || gained <= 0 || gap == 0
                    ? Optional.empty()
                    : Optional.of(Duration.ofSeconds((long) Math.ceil((double) gap * elapsedMs / gained / 1_000)));
        }

        /** Whether the follower will never catch up at its present speed, because the gap grows or stays as it is. */
        public boolean fallsBehind() {
            return elapsedMs >= SHORTEST_GROWTH_MS && gained <= 0 && gap > 0;
        }

        /** Returns "about 2 minutes left", "the gap is growing", "the gap is not shrinking" or "time left unknown". */
        public String inWords() {
            if (fallsBehind()) {
                return gained < 0 ? "the gap is growing" : "the gap is not shrinking";
            }
            return timeLeft()
                    .map(left -> "about " + Words.duration(left) + " left")
                    .orElse("time left unknown");
        }
    }

    /** Adds an observation. Times must not decrease. A gap of 0 ends the estimate, and the next gap begins a new one. */
    public void observe(long nowMs, long gap) {
        if (gap == 0) {
            samples.clear();
            return;
        }
        samples.addLast(new Sample(nowMs, gap));
        // One sample from before the window stays, so that rare observations give an estimate too.
        Sample oldest = samples.removeFirst();
        while (!samples.isEmpty() && nowMs - samples.getFirst().atMs() >= WINDOW_MS) {
            oldest = samples.removeFirst();
        }
        samples.addFirst(oldest);
    }

    /** Notes that the next gap includes further work, such as another partition, which says nothing about the speed. */
    public void addWork(long amount) {
        List<Sample> before = List.copyOf(samples);
        samples.clear();
        before.forEach(sample -> samples.add(new Sample(sample.atMs(), sample.gap() + amount)));
    }

    /** Returns the trend as of the last observation. */
    public Trend trend() {
        if (samples.isEmpty()) {
            return Trend.NONE;
        }
        Sample first = samples.getFirst();
        Sample last = samples.getLast();
        return new Trend(last.gap(), first.gap() - last.gap(), last.atMs() - first.atMs());
    }
}
