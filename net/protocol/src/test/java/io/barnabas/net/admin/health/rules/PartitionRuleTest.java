package io.barnabas.net.admin.health.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.health.rules.NodeReport.Leadership;
import io.barnabas.net.admin.health.rules.PartitionHealth.State;
import io.barnabas.seeds.Seeds;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PartitionRuleTest {

    private static final String DAMAGED = "a segment is damaged";

    private final Scene scene = new Scene(3);

    private Cause cause() {
        return scene.health("t").cause();
    }

    @Test
    void aLeaderWithAMajorityThatWorksIsOnline() {
        Scene.Topic topic = scene.topic("t", 1, 2, 3);
        assertThat(scene.health("t").underReplicated()).isFalse();

        topic.stopped(3, DAMAGED);
        assertThat(scene.health("t").state()).isEqualTo(State.ONLINE);
        assertThat(scene.health("t").inSync()).containsExactly(1, 2);
        assertThat(scene.health("t").underReplicated()).isTrue();
    }

    @Test
    void replacedDisksLeaveAPartitionOfflineThoughTheMetadataShowACompleteIsr() {
        scene.topic("t", 1, 2, 3).leaderless().replaced(2).replaced(3);
        assertThat(cause()).isEqualTo(Cause.REPLICAS_LOST);

        scene.topic("t", 2).leaderless().replaced(2);
        assertThat(cause()).isEqualTo(Cause.REPLICAS_LOST);
        assertThat(scene.health("t").state()).isEqualTo(State.OFFLINE);
    }

    @Test
    void aLeaderWhoseFollowersHaveStoppedCannotCommit() {
        scene.topic("t", 1, 2, 3).stopped(2, DAMAGED).stopped(3, DAMAGED);

        assertThat(cause()).isEqualTo(Cause.REPLICAS_STOPPED);
        assertThat(scene.health("t").leader()).isOne();
    }

    @Test
    void aLeaderWithFewerReplicasThanMinInsyncReplicasCannotCommit() {
        scene.down(3).topic("t", 1, 2, 3).leads(1, new Leadership(1, Set.of(1, 2), 3, false));

        assertThat(cause()).isEqualTo(Cause.MIN_INSYNC_REPLICAS);
    }

    @Test
    void aLeaderOfAnEarlierReleaseIsJudgedByTheVotersAndTheTopicsSetting() {
        Scene.Topic topic = scene.down(3).topic("t", 1, 2, 3).leads(1, new Leadership(1, Set.of(), 0, false));
        assertThat(cause()).isEqualTo(Cause.NONE);

        topic.set("min.insync.replicas", "3");
        assertThat(cause()).isEqualTo(Cause.MIN_INSYNC_REPLICAS);
    }

    @Test
    void aLeaderThatIsStalledOrRefusesProducersIsOffline() {
        scene.topic("t", 1).leads(1, new Leadership(1, Set.of(1), 1, true));
        assertThat(cause()).isEqualTo(Cause.STALLED);

        scene.topic("t", 1).refusingProducers();
        assertThat(cause()).isEqualTo(Cause.UPLOAD_BACKLOG);
    }

    @Test
    void aLeaderWhoseWritesKeepFailingIsOffline() {
        scene.topic("t", 1).leads(1, new Leadership(1, Set.of(1), 1, false, Optional.of("no codec"), Set.of()));
        assertThat(cause()).isEqualTo(Cause.WRITES_FAIL);
        assertThat(PartitionFindings.unavailable(List.of(scene.health("t"))))
                .extracting(Finding::advice)
                .containsExactly("The last error on node 1: no codec");
    }

    @Test
    void aSilentNodeMakesUnknownOnlyWhatDependsOnIt() {
        scene.silent(2).topic("t", 1, 2, 3);
        assertThat(scene.health("t").state()).isEqualTo(State.ONLINE);

        scene.topic("t", 2, 1, 3);
        assertThat(scene.health("t").state()).isEqualTo(State.UNKNOWN);

        scene.topic("t", 1, 2);
        assertThat(scene.health("t").state()).isEqualTo(State.UNKNOWN);
    }

    @Test
    void theLeaderOfTheLaterEpochHolds() {
        scene.topic("t", 1, 2, 3).leads(2, new Leadership(2, Set.of(2, 3), 2, false));

        assertThat(scene.health("t").leader()).isEqualTo(2);
    }

    @Test
    void oneOfTwoMembersGoesOnWithoutARecovery() {
        scene.topic("t", 1, 2).leaderless().replaced(1);

        assertThat(cause()).isEqualTo(Cause.NO_LEADER);
    }

    @Test
    void duringAChangeOfMembersTheNextOnesNeedAMajorityToo() {
        Scene.Topic topic = scene.topic("t", 1, 2, 3).leaderless().changing(Set.of(1), Set.of(1, 2, 3));
        topic.stopped(2, DAMAGED);
        assertThat(cause()).isEqualTo(Cause.NO_LEADER);

        topic.stopped(3, DAMAGED);
        assertThat(cause()).isEqualTo(Cause.REPLICAS_STOPPED);
        assertThat(scene.text()).contains("partition recover t:0");

        scene.topic("t", 1, 2).leaderless().changing(Set.of(1), Set.of(1, 2)).replaced(2);
        assertThat(cause()).isEqualTo(Cause.REPLICAS_LOST);

        scene.down(2).topic("t", 1, 2).leaderless().changing(Set.of(1), Set.of(1, 2));
        assertThat(cause()).isEqualTo(Cause.NODES_DOWN);
        assertThat(scene.observe().inTransition())
                .as("the nodes may still take the change back")
                .containsExactly(new TopicPartition("t", 0));
    }

    @Test
    void duringAChangeOfMembersOneOfTwoCannotGoOnAlone() {
        scene.topic("t", 1, 2, 3)
                .leaderless()
                .changing(Set.of(1, 2), Set.of(1, 2, 3))
                .stopped(2, DAMAGED);

        assertThat(cause()).isEqualTo(Cause.REPLICAS_STOPPED);
    }

    @Test
    void anElectionIsReportedOnlyIfEveryLookFindsIt() {
        scene.topic("a", 1, 2, 3).leaderless();
        scene.topic("b", 1, 2, 3);
        scene.topic("c", 1, 2, 3).leaderless();
        Observation first = scene.observe();
        scene.topic("a", 1, 2, 3);
        scene.topic("b", 1, 2, 3).leaderless();

        Observation both = scene.observe().after(first);

        assertThat(both.inTransition()).containsExactly(new TopicPartition("c", 0));
        assertThat(HealthRule.verdict(both).unavailable())
                .extracting(PartitionHealth::name)
                .containsExactly("c:0");
    }

    /** The states in which the property test puts a replica. */
    private enum Fate {
        WORKS,
        DAMAGED,
        OUT_OF_SPACE,
        REPLACED,
        NOT_OPEN,
        SILENT,
        DOWN
    }

    @Test
    @Tag("search")
    void onlineNeedsAConfirmedMajorityAndRecoveryIsAdvisedOnlyWhenNothingElseCanSaveRecords() {
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        for (int round = 0; round < Seeds.bound(1_000, 5_000); round++) {
            int count = 1 + random.nextInt(5);
            List<Fate> fates = random.ints(count, 0, 2 * Fate.values().length)
                    .mapToObj(i -> i < Fate.values().length ? Fate.values()[i] : Fate.WORKS)
                    .toList();
            boolean hasLeader = fates.getFirst() == Fate.WORKS && random.nextBoolean();
            Scene drawn = draw(fates, hasLeader);
            boolean hasMajority = Collections.frequency(fates, Fate.WORKS) > count / 2;
            boolean mayHoldMore = !Collections.disjoint(fates, Set.of(Fate.DOWN, Fate.SILENT, Fate.OUT_OF_SPACE));

            assertThat(drawn.health("t").state() == State.ONLINE)
                    .as("%s", fates)
                    .isEqualTo(hasLeader && hasMajority);
            if (hasMajority || mayHoldMore) {
                assertThat(drawn.text()).as("%s", fates).doesNotContain("partition recover");
            }
            if (!hasLeader || !hasMajority) {
                assertThat(drawn.text()).as("%s", fates).contains("t:0").doesNotContain("partition repair");
                assertThat(drawn.verdict().status()).isEqualTo(Severity.ERROR);
            }
            assertThat(drawn.verdict().status() == Severity.OK)
                    .as("%s", fates)
                    .isEqualTo(hasLeader && Collections.frequency(fates, Fate.WORKS) == count);
        }
    }

    private static Scene draw(List<Fate> fates, boolean hasLeader) {
        Scene drawn = new Scene(fates.size());
        Scene.Topic topic =
                drawn.topic("t", IntStream.rangeClosed(1, fates.size()).boxed().toArray(Integer[]::new));
        Set<Integer> reached = new HashSet<>();
        for (int node = 1; node <= fates.size(); node++) {
            reached.add(node);
            switch (fates.get(node - 1)) {
                case WORKS -> {}
                case DAMAGED -> topic.stopped(node, DAMAGED);
                case OUT_OF_SPACE -> topic.stopped(node, Scene.NO_SPACE);
                case REPLACED -> {
                    topic.replaced(node);
                    reached.remove(node);
                }
                case NOT_OPEN -> topic.notOpen(node);
                case SILENT -> drawn.silent(node);
                case DOWN -> drawn.down(node);
            }
        }
        topic.leaderless();
        if (hasLeader) {
            topic.leads(1, new Leadership(1, reached, fates.size() / 2 + 1, false));
        }
        return drawn;
    }

    @Test
    void theTargetOfAMoveIsNotHealthyWithoutAReport() {
        scene.topic("t", 1, 2);
        Observation seen = scene.observe();
        var moving = new ClusterLayout.Partition(0, List.of(1, 3, 2), 2, 2, Set.of(1, 2), List.of(1, 2), 0);
        PartitionRule rule = new PartitionRule(seen.layout().topics().getFirst(), moving, Set.of(), seen.reports());

        assertThat(rule.isInTransition()).isTrue();
        assertThat(rule.health().underReplicated()).isTrue();
    }
}
