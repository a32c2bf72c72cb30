package io.barnabas.net.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tries ordinary operations with each single fault of each node at each step, and with random pairs of faults. The seed decides
 * the timing of the nodes.
 */
class SingleFaultTest {

    private final long seed = Seeds.draw();

    @Test
    @Tag("single-faults")
    void noSingleFaultLosesARecordOrStopsThePartition() {
        requireNone(run(allCombinations()), kind -> !kind.isKnownLimit());
    }

    /** The step has no factor in common with the number of faults or nodes. */
    @Test
    void aSampleOfTheSingleFaultsLosesNoRecordAndStopsNoPartition() {
        List<Scenario> all = allCombinations();
        List<Scenario> sample = IntStream.iterate(0, i -> i < all.size(), i -> i + 101)
                .mapToObj(all::get)
                .toList();

        requireNone(run(sample), kind -> !kind.isKnownLimit());
    }

    private List<Scenario> allCombinations() {
        return Stream.of(false, true)
                .map(hasOwnVoters -> new Scenario.Setup(seed, hasOwnVoters, false, Mistake.NONE))
                .flatMap(setup ->
                        Operation.ALL.stream().flatMap(operation -> Scenario.withEachFault(setup, operation).stream()))
                .toList();
    }

    @Test
    void lagNeverLeavesOneCopyEvenIfThatIsAllowed() {
        List<Scenario> slow = scenarios(true, Mistake.NONE, "nothing")
                .filter(one -> one.faults().getFirst().fault().isSlowness())
                .toList();

        requireNone(run(slow), _ -> true);
    }

    /** Two faults may make the partition wait until they have ended, and two that destroy disks may lose records. */
    @Test
    @Tag("search")
    void twoFaultsHealWithoutALossUnlessBothDestroyDisks() {
        List<Scenario> pairs = LongStream.range(seed, seed + Seeds.count(Seeds.bound(100, 3_000)))
                .mapToObj(SingleFaultTest::randomPair)
                .toList();

        requireNone(run(pairs), kind -> !kind.isKnownLimit());
    }

    private static Scenario randomPair(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Fault first = Fault.values()[random.nextInt(Fault.values().length)];
        List<Fault> others = Stream.of(Fault.values())
                .filter(fault -> !(first.losesRecords() && fault.losesRecords()))
                .toList();
        return new Scenario(
                new Scenario.Setup(seed, random.nextBoolean(), false, Mistake.NONE),
                Operation.ALL.get(random.nextInt(Operation.ALL.size())),
                Stream.of(first, others.get(random.nextInt(others.size())))
                        .map(fault ->
                                new Scenario.Injection(fault, random.nextInt(1, 4), random.nextLong(8_000, 35_000)))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ONE_COPY_IS_ENOUGH             | false | rolling restart of a pair with pauses of 12 s | WRONG_FILE      | TOO_FEW_COPIES
            PAIR_SHRINKS_FOR_NOTHING       | false | full stop [1, 2, 3] with pauses of 12 s       | CRASH           | UNAVAILABLE
            LAG_BLAMES_THE_FOLLOWER        | true  | restart of a follower with pauses of 12 s     | SLOW_SENDER     | UNAVAILABLE
            SLOW_LEADER_STAYS              | false | nothing                                       | SLOW_SENDER     | STAYS_SLOW
            DISKS_ARE_NOT_CHECKED          | false | full stop [1, 2, 3] with pauses of 2 s        | OLD_DISK        | LOSS
            RUNNING_VOTERS_ARE_NOT_AWAITED | false | restart of a follower with pauses of 2 s      | RECENT_SNAPSHOT | LOSS
            NODE_FOLLOWS_ITS_OWN_FILE      | false | nothing                                       | WRONG_FILE      | LOSS
            """)
    void theSearchCatchesAPlantedMistake(
            Mistake mistake, boolean allowsOneCopy, String operation, Fault fault, Violation.Kind expected) {
        assertThat(scenarios(allowsOneCopy, mistake, operation)
                        .filter(scenario -> scenario.faults().getFirst().fault() == fault)
                        .flatMap(scenario -> scenario.run().stream())
                        .anyMatch(failure -> failure.kind() == expected))
                .isTrue();
    }

    /** These have a fixed seed, since a mistake may need a certain timing. */
    private static Stream<Scenario> scenarios(boolean allowsOneCopy, Mistake mistake, String operation) {
        return Scenario.withEachFault(new Scenario.Setup(1, true, allowsOneCopy, mistake), Operation.named(operation))
                .stream();
    }

    private static List<Scenario.Failure> run(List<Scenario> scenarios) {
        assertThat(scenarios).isNotEmpty();
        List<Scenario.Failure> failures = scenarios.parallelStream()
                .flatMap(scenario -> scenario.run().stream())
                .toList();
        System.out.println(scenarios.size() + " combinations: "
                + failures.stream()
                        .collect(Collectors.groupingBy(Scenario.Failure::kind, TreeMap::new, Collectors.counting())));
        return failures;
    }

    /** Reports the first failure of each kind and fault. */
    private static void requireNone(List<Scenario.Failure> failures, Predicate<Violation.Kind> counts) {
        Map<String, String> reports = new TreeMap<>();
        failures.stream()
                .filter(failure -> counts.test(failure.kind()))
                .forEach(failure -> reports.putIfAbsent(
                        failure.kind() + " "
                                + failure.scenario().faults().getFirst().fault(),
                        failure.report()));
        reports.values().forEach(System.out::println);
        assertThat(reports.keySet())
                .as("broken guarantees; the output has their steps")
                .isEmpty();
    }
}
