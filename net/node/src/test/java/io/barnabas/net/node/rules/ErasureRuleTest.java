package io.barnabas.net.node.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.directory.SetAsideLog;
import io.barnabas.log.directory.SetAsideLog.Reason;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataCommand.MembersChange;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.QuorumRecoveryRules;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.PartitionIds;
import io.barnabas.metadata.rules.image.PartitionInfo;
import io.barnabas.metadata.rules.image.RemovedRecords;
import io.barnabas.net.node.rules.ErasureRule.LeaderReport;
import io.barnabas.seeds.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErasureRuleTest {

    private static final UUID TOPIC = new UUID(7, 7L << 40);
    private static final UUID PARTITION = PartitionIds.of(TOPIC, 0);
    private static final Set<Integer> NODES = Set.of(1, 2, 3, 4, 5);
    private static final long NOW_MS = 1_000_000;

    private MetadataImage image = MetadataImage.EMPTY;
    private long index;

    @BeforeEach
    void createTopic() {
        apply(new MetadataCommand.InitClusterAtLevel("c", FeatureLevels.NEWEST));
        registerAll();
        apply(new MetadataCommand.CreateTopic(TOPIC, "orders", 0, 0, List.of(List.of(1, 2, 3)), Map.of()));
    }

    @Test
    void aMovedReplicaIsErasedWhenTheLeaderReachesAMajorityOfTheVoters() {
        SetAsideLog log = moveTo(List.of(1, 2, 4));
        assertThat(reason(log, Set.of())).contains(Reason.UNCONFIRMED);
        assertThat(reason(log, Set.of(1))).contains(Reason.UNCONFIRMED);
        assertThat(reason(log, Set.of(1, 3))).contains(Reason.UNCONFIRMED);
        assertThat(reason(log, Set.of(1, 4))).isEmpty();
    }

    @Test
    void aReplicaIsKeptWhileThePartitionsReplicasDiffer() {
        SetAsideLog log = moveTo(List.of(1, 2, 4));
        apply(new SafetyCommand.StoreDifference(PARTITION, "a key differs"));
        assertThat(reason(log, NODES)).contains(Reason.DIVERGED);
        apply(new SafetyCommand.ResolveDifference(PARTITION));
        assertThat(reason(log, NODES)).isEmpty();
    }

    /** The log has committed records up to offset 12. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the leader has the records,      3,  0,  3, 12,",
        "they have expired,               3, 12, -1, -1,",
        "only their epoch has expired,    3, 11, -1, -1, UNCONFIRMED",
        "the log has lost its epochs,    -1,  0, -1, -1, UNCONFIRMED",
        "the bucket has not been read,    3, -1,  3, 40, UNCONFIRMED",
        "no answer,                       3,  0,   ,   , UNCONFIRMED",
        "their epoch ends earlier,        3,  0,  3, 11, DIVERGED",
        "the leader missed their epoch,   3,  0,  2, 40, DIVERGED"
    })
    void committedRecordsMustBeInTheLogOfTheLeader(
            String name, int epoch, long start, Integer foundEpoch, Long foundEnd, Reason expected) {

        SetAsideLog log = new SetAsideLog(
                Path.of("files"),
                PARTITION,
                "orders",
                0,
                generation(),
                Optional.of(new EpochEnd(epoch, 12)),
                NOW_MS,
                Reason.UNCONFIRMED,
                1);
        LeaderReport report = new LeaderReport(
                NODES, start, Optional.ofNullable(foundEpoch).map(found -> new EpochEnd(found, foundEnd)));

        assertThat(ErasureRule.reasonToKeep(log, report, image, NOW_MS))
                .as(name)
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void oneCopyIsEnoughOnlyIfThePartitionIsToHaveOne() {
        SetAsideLog log = moveTo(List.of(1, 2));
        change(MembersChange.Kind.GO_ALONE, List.of(1));
        assertThat(reason(log, NODES)).contains(Reason.UNCONFIRMED);
        moveTo(List.of(1));
        assertThat(reason(log, NODES)).isEmpty();
    }

    @Test
    void aTopicThatIsMerelyMissingWasNotDeleted() {
        SetAsideLog log = log(generation());
        image = image.withoutTopic(image.topic(TOPIC).orElseThrow());
        assertThat(ErasureRule.isDeleted(image, PARTITION)).isFalse();
        assertThat(reason(log, NODES)).contains(Reason.UNLISTED);
    }

    @Test
    void aDeletionErasesOnlyLogsThatWereNotReportedYet() {
        SetAsideLog log = log(generation());
        apply(new MetadataCommand.DeleteTopic(TOPIC));
        assertThat(ErasureRule.isDeleted(image, PARTITION)).isTrue();
        assertThat(reason(log, Set.of())).isEmpty();
        assertThat(ErasureRule.reasonToKeep(log, LeaderReport.NONE, image, 2 * NOW_MS))
                .contains(Reason.DELETED);
    }

    @Test
    void aDeletionAtLevel8WasNotRecordedAndErasesNothing() {
        SetAsideLog log = log(generation());
        image = image.withFeatureLevel(8);
        apply(new MetadataCommand.DeleteTopic(TOPIC));
        image = image.withFeatureLevel(FeatureLevels.NEWEST);
        assertThat(ErasureRule.isDeleted(image, PARTITION)).isFalse();
        assertThat(reason(log, NODES)).contains(Reason.UNLISTED);
    }

    @Test
    void aLogOfALostPartitionIsKeptWhenThePartitionIsAddedAgain() {
        SetAsideLog log = new SetAsideLog(
                Path.of("files"),
                PartitionIds.of(TOPIC, 1),
                "orders",
                1,
                index + 1,
                Optional.empty(),
                NOW_MS,
                Reason.UNCONFIRMED,
                1);
        index += QuorumRecoveryRules.SKIPPED_INDEXES;
        image = QuorumRecoveryRules.recover(image, 1, Map.of(1, "a"), Map.of(), index, 1);
        apply(new MetadataCommand.CreatePartitions("orders", 2, List.of(List.of(1, 2, 3))));

        assertThat(reason(log, NODES)).contains(Reason.RECOVERED);
    }

    @Test
    void aLogThatIsNewerThanTheMetadataIsKept() {
        assertThat(reason(log(generation() + 1), NODES)).contains(Reason.UNLISTED);
    }

    @Test
    void aLogThatHasMissedATruncationIsKept() {
        SetAsideLog log = log(generation());
        image = image.withPartition(TOPIC, partition().truncatedTo(0, ++index));
        assertThat(reason(log, NODES)).contains(Reason.REVERSED);
        image = image.withDeletedTopics(
                image.deletedTopics().with(RemovedRecords.truncationId(TOPIC, log.generation())));
        SetAsideLog kept = new SetAsideLog(
                log.path(), PARTITION, "orders", 0, log.generation(), Optional.empty(), NOW_MS, Reason.REVERSED, 1);
        assertThat(reason(kept, NODES))
                .as("only an earlier truncation is confirmed")
                .contains(Reason.REVERSED);
    }

    @Test
    void truncatedRecordsAreErasedOnlyWhenThatTruncationWasMirroredBack() {
        SetAsideLog log = new SetAsideLog(
                Path.of("files"), PARTITION, "orders", 0, 20, Optional.empty(), NOW_MS, Reason.REVERSED, 1);
        apply(new MetadataCommand.DeleteTopic(TOPIC));
        image = image.withDeletedTopics(image.deletedTopics().with(RemovedRecords.truncationId(TOPIC, 30)));
        assertThat(reason(log, NODES)).contains(Reason.REVERSED);

        image = image.withDeletedTopics(image.deletedTopics().with(RemovedRecords.truncationId(TOPIC, 20)));
        assertThat(reason(log, NODES)).isEmpty();
    }

    @Test
    void atLevel8AReplacedTopicWithoutForkOffsetsWasNotDeleted() {
        SetAsideLog log = log(generation());
        image = image.withFeatureLevel(8).withoutTopic(image.topic(TOPIC).orElseThrow());
        apply(new MetadataCommand.CreateTopic(
                RemovedRecords.replacementId(TOPIC, new UUID(1, 2)), "orders", 1, 1, List.of(), Map.of()));

        assertThat(ErasureRule.isDeleted(image, PARTITION)).isFalse();
        assertThat(reason(log, NODES)).contains(Reason.REPLACED);
    }

    @Test
    void logsFromBeforeARecoveryAreNeverErasedAndThoseOfLaterMovesAre() {
        SplittableRandom random = new SplittableRandom(Seeds.draw());
        List<SetAsideLog> current = new ArrayList<>();
        List<SetAsideLog> abandoned = new ArrayList<>();
        for (int step = 0; step < 300; step++) {
            current.add(log(generation()));
            int choice = random.nextInt(8);
            if (choice == 0) {
                List<Integer> replicas = partition().replicas();
                int node = replicas.get(random.nextInt(replicas.size()));
                image = image.withPartition(TOPIC, partition().recoveredOn(node, random.nextBoolean(), ++index));
            } else if (choice == 1) {
                // The lost voters had changed the members again.
                current.add(log(index + random.nextInt(1_000_000)));
                index += QuorumRecoveryRules.SKIPPED_INDEXES;
                Map<Integer, String> all = NODES.stream().collect(Collectors.toMap(node -> node, node -> "m:" + node));
                image = QuorumRecoveryRules.recover(image, 1, all, Map.of(), index, 1);
                registerAll();
            } else {
                SetAsideLog moved = moveTo(random.ints(1, 6)
                        .distinct()
                        .limit(random.nextInt(2, 4))
                        .boxed()
                        .toList());
                assertThat(reason(moved, NODES)).isEmpty();
            }
            if (choice <= 1) {
                abandoned.addAll(current);
                current.clear();
            }
            assertThat(abandoned).allMatch(log -> reason(log, NODES).equals(Optional.of(Reason.RECOVERED)));
        }
    }

    private Optional<Reason> reason(SetAsideLog log, Set<Integer> holders) {
        return ErasureRule.reasonToKeep(log, new LeaderReport(holders, 0, Optional.empty()), image, NOW_MS);
    }

    /** Returns the log of a replica that has left. */
    private SetAsideLog moveTo(List<Integer> target) {
        apply(new MetadataCommand.ReassignPartition(TOPIC, 0, target, true));
        change(MembersChange.Kind.BEGIN, target);
        SetAsideLog left = log(generation());
        change(MembersChange.Kind.END, List.of());
        assertThat(partition().replicas()).isEqualTo(target);
        return left;
    }

    private void change(MembersChange.Kind kind, List<Integer> nodes) {
        apply(new MetadataCommand.ChangeMembers(List.of(new MembersChange(TOPIC, 0, generation(), kind, nodes))));
    }

    private static SetAsideLog log(long generation) {
        return new SetAsideLog(
                Path.of("files"), PARTITION, "orders", 0, generation, Optional.empty(), NOW_MS, Reason.UNCONFIRMED, 1);
    }

    private void registerAll() {
        for (int id = 1; id <= NODES.size(); id++) {
            apply(new MetadataCommand.RegisterNode(
                    "c", id, new UUID(index, id), List.of(), "m:" + id, "p:" + id, Optional.empty(), new UUID(0, 0)));
        }
    }

    private PartitionInfo partition() {
        return image.partitionOf(PARTITION).orElseThrow();
    }

    private long generation() {
        return partition().members().generation();
    }

    private void apply(MetadataCommand command) {
        image = ((Outcome.Changed) MetadataRules.apply(image, command, ++index)).image();
    }
}
