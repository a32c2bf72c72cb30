package io.barnabas.seeds;

import java.util.SplittableRandom;

/**
 * The seeds of all randomized tests. They are the same in every build, unless {@code -Dseed.first=N} makes them start
 * elsewhere, as in CI, or {@code -Dseed=N} replays a single one.
 */
public final class Seeds {

    private static final long DEFAULT = 1;

    private Seeds() {}

    /** A test that draws from a random source. */
    public interface Body {
        void run(SplittableRandom random) throws Exception;
    }

    /** Prints and returns the seed of a test, or the first of its consecutive seeds. */
    public static long draw() {
        String given =
                System.getProperty(isReplay() ? "seed" : "seed.first", "").strip();
        long seed = given.isEmpty() ? DEFAULT : Long.parseLong(given);
        System.out.println("seeds from " + seed + " (replay one with -Dseed=N)");
        return seed;
    }

    /** Whether a single seed is replayed. */
    public static boolean isReplay() {
        return !System.getProperty("seed", "").isBlank();
    }

    /** Returns how many seeds a test runs: the usual number times {@code -Dsearch.times=N}, or one in a replay. */
    public static int count(int usual) {
        return isReplay() ? 1 : usual * Integer.getInteger("search.times", 1);
    }

    /** Runs the body with {@link #count} seeds, and names the seed that fails. */
    public static void run(String name, int times, Body body) throws Exception {
        long first = draw();
        for (int i = 0; i < count(times); i++) {
            try {
                body.run(new SplittableRandom(first + i));
            } catch (Exception | AssertionError e) {
                throw new AssertionError(
                        name + " failed; run it again with -Dseed=" + (first + i) + " -Dsearch.full=" + isFull(), e);
            }
        }
    }

    /**
     * Returns a bound of a search: the full one with {@code -Dsearch.full=true}, else the small one. The test must have the tag
     * {@code search}, by which the second tier finds it.
     */
    public static int bound(int small, int full) {
        return isFull() ? full : small;
    }

    /** Whether searches have their full bounds. */
    public static boolean isFull() {
        return Boolean.getBoolean("search.full");
    }
}
