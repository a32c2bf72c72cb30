package io.barnabas.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.CommandReply;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.Refusal;
import io.barnabas.metadata.rules.identity.NodeIdentity.MemberState;
import io.barnabas.metadata.rules.image.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Changes of the voters of a running quorum, and the majority that it needs afterwards. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class VotersTest {

    private static final String CLUSTER = "test-cluster";

    @TempDir
    Path directory;

    private final ScheduledExecutorService pulse = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("pulse").factory());
    private final Map<Integer, Long> epochs = new ConcurrentHashMap<>();

    @AfterEach
    void stopHeartbeats() {
        pulse.shutdownNow();
    }

    @Test
    @ResourceLock(RunsConcurrently.ALL_QUORUMS) // Its proposals have a short timeout.
    void aNodeThatFollowsIsGivenAVoteAndKeepsItOverARestart() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 20, Duration.ofSeconds(3))) {
            begin(quorum, 4);
            done(quorum.node(4).addVoter(4));
            assertVoters(quorum.node(4), 1, 2, 3, 4);
            quorum.stop(4);
            quorum.start(4);
            assertVoters(quorum.node(4), 1, 2, 3, 4);

            int leader = quorum.leader();
            quorum.stop(leader);
            // Two of the first three are left: of four voters three must agree, so the new one's vote counts.
            int left = leader % 3 + 1;
            await().atMost(Duration.ofMinutes(3))
                    .ignoreExceptions()
                    .untilAsserted(() -> accept(quorum.node(left), new MetadataCommand.AllocateProducerIds(1, 1)));
            quorum.stop(4);
            assertThat(quorum.node(left).propose(new MetadataCommand.AllocateProducerIds(1, 1)))
                    .failsWithin(Duration.ofSeconds(10));
            quorum.start(4);
            await().atMost(Duration.ofMinutes(3))
                    .ignoreExceptions()
                    .untilAsserted(() -> accept(quorum.node(left), new MetadataCommand.AllocateProducerIds(1, 1)));
        }
    }

    @Test
    @RunsConcurrently
    void aLeaderThatLosesItsVoteFollowsAndOutlivesTheNextOne() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 4, 1000)) {
            begin(quorum);
            int removed = quorum.leader();
            done(quorum.node(removed % 4 + 1).removeVoter(removed));
            assertThat(quorum.node(removed).status().voters())
                    .extracting(QuorumStatus.Member::nodeId)
                    .hasSize(3)
                    .doesNotContain(removed);
            assertThat(quorum.node(removed).status().observers())
                    .extracting(QuorumStatus.Member::nodeId)
                    .containsExactly(removed);

            int next = quorum.leader();
            assertThat(next).isNotEqualTo(removed);
            quorum.stop(next);
            assertThat(quorum.leader()).isNotIn(next, removed);
            accept(quorum.node(removed), topic("after", quorum.leader()));
            assertThat(quorum.node(removed).image().topic("after")).isPresent();

            done(quorum.node(removed).addVoter(removed));
            assertThat(quorum.node(removed).status().voters()).hasSize(4);
        }
    }

    @Test
    @ResourceLock(RunsConcurrently.ALL_QUORUMS) // Injects a fault into every Ratis server.
    void aLeaderThatIsLostWhileItTakesAVoteIsReplaced() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 4, 1000)) {
            begin(quorum);
            int lost = quorum.leader();
            int heir = lost % 4 + 1;
            int removed = heir % 4 + 1;
            CompletableFuture<CommandResult> change = loseDuring(quorum, lost, heir, node -> node.removeVoter(removed));
            done(change);
            assertVoters(quorum.node(heir), lost, heir, removed % 4 + 1);
            accept(quorum.node(removed), topic("after", heir));
        }
    }

    @Test
    @ResourceLock(RunsConcurrently.ALL_QUORUMS) // Injects a fault into every Ratis server.
    void aLeaderThatIsLostWhileItGivesAVoteIsReplaced() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 1000)) {
            begin(quorum, 4);
            int lost = quorum.leader();
            int heir = lost % 3 + 1;
            CompletableFuture<CommandResult> change = loseDuring(quorum, lost, heir, node -> node.addVoter(4));
            quorum.start(lost);
            done(change);
            assertVoters(quorum.node(4), 1, 2, 3, 4);
        }
    }

    /**
     * The heir alone learns that a change of members has begun before the leader is gone, so that only the heir can be
     * the next; and it does not learn of the change's end.
     */
    private static CompletableFuture<CommandResult> loseDuring(
            LocalQuorum quorum, int leader, int heir, Function<MetadataQuorum, CompletableFuture<CommandResult>> change)
            throws IOException {
        String appendEntries = "RaftServerImpl.appendEntries";
        RaftServer.Division heirs = quorum.node(heir).division();
        CodeInjectionForTesting.put(appendEntries, (self, sender, args) -> {
            AppendEntriesRequestProto request = (AppendEntriesRequestProto) args[1];
            boolean lost = self.equals(RaftPeers.peerId(heir))
                    ? request.getEntriesCount() > 0 && isChanging(heirs)
                    // A new leader also writes who votes, without a change; that reaches all.
                    : request.getEntriesList().stream()
                            .anyMatch(entry -> entry.getConfigurationEntry().getOldPeersCount() > 0);
            if (lost) {
                throw new IllegalStateException("lost on the way");
            }
            return true;
        });
        try {
            CompletableFuture<CommandResult> changed = change.apply(quorum.node(heir));
            await().atMost(Duration.ofMinutes(3))
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> isChanging(heirs));
            quorum.stop(leader);
            return changed;
        } finally {
            CodeInjectionForTesting.remove(appendEntries);
        }
    }

    private static boolean isChanging(RaftServer.Division division) {
        return !division.getRaftConf().getPreviousPeers().isEmpty();
    }

    @Test
    @RunsConcurrently
    void aVoterThatLostItsVoteWhileItWasDownFollowsWhenItIsBack() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 1000)) {
            begin(quorum);
            stopAndFence(quorum, 3);
            done(quorum.node(1).removeVoter(3));
            accept(quorum.node(1), topic("meanwhile", 1));
            quorum.start(3);
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> quorum.node(3).image().topic("meanwhile").isPresent());
            assertVoters(quorum.node(3), 1, 2);
        }
    }

    /** As when the leader is lost just after it has given votes to listeners. */
    @Test
    @RunsConcurrently
    void votersThatTimedOutBeforeTheyMightStandElectALeader() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 1000)) {
            begin(quorum);
            List<Integer> others = List.of(2, 3);
            done(quorum.node(1).transferLeadership(1));
            for (int id : others) {
                quorum.node(id).standForElection(false);
            }
            quorum.stop(1);
            for (int id : others) {
                DivisionInfo info = quorum.node(id).division().getInfo();
                // On a busy machine one of them may have been elected before the pause.
                await().atMost(Duration.ofMinutes(3))
                        .until(() -> info.isCandidate()
                                || others.stream()
                                        .anyMatch(other ->
                                                quorum.node(other).status().leader() == other));
            }
            for (int id : others) {
                quorum.node(id).standForElection(true);
            }
            assertThat(quorum.leader()).isIn(others);
        }
    }

    @Test
    @RunsConcurrently
    void theLeadGoesWhereItIsSent() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 1000)) {
            begin(quorum);
            for (int target = 1; target <= 3; target++) {
                done(quorum.node(target % 3 + 1).transferLeadership(target));
                assertThat(quorum.leader()).isEqualTo(target);
            }
        }
    }

    @Test
    @RunsConcurrently
    void aVoterThatLostItsFilesVotesAgainOnceItHasCaughtUp() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 1000)) {
            begin(quorum);
            int lost = quorum.leader();
            quorum.stop(lost);
            FileUtils.deleteFully(quorum.storage(lost));
            accept(quorum.node(lost % 3 + 1), topic("before", 1));

            quorum.start(lost);
            await().atMost(Duration.ofMinutes(3)).ignoreExceptions().untilAsserted(() -> register(quorum, lost));
            await().atMost(Duration.ofMinutes(3)).until(() -> mark(quorum, lost).read() == MemberState.MEMBER);
            assertVoters(quorum.node(lost), 1, 2, 3);
            assertThat(quorum.node(lost).image().topic("before")).isPresent();

            quorum.stop(quorum.leader() == lost ? lost % 3 + 1 : quorum.leader());
            accept(quorum.node(lost), topic("after", 1));
        }
    }

    @Test
    @RunsConcurrently
    void votersWithoutFilesBeginAClusterOnlyWhenAllOfThemAreThere() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 1000)) {
            for (int id = 1; id <= 3; id++) {
                MembershipMark mark = mark(quorum, id);
                await().atMost(Duration.ofMinutes(3)).until(() -> mark.read() == MemberState.MEMBER);
            }
            quorum.stop(quorum.ids());
            for (int id = 1; id <= 2; id++) {
                // As on a new disk; the third still has what was decided.
                FileUtils.deleteFully(quorum.storage(id));
                Files.delete(mark(quorum, id).file());
                quorum.start(id);
            }
            await().during(Duration.ofSeconds(3))
                    .atMost(Duration.ofMinutes(3))
                    .until(() -> !quorum.node(1).isMember() && !quorum.node(2).isMember());

            for (int id = 1; id <= 2; id++) {
                quorum.stop(id);
                LocalQuorum.copy(quorum.storage(3), quorum.storage(id));
                quorum.start(id);
            }
            quorum.start(3);
            quorum.leader();
        }
    }

    private static MembershipMark mark(LocalQuorum quorum, int id) {
        return new MembershipMark(quorum.storage(id));
    }

    @Test
    @RunsConcurrently
    void refusesWhatWouldNotHelp() throws Exception {
        try (LocalQuorum quorum = new LocalQuorum(directory, 3, 1000)) {
            begin(quorum, 4);
            RatisMetadataQuorum node = quorum.node(1);
            assertRefused(node.addVoter(9), Refusal.UNKNOWN_NODE, "node 9 is not registered");
            assertRefused(node.addVoter(2), Refusal.DUPLICATE_VOTER, "node 2 is already a voter");
            assertRefused(node.removeVoter(4), Refusal.VOTER_NOT_FOUND, "node 4 is not a voter");
            assertRefused(node.transferLeadership(4), Refusal.VOTER_NOT_FOUND, "node 4 is not a voter");

            stopAndFence(quorum, 4);
            assertRefused(node.addVoter(4), Refusal.INVALID_REQUEST, "not live");

            stopAndFence(quorum, 3);
            assertRefused(node.removeVoter(2), Refusal.INVALID_REQUEST, "of which only [1] are live");
            done(node.removeVoter(3));
            assertVoters(node, 1, 2);
        }
    }

    /** Registers the voters and more nodes, keeps them alive, and waits until all know that the others follow. */
    private void begin(LocalQuorum quorum, int... more) throws Exception {
        quorum.leader();
        accept(quorum.node(1), new MetadataCommand.InitCluster(CLUSTER));
        for (int id : more) {
            quorum.start(id);
        }
        for (int id : quorum.ids()) {
            register(quorum, id);
        }
        pulse.scheduleWithFixedDelay(
                () -> epochs.forEach((id, epoch) -> {
                    RatisMetadataQuorum node = quorum.node(id);
                    if (node != null) {
                        node.heartbeat(epoch);
                    }
                }),
                0,
                300,
                TimeUnit.MILLISECONDS);
        for (int id : quorum.ids()) {
            await().atMost(Duration.ofMinutes(3))
                    .untilAsserted(() -> assertThat(quorum.node(id).status().observers())
                            .extracting(QuorumStatus.Member::nodeId)
                            .containsExactlyInAnyOrder(
                                    Arrays.stream(more).boxed().toArray(Integer[]::new)));
        }
    }

    private void register(LocalQuorum quorum, int id) throws Exception {
        CommandResult.Accepted accepted = accept(
                quorum.node(id),
                new MetadataCommand.RegisterNode(
                        CLUSTER,
                        id,
                        UUID.randomUUID(),
                        List.of(new Endpoint("PLAINTEXT", "127.0.0.1", 9092)),
                        quorum.address(id),
                        "127.0.0.1:1",
                        Optional.empty(),
                        new UUID(0, 0)));
        epochs.put(id, ((CommandReply.NodeEpoch) accepted.reply()).epoch());
    }

    private void stopAndFence(LocalQuorum quorum, int id) throws Exception {
        long epoch = epochs.remove(id);
        quorum.stop(id);
        accept(quorum.node(1), new MetadataCommand.FenceNode(id, epoch));
    }

    private static void assertVoters(RatisMetadataQuorum node, Integer... voters) {
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(node.status().voters())
                        .extracting(QuorumStatus.Member::nodeId)
                        .containsExactlyInAnyOrder(voters));
    }

    private static void done(CompletableFuture<CommandResult> change) throws Exception {
        assertThat(change.get(60, TimeUnit.SECONDS)).isInstanceOf(CommandResult.Accepted.class);
    }

    private static void assertRefused(CompletableFuture<CommandResult> change, Refusal reason, String message)
            throws Exception {
        assertThat(change.get(60, TimeUnit.SECONDS)).isInstanceOfSatisfying(CommandResult.Refused.class, refused -> {
            assertThat(refused.reason()).isEqualTo(reason);
            assertThat(refused.message()).contains(message);
        });
    }

    private static CommandResult.Accepted accept(MetadataQuorum node, MetadataCommand command) throws Exception {
        CommandResult result = node.propose(command).get(60, TimeUnit.SECONDS);
        assertThat(result).isInstanceOf(CommandResult.Accepted.class);
        return (CommandResult.Accepted) result;
    }

    private static MetadataCommand topic(String name, int replica) {
        return new MetadataCommand.CreateTopic(UUID.randomUUID(), name, 1, 1, List.of(List.of(replica)), Map.of());
    }
}
