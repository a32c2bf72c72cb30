package io.barnabas.chaos.rules.plan;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** Makes a plan from scenarios and a seed. The same arguments give the same plan. */
public final class Schedule {

    /** The time without faults at the start, in which clients connect. */
    private static final int CALM_MS = 2_000;

    /** The shortest slice that a scenario gets when there are several. */
    private static final int LEAST_SLICE_MS = 20_000;

    /** A slice with this much time for each of a scenario's kinds of faults gets them all, even if the run then takes longer. */
    private static final int SLICE_PER_KIND_MS = 50_000;

    private static final Duration NEVER = ChronoUnit.FOREVER.getDuration();

    /** The number of times that a fault is drawn again when, with the active ones, it would impair too many nodes. */
    private static final int REDRAWS = 20;

    private final SplittableRandom random;
    private final Powers powers;
    private final List<Step> steps = new ArrayList<>();
    private long faults;

    private Schedule(long seed, Powers powers) {
        this.random = new SplittableRandom(seed);
        this.powers = powers;
    }

    /**
     * Returns a plan. A single scenario gets the whole duration. Several get slices in an order that depends on
     * the seed, and those for which no slice of 20 s remains are left out.
     *
     * @throws IllegalArgumentException when none of the scenarios is possible
     */
    public static Plan of(List<Scenario> requested, Powers powers, Duration duration, long seed) {
        return of(requested, List.of(), powers, duration, seed);
    }

    /**
     * Returns a plan in which some scenarios are the last to be left out.
     *
     * @param preferred a part of the requested scenarios
     */
    public static Plan of(
            List<Scenario> requested, List<Scenario> preferred, Powers powers, Duration duration, long seed) {
        Schedule schedule = new Schedule(seed, powers);
        List<String> leftOut = new ArrayList<>();
        List<Scenario> turns = new ArrayList<>();
        for (Scenario scenario : requested) {
            if (scenario.possibleWith(powers)) {
                turns.add(turns.isEmpty() ? 0 : schedule.random.nextInt(turns.size() + 1), scenario);
            } else {
                leftOut.add(scenario.name() + " (needs " + scenario.needs().words() + ")");
            }
        }
        if (turns.isEmpty()) {
            throw new IllegalArgumentException("no scenario is possible: " + String.join(", ", leftOut));
        }
        int lengthMs = Math.toIntExact(duration.toMillis());
        int room = Math.max(1, (lengthMs - CALM_MS) / LEAST_SLICE_MS);
        while (turns.size() > room) {
            Scenario last = turns.reversed().stream()
                    .filter(scenario -> !preferred.contains(scenario))
                    .findFirst()
                    .orElse(turns.getLast());
            turns.remove(turns.lastIndexOf(last));
            leftOut.add(last.name() + " (no time)");
        }
        // Time beyond the shortest slices goes first to the scenarios that have a series of faults.
        int spareMs = Math.max(0, lengthMs - CALM_MS - turns.size() * LEAST_SLICE_MS);
        int further = turns.stream().mapToInt(Schedule::furtherFaults).sum();
        int furtherMs = Math.min(LEAST_SLICE_MS, spareMs / Math.max(1, further));
        int sliceMs = (lengthMs - CALM_MS - further * furtherMs) / turns.size();
        int fromMs = CALM_MS;
        for (Scenario scenario : turns) {
            int toMs = fromMs + sliceMs + furtherFaults(scenario) * furtherMs;
            if (scenario.checksAvailability()) {
                schedule.fillWithSeries(scenario, fromMs, toMs);
            } else {
                schedule.fill(scenario, fromMs, toMs);
            }
            fromMs = toMs;
        }
        schedule.steps.sort(Comparator.comparing(Step::at));
        return new Plan(
                schedule.steps, duration, turns.stream().map(Scenario::name).toList(), leftOut);
    }

    private static int furtherFaults(Scenario scenario) {
        return scenario.checksAvailability() ? scenario.faults().kinds() - 1 : 0;
    }

    /** Plans as many successive faults of a series as fit, from a random one on. None of them is skipped. */
    private void fillWithSeries(Scenario scenario, int fromMs, int toMs) {
        int quietMs = scenario.quiet().fromMs();
        int kinds = scenario.faults().kinds();
        int count = Math.clamp((toMs - fromMs) / (scenario.hold().fromMs() + quietMs), 1, kinds);
        int first = count == kinds ? 0 : random.nextInt(kinds);
        for (int i = 0; i < count; i++) {
            int eachMs = (toMs - fromMs) / count;
            Duration begin = Duration.ofMillis(fromMs + (long) i * eachMs);
            Fault fault = scenario.faults().next(random, powers, first + i);
            steps.add(new Step.Begin(begin, ++faults, scenario.name(), fault, NEVER, true));
            steps.add(new Step.Heal(begin.plusMillis(eachMs - quietMs), faults, false));
        }
    }

    /** An active fault. */
    private record Active(int untilMs, int hits) {}

    private void fill(Scenario scenario, int fromMs, int toMs) {
        List<Active> active = new ArrayList<>();
        // The time at which each lane is free again. The lanes start at different times.
        int[] free = new int[scenario.lanes()];
        Arrays.setAll(free, lane -> fromMs + lane * scenario.hold().toMs() / scenario.lanes());
        int most = scenario.mayHit().applyAsInt(powers.nodes());
        int kinds = scenario.faults().kinds();
        int firstTurn = kinds > 1 ? random.nextInt(kinds) : 0;
        int required = kinds > 1 && toMs - fromMs >= kinds * SLICE_PER_KIND_MS ? kinds : 0;
        for (int turn = firstTurn; ; turn++) {
            int lane = earliest(free);
            int begin = free[lane];
            int end = begin + scenario.hold().draw(random);
            // Each scenario gets a fault, even if the pause after it must be cut short.
            if (turn > firstTurn && end + scenario.quiet().fromMs() > toMs) {
                return;
            }
            active.removeIf(other -> other.untilMs() <= begin);
            int room = most - active.stream().mapToInt(Active::hits).sum();
            Fault fault = scenario.faults().next(random, powers, turn);
            for (int i = 0; i < REDRAWS && fault.hits(powers.nodes()) > room; i++) {
                fault = scenario.faults().next(random, powers, turn);
            }
            if (fault.hits(powers.nodes()) <= room) {
                long number = ++faults;
                boolean expectsService = scenario.lanes() == 1 || scenario.borne();
                steps.add(new Step.Begin(
                        Duration.ofMillis(begin),
                        number,
                        scenario.name(),
                        fault,
                        turn - firstTurn < required ? NEVER : Duration.ofMillis(toMs),
                        expectsService));
                steps.add(new Step.Heal(Duration.ofMillis(end), number, scenario.borne()));
                active.add(new Active(end, fault.hits(powers.nodes())));
            }
            free[lane] = end + scenario.quiet().draw(random);
        }
    }

    private static int earliest(int[] free) {
        int lane = 0;
        for (int i = 1; i < free.length; i++) {
            if (free[i] < free[lane]) {
                lane = i;
            }
        }
        return lane;
    }
}
