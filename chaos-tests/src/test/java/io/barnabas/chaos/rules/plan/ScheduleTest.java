package io.barnabas.chaos.rules.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.seeds.Seeds;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the properties that every plan has, with any seed. */
@Tag("search")
class ScheduleTest {

    private static final int SEEDS = Boolean.getBoolean("search.full") ? 200 : 20;
    private static final Set<Fault.Needs> EVERYTHING = Set.of(Fault.Needs.values());
    private static final Duration LONG = Duration.ofMinutes(10);

    static List<Scenario> scenarios() {
        return Scenarios.all();
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void everyFaultThatBeginsIsHealedAndTheCeilingHolds(Scenario scenario) {
        long first = Seeds.draw();
        for (long seed = first; seed < first + SEEDS; seed++) {
            for (int nodes : new int[] {3, 5}) {
                Powers powers = new Powers(nodes, EVERYTHING);
                check(Schedule.of(List.of(scenario), powers, LONG, seed), scenario, powers, "seed " + seed);
            }
        }
    }

    private static void check(Plan plan, Scenario scenario, Powers powers, String run) {
        Map<Long, Integer> active = new HashMap<>();
        Set<Long> begun = new HashSet<>();
        Duration last = Duration.ZERO;
        int most = scenario.mayHit().applyAsInt(powers.nodes());
        for (Step step : plan.steps()) {
            assertThat(step.at()).as(run).isBetween(last, plan.length());
            last = step.at();
            switch (step) {
                case Step.Begin begin -> {
                    assertThat(begun.add(begin.fault())).as(run).isTrue();
                    active.put(begin.fault(), begin.what().hits(powers.nodes()));
                    assertThat(active).as(run).hasSizeLessThanOrEqualTo(scenario.lanes());
                    assertThat(active.values().stream()
                                    .mapToInt(Integer::intValue)
                                    .sum())
                            .as(run)
                            .isLessThanOrEqualTo(most);
                }
                case Step.Heal heal ->
                    assertThat(active.remove(heal.fault())).as(run).isNotNull();
            }
        }
        assertThat(active).as(run).isEmpty();
        // Ten minutes have room for many faults, or for a whole series.
        assertThat(begun)
                .as(run)
                .hasSizeGreaterThanOrEqualTo(
                        scenario.checksAvailability() ? scenario.faults().kinds() : 21);
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void theShortestRunHasAFaultThatEndsInTime(Scenario scenario) throws Exception {
        Duration shortest = Duration.ofSeconds(20);
        Seeds.run(scenario.name(), 200, random -> {
            Plan plan = Schedule.of(List.of(scenario), new Powers(3, EVERYTHING), shortest, random.nextLong());

            assertThat(plan.steps()).isNotEmpty().allMatch(step -> step.at().compareTo(shortest) <= 0);
        });
    }

    @Test
    void twentySecondsForEachFaultSufficeForAllFaultsOfAvailability() {
        Duration duration = Duration.ofSeconds(43 * 20 + 2);
        List<Step> steps = Schedule.of(AvailabilityScenarios.ALL, new Powers(3, EVERYTHING), duration, Seeds.draw())
                .steps();

        assertThat(steps).hasSize(2 * 43);
        Set<Fault> faults = new HashSet<>();
        for (int i = 0; i < steps.size(); i += 2) {
            Step.Begin begin = (Step.Begin) steps.get(i);
            assertThat(faults.add(begin.what())).isTrue();
            assertThat(begin.until()).isGreaterThan(duration);
            assertThat(steps.get(i + 1).at().minus(begin.at())).hasSeconds(16);
        }
        assertThat(Scenarios.withoutLongOnes()).noneMatch(Scenario::checksAvailability);
    }

    @Test
    void theSameSeedMakesTheSamePlanAndAnotherAnother() {
        Powers powers = new Powers(3, EVERYTHING);
        long seed = Seeds.draw();

        Plan plan = Schedule.of(Scenarios.all(), powers, LONG, seed);

        assertThat(Schedule.of(Scenarios.all(), powers, LONG, seed)).isEqualTo(plan);
        assertThat(Schedule.of(Scenarios.all(), powers, LONG, seed + 1)).isNotEqualTo(plan);
    }

    @Test
    void inAllEveryScenarioHasItsTurnWhenThereIsTimeForIt() {
        Plan plan = Schedule.of(Scenarios.all(), new Powers(3, EVERYTHING), LONG.multipliedBy(2), Seeds.draw());

        assertThat(plan.leftOut()).isEmpty();
        assertThat(plan.steps().stream()
                        .filter(step -> step instanceof Step.Begin)
                        .map(step -> ((Step.Begin) step).scenario()))
                .containsAll(Scenarios.all().stream().map(Scenario::name).toList());
    }

    @Test
    void impossibleOrLateFaultsAreSkippedAndReported() {
        Powers loopback = new Powers(3, Set.of());
        Plan plan = Schedule.of(Scenarios.all(), loopback, Duration.ofMinutes(2), Seeds.draw());

        assertThat(plan.leftOut()).anySatisfy(line -> assertThat(line).startsWith("bridge (needs network namespaces"));
        assertThat(plan.leftOut()).anySatisfy(line -> assertThat(line).endsWith("(no time)"));
        assertThat(plan.scenarios()).hasSize(5);
        assertThat(plan.steps().stream()
                        .filter(step -> step instanceof Step.Begin)
                        .map(step -> ((Step.Begin) step).what().needs()))
                .containsOnly(Fault.Needs.NOTHING);
        assertThatThrownBy(() -> Schedule.of(
                        List.of(Scenarios.named("bridge").orElseThrow()), loopback, Duration.ofMinutes(2), 1))
                .hasMessageContaining("bridge (needs network namespaces");
    }

    @Test
    void aPreferredScenarioGetsItsTurnWhenOthersAreLeftOut() {
        List<Scenario> preferred = List.of(Scenarios.named("lose-files").orElseThrow());
        long first = Seeds.draw();
        for (long seed = first; seed < first + SEEDS; seed++) {
            Plan plan =
                    Schedule.of(Scenarios.all(), preferred, new Powers(3, EVERYTHING), Duration.ofSeconds(42), seed);

            assertThat(plan.scenarios()).hasSize(2).contains("lose-files");
        }
    }

    private static List<Step.Begin> lossesOfFiles(Duration duration, long seed) {
        List<Scenario> scenario = List.of(Scenarios.named("lose-files").orElseThrow());
        return Schedule.of(scenario, new Powers(3, EVERYTHING), duration, seed).steps().stream()
                .filter(Step.Begin.class::isInstance)
                .map(Step.Begin.class::cast)
                .toList();
    }

    @Test
    void twoMinutesOfLoseFilesHaveBothKindsHoweverLongRecoveryTakes() {
        long first = Seeds.draw();
        for (long seed = first; seed < first + SEEDS; seed++) {
            assertThat(lossesOfFiles(Duration.ofMinutes(2), seed))
                    .filteredOn(begin -> begin.until().compareTo(LONG) > 0)
                    .<Class<?>>map(begin -> begin.what().getClass())
                    .containsExactlyInAnyOrder(Fault.LoseJournal.class, Fault.LoseFiles.class);
        }
    }

    @Test
    void aShortRunOfLoseFilesBeginsWithEitherKindAndIsNotExtended() {
        Duration duration = Duration.ofSeconds(22);
        List<List<Step.Begin>> runs = LongStream.range(0, 20)
                .mapToObj(seed -> lossesOfFiles(duration, seed))
                .toList();

        assertThat(runs)
                .<Class<?>>map(run -> run.getFirst().what().getClass())
                .containsOnly(Fault.LoseJournal.class, Fault.LoseFiles.class);
        assertThat(runs.stream().flatMap(List::stream).map(Step.Begin::until)).containsOnly(duration);
    }

    @Test
    void theBalanceRunOfTheChecksHasEveryKindOfChangeHoweverLongEachTakes() {
        List<Scenario> balance = List.of(Scenarios.named("balance").orElseThrow());
        long first = Seeds.draw();
        for (long seed = first; seed < first + SEEDS; seed++) {
            Plan plan = Schedule.of(balance, new Powers(3, EVERYTHING), Duration.ofSeconds(202), seed);
            assertThat(plan.steps().stream()
                            .filter(Step.Begin.class::isInstance)
                            .map(Step.Begin.class::cast))
                    .filteredOn(begin -> begin.until().compareTo(LONG) > 0)
                    .map(begin -> begin.what().kind())
                    .containsExactlyInAnyOrder("add-node", "decommission", "change-factors", "lose-node");
        }
    }

    /** While another node is down, wiping a disk may destroy the last replica of a record. */
    @Test
    void nothingIsReplacedBesideOtherFaults() {
        Plan plan = Schedule.of(Scenarios.withoutLongOnes(), new Powers(5, EVERYTHING), LONG, Seeds.draw());

        assertThat(plan.steps())
                .noneMatch(step -> step instanceof Step.Begin begin
                        && (begin.what() instanceof Fault.Replace
                                || begin.what() instanceof Fault.ReplaceDisk
                                || begin.what() instanceof Fault.OfBalancer
                                || begin.what() instanceof Fault.LoseFiles
                                || begin.what() instanceof Fault.LoseJournal));
    }

    @Test
    void aStormOverlaps() {
        Plan plan = Schedule.of(
                List.of(Scenarios.named("storm").orElseThrow()), new Powers(5, EVERYTHING), LONG, Seeds.draw());

        int active = 0;
        int most = 0;
        for (Step step : plan.steps()) {
            active += step instanceof Step.Begin ? 1 : -1;
            most = Math.max(most, active);
        }
        assertThat(most).isEqualTo(3);
    }
}
