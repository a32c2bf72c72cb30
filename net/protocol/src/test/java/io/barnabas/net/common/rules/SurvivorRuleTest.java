package io.barnabas.net.common.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.report.ReplicaCondition;
import io.barnabas.net.admin.report.ReplicaCondition.End;
import io.barnabas.net.admin.report.ReplicaRemains;
import io.barnabas.seeds.Seeds;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SurvivorRuleTest {

    private static final Optional<String> FAILURE = Optional.of("a segment is missing");
    private static final ReplicaRemains EMPTY =
            ReplicaRemains.of(new ReplicaCondition(Optional.empty(), Optional.empty(), Optional.empty(), 0));
    private static final ReplicaRemains ON_NEW_DISK = ReplicaRemains.of(new ReplicaCondition(
            Optional.empty(), Optional.of(new ReplicaCondition.Copy(0, 0, 0, 0)), Optional.empty(), 0));
    private static final ReplicaRemains NEVER_OPENED =
            ReplicaRemains.of(new ReplicaCondition(FAILURE, Optional.empty(), Optional.empty(), 0));

    private static ReplicaRemains working(int epoch, long offset) {
        return ReplicaRemains.of(
                new ReplicaCondition(Optional.empty(), Optional.empty(), Optional.of(new End(epoch, offset)), 0));
    }

    private static ReplicaRemains failedAndNotRead(int epoch, long offset) {
        return ReplicaRemains.of(
                new ReplicaCondition(FAILURE, Optional.empty(), Optional.of(new End(epoch, offset)), 0));
    }

    private static ReplicaRemains damaged(int epoch, long offset, long lost) {
        return new ReplicaRemains(NEVER_OPENED.condition(), new End(epoch, offset), lost, true);
    }

    private static Optional<Integer> best(Map<Integer, ReplicaRemains> replicas) {
        return new SurvivorRule(replicas).best();
    }

    @Test
    void ofWorkingReplicasTheOneWithTheLatestEpochContinues() {
        assertThat(best(Map.of(1, working(4, 900), 2, working(5, 700), 3, failedAndNotRead(6, 1_000), 4, EMPTY)))
                .hasValue(2);
        assertThat(new SurvivorRule(Map.of(3, failedAndNotRead(6, 1_000))).bestWorking())
                .isEmpty();
        assertThat(best(Map.of())).isEmpty();
    }

    @Test
    void noReplicaIsGivenUpForOneThatHoldsLess() {
        SurvivorRule rule = new SurvivorRule(Map.of(1, working(4, 900), 2, working(5, 700), 4, EMPTY));
        assertThat(rule.objection(2)).isEmpty();
        assertThat(rule.objection(1)).get().asString().contains("node 2 has more records");
        assertThat(rule.objection(4)).isPresent();
        assertThat(rule.objection(3)).get().asString().contains("does not respond");
    }

    @Test
    void aDamagedReplicaIsNotGivenUpForAnEmptyOne() {
        SurvivorRule rule = new SurvivorRule(Map.of(1, ON_NEW_DISK, 2, damaged(3, 1_000, 10), 3, ON_NEW_DISK));
        assertThat(rule.best()).hasValue(2);
        assertThat(rule.objection(1)).get().asString().contains("node 2 has more records");
        assertThat(best(Map.of(1, ON_NEW_DISK, 2, NEVER_OPENED)))
                .as("a node of an earlier release does not read its files")
                .hasValue(2);
    }

    @Test
    void aChoiceBetweenReplicasThatWereNotReadIsLeftToTheOperator() {
        SurvivorRule unread = new SurvivorRule(Map.of(1, NEVER_OPENED, 2, NEVER_OPENED, 3, ON_NEW_DISK));

        assertThat(unread.undecided()).containsExactly(1, 2);
        assertThat(unread.objection(2)).isEmpty();
        assertThat(new SurvivorRule(Map.of(1, NEVER_OPENED, 2, ON_NEW_DISK)).undecided())
                .isEmpty();
        assertThat(new SurvivorRule(Map.of(1, NEVER_OPENED, 2, NEVER_OPENED, 3, working(1, 300))).undecided())
                .isEmpty();
    }

    @Test
    void aDamagedReplicaIsPreferredToAWorkingOneOnlyWhenItHoldsMore() {
        assertThat(best(Map.of(1, working(3, 900), 2, damaged(3, 1_000, 10)))).hasValue(2);
        assertThat(best(Map.of(1, working(3, 900), 2, damaged(3, 1_000, 100)))).hasValue(1);
        assertThat(best(Map.of(1, working(4, 900), 2, damaged(3, 1_000, 0))))
                .as("its end was never committed")
                .hasValue(1);
        assertThat(new SurvivorRule(Map.of(1, working(3, 900), 2, damaged(3, 1_000, 10))).objection(1))
                .isEmpty();
        assertThat(new SurvivorRule(Map.of(1, working(3, 900), 2, damaged(3, 900, 10))).objection(2))
                .get()
                .asString()
                .contains("node 2 has failed", "Choose node 1");
    }

    @Test
    void ofDamagedReplicasTheOneWithTheMostReadableOffsetsContinues() {
        SurvivorRule rule =
                new SurvivorRule(Map.of(1, damaged(-1, 0, 0), 2, damaged(5, 1_000, 800), 3, damaged(4, 900, 1)));
        assertThat(rule.best()).hasValue(3);
        assertThat(rule.objection(2)).get().asString().contains("node 3 has more records");
    }

    @Test
    void withinAnEpochTheChoiceKeepsTheMostOffsetsAndIsNeverObjectedTo() {
        long seed = Seeds.draw();
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 5_000; round++) {
            Map<Integer, ReplicaRemains> replicas = new HashMap<>();
            for (int node = random.nextInt(1, 6); node > 0; node--) {
                long end = random.nextLong(1, 20);
                replicas.put(
                        node,
                        switch (random.nextInt(4)) {
                            case 0 -> ON_NEW_DISK;
                            case 1 -> working(1, end);
                            case 2 -> NEVER_OPENED;
                            default -> damaged(1, end, random.nextLong(end));
                        });
            }
            SurvivorRule rule = new SurvivorRule(replicas);
            int best = rule.best().orElseThrow();

            assertThat(rule.objection(best)).as("seed %s: %s", seed, replicas).isEmpty();
            assertThat(replicas.values())
                    .as("seed %s", seed)
                    .allMatch(other -> other.keptOffsets() <= replicas.get(best).keptOffsets());
        }
    }
}
