package io.barnabas.chaos.rules.everything;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.seeds.Checkout;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RandomPlansTest {

    private static final List<String> START = List.of(
            "cluster seed=1 codec=none max-value-bytes=10 balance=off",
            "topic name=orders partitions=1 replicas=1 min-insync=1");

    private static List<RandomPlan> plans(int count) {
        long first = Seeds.draw();
        return IntStream.range(0, count)
                .mapToObj(i -> i % 4 == 0 ? RandomPlans.withUpgrade(first + i) : RandomPlans.of(first + i))
                .toList();
    }

    @Test
    void aPlanIsRepeatedByItsSeedAndByItsText() {
        for (RandomPlan plan : plans(300)) {
            assertThat(
                            plan.has(RandomPlan.Feature.UPGRADE)
                                    ? RandomPlans.withUpgrade(plan.seed())
                                    : RandomPlans.of(plan.seed()))
                    .isEqualTo(plan);
            assertThat(PlanText.parse(PlanText.lines(plan))).isEqualTo(plan);
        }
    }

    @Test
    void everyActionAndMannerIsDrawn() {
        List<PlanStep> steps =
                plans(1_000).stream().flatMap(plan -> plan.steps().stream()).toList();

        assertThat(steps.stream().map(PlanStep::action).distinct()).containsExactlyInAnyOrder(Action.values());
        assertThat(steps.stream().map(PlanStep::manner).distinct()).containsExactlyInAnyOrder(PlanStep.Manner.values());
    }

    @Test
    void mostPlansLeaveTheNumberOfCopiesToTheCluster() {
        assertThat(plans(1_000))
                .filteredOn(plan -> plan.topics().stream()
                        .allMatch(topic -> topic.minInsync().isEmpty()
                                && (topic.replicas().isEmpty() || plan.has(RandomPlan.Feature.UPGRADE))))
                .hasSizeBetween(600, 800);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                      | kill nodes=1                          | true
            replicas=2 min-insync=3 | move nodes=2,3 topic=orders           | true
            ''                      | set-replicas topic=orders value=2     | true
            ''                      | move nodes=2 topic=other              | true
            replicas=1              | kill nodes=1                          | false
            min-insync=1            | kill nodes=1                          | false
            ''                      | move nodes=2 topic=orders             | false
            ''                      | set-replicas topic=orders value=1     | false
            ''                      | recover-partitions topic=orders       | false
            ''                      | recover-quorum nodes=1                | false
            """)
    void aTopicKeepsTwoCopiesUnlessItsSettingsOrAStepAllowOne(String settings, String step, boolean expected) {
        RandomPlan plan = PlanText.parse(List.of(
                START.getFirst(),
                "topic name=orders partitions=1 " + settings,
                "topic name=other partitions=1",
                "empty-mount nodes=1",
                step));

        assertThat(plan.keepsTwoCopies("orders")).isEqualTo(expected);
    }

    @Test
    void aFullStopTakesAllNodesAndADifferingFileOnlyOne() {
        assertThat(plans(1_000)).allSatisfy(plan -> {
            assertThat(plan.stepsWith(Action.STOP_IN_TURN))
                    .allSatisfy(step -> assertThat(step.nodes()).contains(1, 2, 3));
            assertThat(plan.stepsWith(Action.DIFFERING_FILE).stream().flatMap(step -> step.nodes().stream()))
                    .hasSizeLessThanOrEqualTo(plan.has(Action.RECOVER_QUORUM) ? 0 : 1);
        });
    }

    @Test
    void aCloneStartsBeforeAnyFaultOrUpgrade() {
        assertThat(plans(1_000))
                .filteredOn(plan -> plan.has(Action.START_CLONE))
                .isNotEmpty()
                .allSatisfy(plan -> assertThat(plan.steps())
                        .extracting(PlanStep::action)
                        .filteredOn(action -> action.kind() != Action.Kind.SECURITY)
                        .startsWith(Action.GET, Action.START_CLONE)
                        .endsWith(Action.RESTORE_CLUSTER));
    }

    @Test
    void allDisksAreRevertedAsTheManualSays() {
        assertThat(plans(1_000))
                .filteredOn(plan -> plan.has(Action.KEEP_UPLOADS))
                .isNotEmpty()
                .allSatisfy(plan -> {
                    assertThat(plan.steps())
                            .extracting(PlanStep::action)
                            .containsOnlyOnce(Action.COPY_DISK)
                            .doesNotContain(Action.JOIN, Action.UPGRADE)
                            .endsWith(Action.STOP_CLIENTS, Action.KILL, Action.RESTORE_COPY, Action.KEEP_UPLOADS);
                    assertThat(plan.steps())
                            .filteredOn(
                                    step -> step.action() == Action.COPY_DISK || step.action() == Action.RESTORE_COPY)
                            .allSatisfy(step -> assertThat(step.nodes()).containsExactlyInAnyOrder(1, 2, 3));
                });
    }

    @Test
    void aThirdOfThePlansAreSecureAndTheyDrawEveryAction() {
        List<RandomPlan> secure = plans(3_000).stream()
                .filter(plan -> plan.has(RandomPlan.Feature.SECURE))
                .toList();

        assertThat(secure.size()).isBetween(850, 1_150);
        assertThat(secure.stream()
                        .flatMap(plan -> plan.steps().stream())
                        .map(PlanStep::action)
                        .distinct())
                .containsExactlyInAnyOrder(Action.values());
    }

    @Test
    void aThirdOfThePlansWithoutAnUpgradeAreBusyWhetherSecureOrNot() {
        List<RandomPlan> all = plans(2_000);
        assertThat(all)
                .allSatisfy(
                        plan -> assertThat(plan.conditions().isNone()).isNotEqualTo(plan.has(RandomPlan.Feature.BUSY)))
                .filteredOn(plan -> plan.has(RandomPlan.Feature.BUSY))
                .hasSizeBetween(400, 600)
                .filteredOn(plan -> plan.has(RandomPlan.Feature.SECURE))
                .hasSizeBetween(100, 240);
    }

    @Test
    void tieredTopicsHaveTablesExceptInAnUpgrade() {
        for (RandomPlan plan : plans(300)) {
            assertThat(plan.topicsWith(PlanTopic.Feature.TABLE))
                    .isEqualTo(plan.topicsWith(PlanTopic.Feature.TIERING).stream()
                            .filter(_ -> !plan.has(RandomPlan.Feature.UPGRADE))
                            .toList());
        }
    }

    @Test
    void aTableNeedsATieredTopicAndThisRelease() {
        List<String> lines = new ArrayList<>(START);
        lines.add("kill-converters");
        assertThatThrownBy(() -> PlanText.parse(lines)).hasMessageContaining("a topic with the feature 'table'");
        lines.set(1, START.getLast() + " features=table");
        assertThatThrownBy(() -> PlanText.parse(lines)).hasMessageContaining("needs 'tiering'");
        lines.set(1, START.getLast() + " features=tiering,table");
        assertThat(PlanText.parse(lines).steps()).hasSize(1);
        lines.set(0, START.getFirst() + " features=upgrade");
        assertThatThrownBy(() -> PlanText.parse(lines)).hasMessageContaining("cannot have a table");
    }

    @Test
    void aReaderIsRevokedOnceAndOnlyInASecureCluster() {
        List<String> lines = new ArrayList<>(START);
        lines.addAll(
                List.of("kill nodes=1", "revoke topic=orders value=deny-acl", "revoke topic=orders value=remove-acl"));
        assertThatThrownBy(() -> PlanText.parse(lines)).hasMessageContaining("needs the feature 'secure'");

        lines.set(0, START.getFirst() + " features=secure");
        assertThatThrownBy(() -> PlanText.parse(lines)).hasMessageContaining("repeats the revocation");
    }

    @Test
    void theSavedPlansAreValid() throws IOException {
        try (Stream<Path> files = Files.list(Checkout.file("chaos-tests/src/test/plans"))) {
            assertThat(files)
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(
                                    PlanText.parse(Files.readAllLines(file)).steps())
                            .isNotEmpty());
        }
    }

    @Test
    void aWrongPlanIsRefusedWithItsCause() {
        Map.of(
                        "join", "no fault",
                        "kill nodes=4", "needs an earlier step 'join'",
                        "crash-standby", "needs the feature 'standby'",
                        "kill", "line 3: kill needs nodes",
                        "kill nodes=9", "line 3: node ids are from 1 to 4",
                        "kill nodes=1 puase=3", "line 3: unknown fields [puase]",
                        "kill nodes=1 manner=repeated", "cannot have the manner repeated",
                        "lose-directory nodes=1 value=..", "the values of lose-directory are",
                        "recover-partitions topic=other", "no topic 'other'",
                        "flood", "'flood' is none of kill,")
                .forEach((line, cause) -> assertThatThrownBy(() -> PlanText.parse(
                                Stream.concat(START.stream(), Stream.of(line)).toList()))
                        .hasMessageContaining(cause));
    }

    @Test
    void onlyOperationsFollowALastingFault() {
        List<String> lines = new ArrayList<>(START);
        lines.addAll(List.of("hang-disk nodes=1", "balance"));
        assertThat(PlanText.parse(lines).steps()).hasSize(2);
        lines.add("fill-disk nodes=1");
        assertThatThrownBy(() -> PlanText.parse(lines)).hasMessageContaining("cannot follow a lasting fault");
    }

    @Test
    void aValueThatCannotWorkIsRefused() {
        Map.of(
                        "replicas=1>replicas=9",
                        "line 2: replicas must be from 1 to 3",
                        "partitions=1>partitions=-1",
                        "line 2: partitions must be from 1",
                        "codec=none>codec=brotli",
                        "codec must be one of",
                        "balance=off>balance=off features=grown",
                        "balance must be one of [heal, all]",
                        "bytes=10>bytes=2000000000",
                        "max-value-bytes must be from 0",
                        "balance=off>balance=off day-seconds=0",
                        "line 1: day-seconds must be from 1",
                        "balance=off>balance=off fsync-ms=-1",
                        "line 1: fsync-ms must be from 0",
                        "balance=off>balance=off features=busy",
                        "needs the field link-mbit",
                        "pause=1>pause=-1",
                        "line 3: pause must be from 0",
                        "pause=1>pause=5s",
                        "line 3: a number is not a whole one without a unit")
                .forEach((change, cause) -> {
                    String[] texts = change.split(">", 2);
                    assertThatThrownBy(() -> PlanText.parse(
                                    Stream.concat(START.stream(), Stream.of("kill nodes=1 pause=1 # a note"))
                                            .map(line -> line.replace(texts[0], texts[1]))
                                            .toList()))
                            .hasMessageContaining(cause);
                });
    }

    @Test
    void shrinkingKeepsOnlyTheStepsThatMatter() {
        for (RandomPlan plan : plans(200)) {
            // Later steps may need these.
            if (plan.has(Action.JOIN) || plan.has(Action.FINISH_UPGRADE)) {
                continue;
            }
            PlanStep fault = plan.steps().stream()
                    .filter(PlanStep::isHarmful)
                    .findFirst()
                    .orElseThrow();
            Set<PlanStep> needed = new HashSet<>(List.of(fault, plan.steps().getLast()));

            RandomPlan shortest = Shrinker.shrink(plan, other -> other.steps().containsAll(needed), () -> true);

            assertThat(shortest.steps()).containsExactlyInAnyOrderElementsOf(needed);
            assertThat(shortest.conditions()).isEqualTo(plan.conditions());
            assertThat(Shrinker.shrink(plan, _ -> true, () -> false)).isEqualTo(plan);
        }
    }
}
