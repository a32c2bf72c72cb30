package io.barnabas.metadata.rules.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.group.GroupRecord.ShareRun;
import io.barnabas.metadata.rules.group.GroupResponse.ShareHeartbeatDone;
import io.barnabas.metadata.rules.group.GroupResponse.ShareTaken;
import io.barnabas.metadata.rules.image.MetadataImage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups whose members share partitions, by the rules of KIP-932. */
class ShareGroupTest {

    private static final String GROUP = "q";

    private final TestShard shard = TestShard.withDefaults();

    @Test
    void membersShareWhatThereIs() {
        UUID topic = shard.topic("t", 2);
        assertThat(join("a").assignment()).contains(Map.of(topic, Set.of(0, 1)));
        ShareHeartbeatDone second = join("b");
        assertThat(second.memberEpoch()).isEqualTo(3);
        assertThat(second.assignment()).contains(Map.of(topic, Set.of(0, 1)));
        assertThat(beat("a", 2).assignment()).contains(Map.of(topic, Set.of(0, 1)));
        assertThat(beat("a", 3).assignment()).as("nothing has changed").isEmpty();
        assertThat(join("c").assignment()).as("more members than partitions").contains(Map.of(topic, Set.of(0, 1)));
        assertThat(shard.machine().list())
                .containsExactly(new GroupSummary(GROUP, "share", "Stable", GroupSummary.Type.SHARE));
    }

    @Test
    void anAnswerThatWasLostIsGivenAgain() {
        shard.topic("t", 2);
        join("a");
        join("b");
        beat("a", 2);
        assertThat(beat("a", 2).assignment()).isPresent();
    }

    @Test
    void aMemberThatIsSilentGoes() {
        UUID topic = shard.topic("t", 2);
        join("a");
        join("b");
        shard.pass(40_000);
        beat("b", 3);
        shard.pass(10_000);
        assertThat(error(heartbeat("a", 3, Optional.empty()))).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
        assertThat(beat("b", 3).assignment()).contains(Map.of(topic, Set.of(0, 1)));
    }

    @Test
    void epochsThatNobodyWasToldAreFenced() {
        shard.topic("t", 2);
        join("a");
        join("b");
        assertThat(error(heartbeat("b", 2, Optional.empty()))).isEqualTo(GroupError.FENCED_MEMBER_EPOCH);
        assertThat(error(heartbeat("a", 4, Optional.empty()))).isEqualTo(GroupError.FENCED_MEMBER_EPOCH);
    }

    @Test
    void aTopicThatGrowsReachesTheMembers() {
        shard.topic("other", 1);
        join("a");
        UUID topic = shard.topic("t", 3);
        ShareHeartbeatDone told = beat("a", 2);
        assertThat(told.memberEpoch()).isEqualTo(3);
        assertThat(told.assignment()).contains(Map.of(topic, Set.of(0, 1, 2)));
    }

    @Test
    void theNextCoordinatorComesToTheSameAssignment() {
        shard.topic("t", 7);
        Map<String, Map<UUID, Set<Integer>>> before = new HashMap<>();
        for (String member : List.of("a", "b", "c")) {
            join(member);
        }
        for (String member : List.of("a", "b", "c")) {
            before.put(member, all(member));
        }
        shard.restart();
        for (String member : List.of("c", "a", "b")) {
            assertThat(beat(member, 4).assignment())
                    .as("the former coordinator may have had another release")
                    .contains(before.get(member));
            assertThat(beat(member, 4).assignment()).isEmpty();
            assertThat(all(member)).isEqualTo(before.get(member));
        }
    }

    private Map<UUID, Set<Integer>> all(String member) {
        GroupResponse.ShareDescription group =
                (GroupResponse.ShareDescription) shard.call(new GroupRequest.DescribeShare(GROUP));
        return group.members().stream()
                .filter(one -> one.said().memberId().equals(member))
                .findFirst()
                .orElseThrow()
                .assignment();
    }

    @Test
    void kindsOfGroupsDoNotMix() {
        shard.topic("t", 1);
        join("a");
        assertThat(error(new GroupRequest.Join(
                        GROUP,
                        "",
                        Optional.empty(),
                        "",
                        "",
                        10_000,
                        10_000,
                        "consumer",
                        List.of(new GroupRequest.Protocol("range", ByteString.EMPTY)),
                        true,
                        true)))
                .isEqualTo(GroupError.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(error(new GroupRequest.CommitOffsets(
                        GROUP, "", Optional.empty(), -1, Optional.empty(), List.of(), true)))
                .isEqualTo(GroupError.GROUP_ID_NOT_FOUND);
        assertThat(shard.call(new GroupRequest.CommitOffsets(
                        "classic", "", Optional.empty(), -1, Optional.empty(), List.of(offset()), true)))
                .isInstanceOf(GroupResponse.OffsetsChanged.class);
        assertThat(error(new GroupRequest.ShareHeartbeat(
                        "classic", "a", 0, Optional.empty(), "", "", Optional.of(Set.of("t")))))
                .isEqualTo(GroupError.GROUP_ID_NOT_FOUND);
    }

    private GroupRequest.OffsetToCommit offset() {
        return new GroupRequest.OffsetToCommit(
                shard.image().topic("t").orElseThrow().id(), "t", 0, 1, -1, "");
    }

    @Test
    void aGroupOutlivesItsMembers() {
        shard.topic("t", 1);
        join("a");
        beat("a", -1);
        shard.pass(30L * 24 * 3_600_000);
        assertThat(shard.machine().list()).extracting(GroupSummary::state).containsExactly("Empty");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aGroupKeepsItsProgressForYearsAndGoesAfterItsTopics(boolean seesDeletion) {
        MetadataImage withoutTopic = shard.image();
        UUID topic = shard.topic("t", 1);
        join("a");
        take(topic, 0, 4);
        ShareProgress progress = new ShareProgress(GROUP, "t", 0, 10, List.of());
        shard.call(new GroupRequest.WriteShare(progress, 0, 4));
        beat("a", -1);
        shard.pass(Duration.ofDays(800).toMillis());
        assertThat(take(topic, 0, 5).progress()).contains(progress);

        if (seesDeletion) {
            shard.deleteTopic("t");
        } else {
            shard.image(withoutTopic);
        }
        shard.pass(Duration.ofDays(1).toMillis());

        shard.restart();
        assertThat(shard.machine().list()).isEmpty();
        assertThat(shard.store().progress(GROUP)).isEmpty();
    }

    @Test
    void aGroupThatNeverHadMembersKeepsItsPositions() {
        UUID topic = shard.topic("t", 1);
        shard.call(new GroupRequest.MoveShares(GROUP, List.of(new GroupRequest.SharePosition(topic, "t", 0, 7))));

        shard.pass(Duration.ofDays(30).toMillis());

        assertThat(take(topic, 0, 1).progress()).contains(new ShareProgress(GROUP, "t", 0, 7, List.of()));
    }

    @Test
    void progressIsTheNewestLeadersToWrite() {
        UUID topic = shard.topic("t", 1);
        join("a");
        assertThat(take(topic, 0, 4)).isEqualTo(new Taken(0, Optional.empty()));
        ShareProgress first = new ShareProgress(GROUP, "t", 0, 10, List.of(new ShareRun(2, 1, true)));
        assertThat(shard.call(new GroupRequest.WriteShare(first, 0, 4))).isInstanceOf(GroupResponse.Done.class);

        assertThat(take(topic, 0, GroupRequest.NO_LEADER))
                .as("who looks takes nothing over")
                .isEqualTo(new Taken(0, Optional.of(first)));
        assertThat(take(topic, 0, 5)).isEqualTo(new Taken(1, Optional.of(first)));
        ShareProgress late = new ShareProgress(GROUP, "t", 0, 12, List.of());
        assertThat(error(new GroupRequest.WriteShare(late, 0, 4))).isEqualTo(GroupError.FENCED_LEADER_EPOCH);
        assertThat(error(new GroupRequest.TakeShare(GROUP, topic, "t", 0, 4)))
                .isEqualTo(GroupError.FENCED_LEADER_EPOCH);
        shard.restart();
        assertThat(error(new GroupRequest.WriteShare(late, 0, 4))).isEqualTo(GroupError.FENCED_LEADER_EPOCH);
        assertThat(shard.call(new GroupRequest.WriteShare(late, 1, 5))).isInstanceOf(GroupResponse.Done.class);
        assertThat(take(topic, 0, 5)).isEqualTo(new Taken(2, Optional.of(late)));
    }

    @Test
    void anEmptyGroupCanBeMoved() {
        UUID topic = shard.topic("t", 1);
        join("a");
        take(topic, 0, 4);
        GroupRequest.MoveShares move =
                new GroupRequest.MoveShares(GROUP, List.of(new GroupRequest.SharePosition(topic, "t", 0, 77)));
        assertThat(error(move)).isEqualTo(GroupError.NON_EMPTY_GROUP);
        beat("a", -1);
        assertThat(shard.call(move)).isInstanceOf(GroupResponse.Done.class);
        ShareProgress behind = new ShareProgress(GROUP, "t", 0, 12, List.of());
        assertThat(error(new GroupRequest.WriteShare(behind, 0, 4)))
                .as("a leader that read it before")
                .isEqualTo(GroupError.FENCED_STATE_EPOCH);
        ShareProgress moved = new ShareProgress(GROUP, "t", 0, 77, List.of());
        assertThat(take(topic, 0, 4)).isEqualTo(new Taken(2, Optional.of(moved)));
        assertThat(((GroupResponse.SharesRead) shard.call(new GroupRequest.ReadShares(GROUP))).progress())
                .containsExactly(moved);

        assertThat(shard.call(new GroupRequest.ForgetShares(GROUP, Set.of("t", "u"))))
                .isEqualTo(new GroupResponse.SharesForgotten(Set.of("t")));
        assertThat(take(topic, 0, 4)).isEqualTo(new Taken(0, Optional.empty()));
    }

    @Test
    void aPartitionThatIsAddedIsReadFromItsBeginning() {
        UUID topic = shard.topic("t", 2);
        join("a");
        assertThat(take(topic, 1, 0).progress()).isEmpty();
        assertThat(take(topic, 2, 0).progress()).contains(new ShareProgress(GROUP, "t", 2, 0, List.of()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theStartOfAnAddedPartitionIsStoredWithoutMembers(boolean seesAddition) {
        UUID topic = shard.topic("t", 1);
        shard.call(new GroupRequest.MoveShares(GROUP, List.of(new GroupRequest.SharePosition(topic, "t", 0, 7))));
        shard.topic(topic, "t", 2);
        Runnable notice = seesAddition ? shard::partitionsAdded : shard::restart;
        notice.run();
        assertThat(shard.store().progress(GROUP))
                .extracting(ShareProgress::startOffset)
                .containsExactly(7L, 0L);

        take(topic, 1, 4);
        shard.call(new GroupRequest.WriteShare(new ShareProgress(GROUP, "t", 1, 10, List.of()), 1, 4));
        notice.run();
        assertThat(shard.store().progress(GROUP))
                .extracting(ShareProgress::startOffset)
                .containsExactly(7L, 10L);

        shard.call(new GroupRequest.ForgetShares(GROUP, Set.of("t")));
        notice.run();
        assertThat(shard.store().progress(GROUP)).isEmpty();
    }

    @Test
    void theProgressOfRedrivesStaysAsLongAsTheDeadLetterTopic() {
        var offset = new GroupRequest.OffsetToCommit(shard.topic("dlq.q", 1), "dlq.q", 0, 3, -1, "");
        for (String group : List.of("q.redriven", "reader")) {
            shard.call(new GroupRequest.CommitOffsets(
                    group, "", Optional.empty(), -1, Optional.empty(), List.of(offset), true));
        }
        shard.pass(Duration.ofDays(31).toMillis());
        assertThat(shard.store().offsets("reader")).isEmpty();
        assertThat(shard.store().offsets("q.redriven")).hasSize(1);

        shard.deleteTopic("dlq.q");
        shard.pass(Duration.ofDays(1).toMillis());
        assertThat(shard.machine().list()).isEmpty();
    }

    @Test
    void progressGoesWithItsTopic() {
        UUID topic = shard.topic("t", 1);
        join("a");
        take(topic, 0, 4);
        shard.call(new GroupRequest.WriteShare(new ShareProgress(GROUP, "t", 0, 10, List.of()), 0, 4));
        UUID anew = shard.topic("t", 1);
        assertThat(take(anew, 0, 0)).isEqualTo(new Taken(0, Optional.empty()));
        shard.deleteTopic("t");
        assertThat(shard.store().progress(GROUP)).isEmpty();
    }

    /** Whoever subscribes to what: no partition depends on a few readers, no member idle that could read, none crowded. */
    @Test
    void spreadsAreFairWhateverIsSubscribedTo() {
        for (long seed = 0; seed < 2_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Map<String, Integer> counts = new TreeMap<>();
            Map<String, UUID> ids = new HashMap<>();
            for (int topic = random.nextInt(4); topic >= 0; topic--) {
                counts.put("t" + topic, random.nextInt(1, 9));
                ids.put("t" + topic, new UUID(0, topic));
            }
            Map<String, List<Integer>> leaders = new HashMap<>();
            counts.forEach((topic, count) -> leaders.put(topic, Collections.nCopies(count, 1)));
            boolean alike = random.nextBoolean();
            TreeMap<String, Set<String>> members = new TreeMap<>();
            for (int member = random.nextInt(12); member >= 0; member--) {
                List<String> topics = new ArrayList<>(counts.keySet());
                topics.removeIf(topic -> !alike && random.nextInt(3) == 0);
                members.put("m" + member, Set.copyOf(topics));
            }
            Map<String, Map<UUID, Set<Integer>>> spread = ShareSpread.of(members, leaders, ids);
            assertThat(spread.keySet()).isEqualTo(members.keySet());
            int most = 0;
            int fewest = Integer.MAX_VALUE;
            for (String member : members.keySet()) {
                int load =
                        spread.get(member).values().stream().mapToInt(Set::size).sum();
                assertThat(load > 0)
                        .as("seed %s, %s", seed, member)
                        .isEqualTo(!members.get(member).isEmpty());
                most = Math.max(most, load);
                fewest = Math.min(fewest, load);
            }
            if (alike) {
                assertThat(most - fewest).as("seed %s", seed).isLessThan(2);
            }
            counts.forEach((topic, count) -> {
                long subscribers = members.values().stream()
                        .filter(topics -> topics.contains(topic))
                        .count();
                for (int partition : IntStream.range(0, count).toArray()) {
                    assertThat(spread.values().stream()
                                    .filter(own -> own.getOrDefault(ids.get(topic), Set.of())
                                            .contains(partition))
                                    .count())
                            .isBetween(Math.min(subscribers, ShareSpread.MIN_READERS), subscribers);
                }
            });
        }
    }

    @Test
    void furtherReadersFetchFromNoFurtherNodeIfThereAreEnough() {
        TreeMap<String, Set<String>> members = new TreeMap<>();
        IntStream.range(0, 24).forEach(member -> members.put("m" + member, Set.of("t")));
        List<Integer> leaders =
                IntStream.range(0, 24).map(partition -> partition % 3).boxed().toList();
        UUID id = new UUID(0, 1);

        assertThat(ShareSpread.of(members, Map.of("t", leaders), Map.of("t", id))
                        .values())
                .allSatisfy(
                        own -> assertThat(own.get(id).stream().map(leaders::get).distinct())
                                .hasSize(1));
    }

    private ShareHeartbeatDone join(String member) {
        return (ShareHeartbeatDone) shard.call(heartbeat(member, 0, Optional.of(Set.of("t"))));
    }

    private ShareHeartbeatDone beat(String member, int epoch) {
        return (ShareHeartbeatDone) shard.call(heartbeat(member, epoch, Optional.empty()));
    }

    private static GroupRequest heartbeat(String member, int epoch, Optional<Set<String>> topics) {
        return new GroupRequest.ShareHeartbeat(GROUP, member, epoch, Optional.empty(), "client", "/host", topics);
    }

    private record Taken(int stateEpoch, Optional<ShareProgress> progress) {}

    private Taken take(UUID topic, int partition, int leaderEpoch) {
        var taken = (ShareTaken) shard.call(new GroupRequest.TakeShare(GROUP, topic, "t", partition, leaderEpoch));
        return new Taken(taken.stateEpoch(), taken.progress());
    }

    private GroupError error(GroupRequest request) {
        return shard.error(shard.send(request));
    }
}
