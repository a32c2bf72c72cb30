package io.barnabas.log.replication.rules;

import io.barnabas.log.replication.rules.Successors.Successor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Looks for a way to a broken promise. */
final class Search {

    private static final int MOOD = 12;
    private static final int MOST_REPLICAS = 8;

    private final SeenSet seen = new SeenSet();
    private long steps;
    private World reached;

    /** A moment on the way to the one that is looked at. */
    private record Visit(Supplier<String> what, World world, Iterator<Successor> rest) {}

    /** Moments that were looked at. */
    long states() {
        return seen.size();
    }

    /** How often one moment led to another. */
    long steps() {
        return steps;
    }

    /** The end of the last {@link #walk} that broke no promise. */
    World reached() {
        return reached;
    }

    /**
     * Looks at every moment that can come of a beginning.
     *
     * @param most ends the search when so many were seen
     * @return the way to a broken promise; empty when there is none
     */
    Optional<String> everything(World beginning, long most) {
        Deque<Visit> way = new ArrayDeque<>();
        seen.add(WorldFingerprint.of(beginning));
        way.push(
                new Visit(() -> "it begins", beginning, Successors.of(beginning).iterator()));
        while (!way.isEmpty()) {
            Iterator<Successor> rest = way.peek().rest();
            if (!rest.hasNext() || seen.size() >= most) {
                way.pop();
                continue;
            }
            Successor next = rest.next();
            steps++;
            if (seen.add(WorldFingerprint.of(next.world()))) {
                try {
                    List<Successor> successors = Successors.of(next.world());
                    way.push(new Visit(next.what(), next.world(), successors.iterator()));
                } catch (Promises.BrokenPromiseException | IllegalArgumentException e) {
                    way.push(new Visit(next.what(), next.world(), null));
                    return Optional.of(story(way, e));
                }
            }
        }
        return Optional.empty();
    }

    /** For some steps a replica does much, little or nearly nothing, so that others decide without it. */
    private static double[] moods(SplittableRandom random) {
        double[] awake = new double[MOST_REPLICAS];
        for (int i = 0; i < awake.length; i++) {
            awake[i] = switch (random.nextInt(4)) {
                case 0 -> 0.003;
                case 1 -> 0.1;
                default -> 1;
            };
        }
        return awake;
    }

    private static Successor choose(List<Successor> next, double[] awake, SplittableRandom random) {
        double sum = 0;
        for (Successor one : next) {
            sum += one.often() * awake[one.replica()];
        }
        double at = random.nextDouble() * sum;
        for (Successor one : next) {
            at -= one.often() * awake[one.replica()];
            if (at < 0) {
                return one;
            }
        }
        return next.getLast();
    }

    /** Walks at random. */
    Optional<String> walk(World beginning, SplittableRandom random, int length) {
        Deque<Visit> way = new ArrayDeque<>();
        World at = beginning;
        double[] awake = moods(random);
        way.push(new Visit(() -> "it begins", at, null));
        for (int i = 0; i < length; i++) {
            try {
                List<Successor> next = Successors.of(at);
                if (next.isEmpty()) {
                    break;
                }
                if (i % MOOD == 0) {
                    awake = moods(random);
                }
                Successor chosen = choose(next, awake, random);
                at = chosen.world();
                way.push(new Visit(chosen.what(), at, null));
                steps++;
            } catch (Promises.BrokenPromiseException | IllegalArgumentException e) {
                return Optional.of(story(way, e));
            }
        }
        reached = at;
        return Optional.empty();
    }

    /** Takes the steps whose descriptions begin with the lines of a script, and returns the world after them. */
    static World play(World beginning, List<String> script) {
        World world = beginning;
        for (String line : script) {
            world = Successors.of(world).stream()
                    .filter(next -> next.what().get().startsWith(line))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("cannot happen: " + line))
                    .world();
        }
        return world;
    }

    private static String story(Deque<Visit> way, RuntimeException broken) {
        List<String> lines = new ArrayList<>();
        way.descendingIterator()
                .forEachRemaining(visit -> lines.add(visit.what().get() + "\n      " + visit.world()));
        return broken.getMessage() + "\n" + String.join("\n", lines);
    }
}
