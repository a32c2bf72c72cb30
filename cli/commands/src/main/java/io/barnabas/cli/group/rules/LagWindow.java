package io.barnabas.cli.group.rules;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * Judges the lag of a group on one partition by samples of its last while. The idea is Burrow's: a lag by itself says
 * little, for a busy group is always a bit behind; what counts is whether commits go on and whether the lag at the commits
 * grows.
 */
public final class LagWindow {

    /** The number of commits that must be seen before a growing lag means something. */
    private static final int MOVES_TO_JUDGE = 2;

    /**
     * A sample of the group's position.
     *
     * @param committed the group's position, empty if it has none
     * @param unreadable the number of offsets from that position on that are deleted, or are transaction markers
     * @param end the partition's end offset
     */
    public record Sample(long timeMs, OptionalLong committed, long unreadable, long end) {

        /** The number of records that are still to be read; 0 without a position. */
        public long lag() {
            return committed.isEmpty() ? 0 : Math.max(end - committed.getAsLong() - unreadable, 0);
        }
    }

    private final long windowMs;
    private final Deque<Sample> samples = new ArrayDeque<>();

    /** Creates a window that covers the last {@code windowMs}. */
    public LagWindow(long windowMs) {
        this.windowMs = windowMs;
    }

    /**
     * Adds the newest sample, and drops those too old to matter. The window starts again at a first position, or at one that
     * went back.
     */
    public void add(Sample sample) {
        if (!samples.isEmpty() && beginsAnew(samples.getLast(), sample)) {
            samples.clear();
        }
        samples.add(sample);
        while (samples.size() > 2 && second().timeMs() <= sample.timeMs() - windowMs) {
            samples.removeFirst();
        }
    }

    private static boolean beginsAnew(Sample before, Sample now) {
        if (before.committed().isEmpty() || now.committed().isEmpty()) {
            return before.committed().isPresent() || now.committed().isPresent();
        }
        return now.committed().getAsLong() < before.committed().getAsLong();
    }

    private Sample second() {
        return samples.stream().skip(1).findFirst().orElseThrow();
    }

    /** Returns the lag of the newest sample. */
    public long lag() {
        return samples.getLast().lag();
    }

    /** Returns the verdict as of the newest sample. */
    public Verdict verdict() {
        if (samples.isEmpty()) {
            return Verdict.MEASURING;
        } else if (samples.getLast().committed().isEmpty()) {
            return Verdict.NONE;
        } else if (samples.stream().anyMatch(sample -> sample.lag() == 0)) {
            return Verdict.OK;
        } else if (samples.getLast().timeMs() - samples.getFirst().timeMs() < windowMs) {
            return Verdict.MEASURING;
        }
        List<Sample> commits = commits();
        if (commits.size() == 1) {
            return Verdict.STALLED;
        }
        return commits.size() > MOVES_TO_JUDGE && fallsBehind(commits) ? Verdict.LAGGING : Verdict.OK;
    }

    /** Returns the first sample of every position: between commits the lag grows, and that is as it should be. */
    private List<Sample> commits() {
        List<Sample> commits = new ArrayList<>();
        for (Sample sample : samples) {
            if (commits.isEmpty() || !commits.getLast().committed().equals(sample.committed())) {
                commits.add(sample);
            }
        }
        return commits;
    }

    private static boolean fallsBehind(List<Sample> commits) {
        for (int i = 1; i < commits.size(); i++) {
            if (commits.get(i).lag() < commits.get(i - 1).lag()) {
                return false;
            }
        }
        return commits.getLast().lag() > commits.getFirst().lag();
    }

    /** The verdict on the lag of a group on a partition. */
    public enum Verdict {
        /** The group keeps up: it was at the end, or comes nearer to it. */
        OK,
        /** The group commits, but falls behind further and further. */
        LAGGING,
        /** There are records to read, and the group commits nothing. */
        STALLED,
        /** The group was not watched for long enough to tell. */
        MEASURING,
        /** The group has committed nothing on the partition yet. */
        NONE;

        /** Whether the verdict stays the same if the group is watched for longer. */
        public boolean isFinal() {
            return this != MEASURING;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
