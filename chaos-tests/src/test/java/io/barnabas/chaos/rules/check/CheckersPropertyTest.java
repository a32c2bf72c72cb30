package io.barnabas.chaos.rules.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.chaos.rules.Promises;
import io.barnabas.chaos.rules.history.Event;
import io.barnabas.chaos.rules.history.RecordedHistory;
import io.barnabas.seeds.Seeds;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that random correct runs pass, and that after one mutation exactly the expected checkers report a violation.
 * {@code -Dseed=N} repeats one run, and {@code -Dseeds=N} sets the number of runs.
 */
@Tag("search")
class CheckersPropertyTest {

    /** Enough for every mutation to be applied. */
    private static final int FULL_RUNS = 200;

    private static final int RUNS = Boolean.getBoolean("search.full") ? FULL_RUNS : 20;

    private final Map<Mutation, Integer> applied = new EnumMap<>(Mutation.class);

    @Test
    void aCleanRunPassesAndAMutationIsFoundByWhoPromisesIt() {
        long first = Seeds.draw();
        int runs = Integer.getInteger("seeds", Seeds.count(RUNS));
        for (long seed = first; seed < first + runs; seed++) {
            run(seed);
        }
        if (runs >= FULL_RUNS) {
            assertThat(applied).containsOnlyKeys(Mutation.values());
        }
    }

    private void run(long seed) {
        List<Event> events = new ModelRun(new SplittableRandom(seed)).run();
        assertThat(examine(events).judgements().stream()
                        .flatMap(judgement -> Stream.concat(
                                judgement.violations().stream().map(Judgement.Violation::what),
                                judgement.undecided().stream())))
                .as("clean run of seed %d", seed)
                .isEmpty();
        for (Mutation mutation : Mutation.values()) {
            Optional<List<Event>> mutated = mutation.apply(events, new SplittableRandom(seed));
            if (mutated.isPresent()) {
                applied.merge(mutation, 1, Integer::sum);
                assertThat(objecting(examine(mutated.get())))
                        .as("%s in seed %d", mutation, seed)
                        .isEqualTo(mutation.promises());
            }
        }
    }

    private static Report examine(List<Event> events) {
        return Examination.of(
                new RecordedHistory(events),
                Promises.all(ModelRun.GRACE_NS, 100_000),
                new Unavailability(1_000_000_000L));
    }

    private static Set<String> objecting(Report report) {
        return report.judgements().stream()
                .filter(judgement -> judgement.broken() > 0)
                .map(Judgement::promise)
                .collect(Collectors.toSet());
    }
}
