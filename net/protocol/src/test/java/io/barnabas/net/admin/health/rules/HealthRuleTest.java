package io.barnabas.net.admin.health.rules;

import static io.barnabas.net.admin.health.rules.Scene.MB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.barnabas.log.FailureKind;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.field.ReportJson;
import io.barnabas.net.admin.health.rules.Finding.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;

class HealthRuleTest {

    private final Scene scene = new Scene(3);

    @Test
    void offlinePartitionsAreNamedWithTheCommandThatBringsThemBack() {
        scene.topic("a", 2).leaderless().replaced(2);
        assertThat(scene.text()).contains("1 partition is offline", "(a:0)", "'barnabas partition recover a:0'");

        IntStream.range(0, 7).forEach(i -> scene.topic("b" + i, 2).leaderless().replaced(2));
        assertThat(scene.text())
                .contains("8 partitions are offline", "b3:0 and 3 more", "'barnabas partition recover --all'");
        assertThat(scene.verdict().findings().getFirst().partitions()).hasSize(8);
        assertThat(scene.verdict().partitions()).isEqualTo(new Verdict.Partitions(8, 0, 0, 8, 0));
    }

    @Test
    void aStoppedReplicaIsRepairedWhileTheOthersHaveAMajority() {
        Scene.Topic clicks = scene.topic("clicks", 3, 1, 2).stopped(2, "its files are gone from /disk1");
        assertThat(scene.text())
                .contains("clicks:0 has stopped on node 2: its files are gone", "partition repair clicks:0 --node 2")
                .doesNotContain("config set");

        clicks.stopped(1, "is damaged");
        assertThat(scene.text()).contains("partition recover clicks:0").doesNotContain("partition repair");

        scene.down(1);
        assertThat(scene.text()).contains("Start node 1").doesNotContain("partition recover");
    }

    @Test
    void aPairThatNeedsTwoCopiesWaitsForItsNode() {
        Scene.Topic pair =
                scene.topic("pair", 1, 2).set("min.insync.replicas", "2").leaderless();
        scene.down(2);
        assertThat(scene.health("pair").cause()).isEqualTo(Cause.NODES_DOWN);

        pair.set("min.insync.replicas", "1");
        assertThat(scene.health("pair").cause()).as("node 1 goes on alone").isEqualTo(Cause.NO_LEADER);
    }

    @Test
    void manyStoppedReplicasOfANodeAreOneFindingWithOneCommand() {
        List<Scene.Topic> topics = IntStream.range(0, 100)
                .mapToObj(i -> scene.topic("t" + i, 3, 1, 2).stopped(2, "the journal was damaged"))
                .toList();
        assertThat(scene.text())
                .contains("100 replicas have stopped on node 2", "'barnabas partition repair --all --node 2'")
                .containsOnlyOnce("the journal was damaged");

        topics.forEach(topic -> topic.stopped(1, "the journal was damaged"));
        assertThat(scene.text()).contains("partition recover --all").doesNotContain("partition repair");
    }

    @Test
    void aFullDiskIsReportedOnceAndOnlyTheTopicThatFillsItIsToBeShortened() {
        scene.disk(3, 0);
        scene.topic("clicks", 3).size(90 * MB).stopped(3, Scene.NO_SPACE);
        scene.topic("payments", 3).size(2 * MB).stopped(3, Scene.NO_SPACE);
        scene.topic("orders", 1, 2, 3).stopped(3, "cannot write: Auf dem Gerät ist kein Speicherplatz mehr verfügbar");

        assertThat(scene.text())
                .containsOnlyOnce("is full")
                .contains("clicks (90.0 MB), payments (2.0 MB), orders (1.0 MB)")
                .containsSubsequence("enlarge the disk", "config set topic:clicks retention.ms", "restart node 3")
                .doesNotContain("topic:payments", "topic:orders", "recover", "repair", "damaged");
    }

    @Test
    void deletingIsNotAdvisedWhereItGainsLittleOrDestroysMoreThanTheLocalCopy() {
        scene.disk(3, 0).topic("small", 3).size(5 * MB);
        assertThat(scene.text()).contains("is full", "small (5.0 MB)").doesNotContain("config set");

        scene.topic("large", 3).size(90 * MB).set("cleanup.policy", "compact");
        assertThat(scene.text()).contains("large (90.0 MB)").doesNotContain("config set");

        scene.topic("large", 3).size(90 * MB).set("remote.storage.enable", "true");
        assertThat(scene.text()).contains("large (90.0 MB)").doesNotContain("config set");
    }

    @Test
    void replicasThatStoppedOnADiskThatHasRoomAgainNeedOnlyARestart() {
        scene.topic("clicks", 3).size(50 * MB).stopped(3, Scene.NO_SPACE);

        assertThat(scene.text()).contains("was full", "restart node 3").doesNotContain("recover", "config set");
    }

    @Test
    void theStagesOfADiskAreAWarningThenDegradedAndAnErrorWhenProducersAreRefused() {
        scene.topic("clicks", 1, 2, 3).size(70 * MB);
        scene.disk(3, 20 * MB, SpaceStage.LOW);
        assertThat(scene.verdict().findings())
                .extracting(Finding::kind, Finding::severity)
                .containsExactly(tuple(Finding.Kind.DISK_NEARLY_FULL, Severity.WARNING));
        assertThat(scene.text()).contains("node 3 is nearly full", "clicks (70.0 MB)", "config set topic:clicks");

        scene.disk(3, 9 * MB, SpaceStage.FULL);
        assertThat(scene.verdict().findings())
                .extracting(Finding::kind, Finding::severity)
                .containsExactly(tuple(Finding.Kind.DISK_FULL, Severity.DEGRADED));
        assertThat(scene.text()).contains("when 15.0 MB are free").doesNotContain("rejected", "restart");

        scene.disk(2, 2 * MB, SpaceStage.EXHAUSTED);
        assertThat(scene.verdict().findings()).extracting(Finding::severity).containsOnly(Severity.ERROR);
        assertThat(scene.text()).contains("Writes to clicks:0 are rejected").containsOnlyOnce("followers is paused");
    }

    @Test
    void aReplicaWhoseSyncFoundNoSpaceNeedsARepairAndNotOnlyRoom() {
        scene.topic("clicks", 1, 2, 3).stopped(3, Scene.NO_SPACE, FailureKind.NEEDS_REPAIR);

        assertThat(scene.text()).contains("partition repair").doesNotContain("was full");
    }

    @Test
    void aDiskIsFullByItsFreeSpace() {
        assertThat(new Disk("/d", false, 1_000_000 * MB, 31 * MB).isFull()).isTrue();
        assertThat(new Disk("/d", false, 1_000_000 * MB, 33 * MB).isFull()).isFalse();
        assertThat(new Disk("/d", false, 20 * MB, 2 * MB).isFull()).isFalse();
        assertThat(new Disk("/d", false, -1, -1).isFull()).isFalse();
    }

    @Test
    void fewVotersAreAWarningFromThreeNodesOnAndFewReplicasFromTwo() {
        scene.quorum(1).topic("_schemas", 2);
        scene.topic("scratch", 1);

        assertThat(scene.verdict().status()).isEqualTo(Severity.WARNING);
        assertThat(scene.text())
                .contains("'barnabas quorum add-voter 2' and 'barnabas quorum add-voter 3'")
                .contains("'barnabas topic alter _schemas --replication-factor 3'")
                .contains("'barnabas topic alter scratch --replication-factor 3'");
        assertThat(scene.verdict().findings())
                .extracting(Finding::kind)
                .containsExactly(Kind.FEW_VOTERS, Kind.INTERNAL_TOPIC_UNREPLICATED, Kind.FEW_REPLICAS);

        Scene small = new Scene(2).quorum(1);
        small.topic("_schemas", 2, 1);
        assertThat(small.verdict().status()).isEqualTo(Severity.OK);
        small.topic("scratch", 1);
        assertThat(small.text()).contains("'barnabas topic alter scratch --replication-factor 2'");
    }

    @Test
    void aRecoveredPartitionIsAWarningUntilItHasMoreReplicas() {
        scene.topic("orders", 3).recovered(2);
        scene.topic("pairs", 2).recovered(1);
        scene.topic("moved", 1, 2, 3).recovered(2);

        assertThat(scene.verdict().status()).isEqualTo(Severity.WARNING);
        assertThat(scene.text())
                .contains(
                        "'barnabas topic alter orders --replication-factor 3'",
                        "'barnabas topic alter pairs --replication-factor 3'")
                .doesNotContain("moved");
    }

    @Test
    void aNodeWithoutReplicasThatDoesNotAnswerIsNotWell() {
        assertThat(scene.silent(2).verdict().findings())
                .extracting(Finding::kind)
                .containsExactly(Kind.NODE_SILENT);
        assertThat(scene.verdict().status().isWorking()).isFalse();
        assertThat(scene.verdict().nodes()).isEqualTo(new Verdict.Nodes(3, 2, 0, 1));
    }

    @Test
    void aVerdictWithoutAQuorumIsAnError() {
        assertThat(scene.withoutQuorum().verdict().status()).isEqualTo(Severity.ERROR);
        assertThat(scene.verdict().hasQuorum()).isFalse();
    }

    @Test
    void anUnfinishedRestoreIsAnErrorAndACopyOfAnotherClusterIsNot() {
        scene.topic("copy", 1, 2, 3).set("follows", "another-cluster");
        assertThat(scene.verdict().status()).isEqualTo(Severity.OK);

        scene.topic("large", 1).set("follows", "restore:abc/large");
        assertThat(scene.verdict().status()).isEqualTo(Severity.ERROR);
        assertThat(scene.text()).contains("is not finished (for example, large)", "--cluster abc");
    }

    @Test
    void aUserWithoutRightsToTheClusterSeesOnlyTheirTopicsAndNoPaths() {
        scene.quorum(1).disk(1, 0).topic("secret", 2).leaderless().replaced(2);
        scene.topic("mine", 3).stopped(3, "/data/0.log is damaged");

        Verdict verdict = HealthRule.verdict(scene.observe().restrictedTo("mine"::equals));

        assertThat(verdict.partitions()).isEqualTo(new Verdict.Partitions(1, 0, 0, 1, 0));
        assertThat(ReportJson.write(verdict)).contains("mine:0").doesNotContain("secret", "/data", "add-voter");
    }

    @Test
    void aVerdictSurvivesTheWireAndValuesOfLaterReleasesAreNotTakenForHealth() throws Exception {
        scene.topic("t", 1, 2, 3).leaderless().stopped(1, "is damaged").replaced(2);
        ApiMessage response = AdminApis.HEALTH.withAnswer(new DescribeClusterResponseData(), scene.verdict());
        assertThat(AdminApis.HEALTH.answerIn(response)).isEqualTo(scene.verdict());
        assertThatThrownBy(() -> AdminApis.HEALTH.answerIn(new DescribeClusterResponseData()))
                .isInstanceOfSatisfying(
                        AdminException.class, e -> assertThat(e.isUnsupported()).isTrue());

        String later = ReportJson.write(scene.verdict())
                .replace("\"status\":\"error\"", "\"more\":1,\"status\":\"burning\"")
                .replace("replicas_stopped", "flooded");
        DescribeClusterResponseData ofLater = new DescribeClusterResponseData();
        AdminApis.HEALTH.carrier().tag().put(ofLater, later);
        Verdict read = AdminApis.HEALTH.answerIn(ofLater);
        assertThat(later).contains("burning");
        assertThat(read.status()).isEqualTo(Severity.ERROR);
        assertThat(read.unavailable("t", 0).orElseThrow().cause()).isEqualTo(Cause.NO_ANSWER);
    }

    @Test
    void aReplicaForWhichCompactionWaitsIsNamed() {
        scene.topic("t", 1, 2, 3)
                .leads(1, new NodeReport.Leadership(1, Set.of(1, 2), 2, false, Optional.empty(), Set.of(3)));
        assertThat(scene.text()).contains("expired tombstones", "t:0", "reached node 3");
    }

    @Test
    void theWordsOfAnAdviceDoNotPostponeIt() {
        Finding overtaken = Finding.of(Severity.ERROR, Finding.Kind.STORAGE_OVERTAKEN, "Overtaken.", "");
        Finding quoting = Finding.of(
                Severity.ERROR, Finding.Kind.TASK_FAILING, "A task fails.", "Do not run 'barnabas partition recover'");

        assertThat(scene.verdict().with(List.of(overtaken, quoting)).findings()).contains(quoting);
    }

    @Test
    void anOvertakenClusterIsNotAdvisedToRecoverPartitions() {
        scene.topic("t", 1).leaderless().stopped(1, "is outdated");
        Finding overtaken = Finding.of(Severity.ERROR, Finding.Kind.STORAGE_OVERTAKEN, "Overtaken.", "");

        assertThat(scene.text()).contains("partition recover");
        assertThat(scene.verdict().with(List.of(overtaken)).findings())
                .startsWith(overtaken)
                .anyMatch(finding -> finding.kind() == Finding.Kind.OFFLINE_PARTITIONS)
                .noneMatch(finding -> finding.advice().contains("partition recover"));
    }

    @Test
    void aNodeThatIsFetchingTheMetadataNeedsNoStart() {
        Finding fetching = new Finding(Severity.OK, Kind.METADATA_BEHIND, "Fetching.", "", List.of(2), List.of());
        scene.down(2);
        assertThat(scene.verdict().with(List.of(fetching)).findings())
                .extracting(Finding::advice)
                .anyMatch(advice -> advice.startsWith("Do not restart"))
                .noneMatch(advice -> advice.startsWith("Start"));

        scene.down(3);
        assertThat(scene.verdict().with(List.of(fetching)).findings())
                .anyMatch(finding -> finding.advice().startsWith("Start the nodes that are down"));
    }
}
