package io.barnabas.log.replication.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.seeds.Seeds;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a partition commits again under a fault that never ends, if enough replicas reach each other, and that its leader
 * then stays the same.
 */
class LivenessTest {

    private static final List<Bounds> PARTITIONS =
            List.of(Bounds.fixed(3, 5, 4, 1), Bounds.fixed(5, 6, 5, 2), new Bounds(4, 3, 6, 5, 10, 2));
    private static final int MOST_STEPS_IN_A_WALK = 80;
    private static final int FAULTS_PER_WALK = 12;

    /** Generous, because random pauses can make elections collide several times. */
    private static final int BOUND = 30 * TimerModel.TIMEOUT;

    /** Longer than a leader yields after it has stepped down. */
    private static final int STABLE = 6 * TimerModel.TIMEOUT;

    @Test
    @Tag("search")
    void aConnectedMajorityCommitsAndKeepsItsLeader() throws Exception {
        Seeds.run(
                "liveness",
                Seeds.bound(20, 1_000),
                random -> assertThat(outage(random, Sabotage.NONE)).isEmpty());
    }

    /** Replicas with equally long logs hear the same shorter candidate, while a leader whose batches are lost yields. */
    @ParameterizedTest
    @ValueSource(longs = {350_352_000_354L, 350_352_020_112L})
    void aShorterCandidateDoesNotMakeTheOthersSplitTheirVotes(long seed) {
        assertThat(outage(new SplittableRandom(seed), Sabotage.NONE)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"LEADS_WITHOUT_COMMITS", "NEVER_YIELDS"})
    void eachRuleIsNeeded(Sabotage sabotage) {
        assertThat(LongStream.range(0, 100)
                        .anyMatch(seed ->
                                outage(new SplittableRandom(seed), sabotage).isPresent()))
                .isTrue();
    }

    /** Walks to a random state, tries several faults from there, and describes the first that the partition does not outlast. */
    private static Optional<String> outage(SplittableRandom random, Sabotage sabotage) {
        Bounds bounds = PARTITIONS.get(random.nextInt(PARTITIONS.size()));
        Search search = new Search();
        assertThat(search.walk(new World(bounds, Sabotage.NONE), random, random.nextInt(MOST_STEPS_IN_A_WALK)))
                .isEmpty();
        World world = search.reached();
        for (int i = 0; i < FAULTS_PER_WALK; i++) {
            // Not four of five: a leader that hears only three cannot know that the other four reach each other.
            int minInsyncReplicas = 1 + random.nextInt(3);
            Links lasting = Links.random(bounds.replicas(), random);
            if (!lasting.connectEnough(world.members, minInsyncReplicas)) {
                continue;
            }
            FairRounds rounds = new FairRounds(world, minInsyncReplicas, random, sabotage);
            // Passing faults come first, so that the lasting one can begin at any point of an election.
            for (int passing = random.nextInt(6); passing > 0; passing--) {
                rounds.use(Links.random(bounds.replicas(), random));
                rounds.run(random.nextInt(1, 10) + (random.nextBoolean() ? TimerModel.TIMEOUT : 0));
            }
            rounds.use(lasting);
            if (!rounds.becomesStable(BOUND, STABLE)) {
                return Optional.of(rounds.toString());
            }
        }
        return Optional.empty();
    }
}
