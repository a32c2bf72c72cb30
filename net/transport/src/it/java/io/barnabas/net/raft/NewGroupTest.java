package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.raft.RaftTransport.ConnectionHook;
import io.barnabas.seeds.OwnPorts;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first moments of a group, when some of its members do not run yet. */
@Tag("cluster")
class NewGroupTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final ConnectionHook NOTHING = (pipeline, self, peer, kind) -> {};

    @TempDir
    Path directory;

    @Test
    void aMemberThatMayHaveLostItsLogDoesNotVote() throws Exception {
        try (LocalServers servers = servers(NOTHING)) {
            String first = loseTheLeaderOfTwo(servers);
            servers.start("3");
            await().during(LocalServers.ELECTION_MAX.multipliedBy(4))
                    .atMost(TIMEOUT)
                    .until(() -> servers.leader().isEmpty());
            servers.start(first);
            commit(servers, "after");
            awaitLines(servers, "before", "after");
        }
    }

    @Test
    void aMemberThatIsBeingOpenedAnswersWhenItIsOpen() throws Exception {
        AtomicInteger answers = new AtomicInteger();
        ConnectionHook countAnswers = (pipeline, self, peer, kind) -> {
            if (self.equals("3")) {
                pipeline.addFirst(new AnswerCounter(answers));
            }
        };
        try (LocalServers servers = servers(countAnswers)) {
            CountDownLatch opening = new CountDownLatch(1);
            servers.start("1");
            servers.start("2");
            CompletableFuture<Void> third = CompletableFuture.runAsync(() -> {
                try {
                    servers.start("3", new TextLog(opening));
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
            try {
                commit(servers, "before");
                await().during(LocalServers.ELECTION_MAX).atMost(TIMEOUT).until(() -> answers.get() == 0);
            } finally {
                opening.countDown();
            }
            third.get(60, TimeUnit.SECONDS);
            awaitLines(servers, "before");
            assertThat(answers).hasPositiveValue();
        }
    }

    @Test
    void aBusyLeaderGivesUpANewMemberThatDoesNotAnswer() throws Exception {
        try (LocalServers servers = new LocalServers(
                directory,
                3,
                raft -> {},
                (id, port) -> LocalServers.transport(
                        LocalServers.config(id, port, Optional.empty(), Duration.ofSeconds(1)), NOTHING))) {
            servers.startAll();
            String leader = awaitLeader(servers);
            List<RaftPeer> all = List.copyOf(servers.group.getPeers());
            String gone = leader.equals("3") ? "2" : "3";
            List<RaftPeer> others = all.stream()
                    .filter(peer -> !peer.getId().toString().equals(gone))
                    .toList();
            assertThat(configure(servers, leader, others)
                            .get(60, TimeUnit.SECONDS)
                            .isSuccess())
                    .isTrue();
            servers.stop(gone);

            CompletableFuture<RaftClientReply> added = configure(servers, leader, all);
            await().atMost(Duration.ofSeconds(30))
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> {
                        servers.propose(leader, "busy");
                        return added.isDone();
                    });

            assertThat(added.handle((reply, error) -> error == null && reply.isSuccess()))
                    .isCompletedWithValue(false);
        }
    }

    @Test
    void aListenerKeepsReceivingEntriesAfterAnotherMemberFailsToJoin() throws Exception {
        // No election may happen: a new leader sends to all members again.
        try (LocalServers servers = new LocalServers(
                directory,
                2,
                raft -> RaftServerConfigKeys.setStagingTimeout(raft, TimeDuration.valueOf(2, TimeUnit.SECONDS)),
                (id, port) -> LocalServers.transport(LocalServers.config(id, port), NOTHING))) {
            servers.startAll();
            String leader = awaitLeader(servers);
            String listener = leader.equals("1") ? "2" : "1";
            List<RaftPeer> voters = List.of(servers.group.getPeer(RaftPeerId.valueOf(leader)));
            List<RaftPeer> listeners = List.of(servers.group.getPeer(RaftPeerId.valueOf(listener)));
            await().atMost(Duration.ofSeconds(30)).until(() -> succeeds(configure(servers, leader, voters)));
            await().atMost(Duration.ofSeconds(60)).until(() -> {
                // A server that is not a member shuts down when it asks for votes.
                servers.stop(listener);
                CompletableFuture<RaftClientReply> added = configure(servers, leader, voters, listeners);
                servers.start(listener);
                return succeeds(added);
            });

            RaftPeer absent = RaftPeer.newBuilder()
                    .setId("9")
                    .setAddress("127.0.0.1:" + OwnPorts.take(1).getFirst())
                    .build();
            assertThat(succeeds(configure(servers, leader, voters, List.of(listeners.getFirst(), absent))))
                    .isFalse();

            assertThat(succeeds(servers.propose(leader, "afterwards"))).isTrue();
            await().atMost(Duration.ofSeconds(20))
                    .until(() -> servers.lines(listener).contains("afterwards"));
        }
    }

    @Test
    void aListenerBecomesAVoterWhileItsElectionTimerWaitsForTheLock() throws Exception {
        try (LocalServers servers = servers(NOTHING)) {
            servers.start("1");
            servers.start("2");
            commit(servers, "before");
            RaftPeer listener = RaftPeer.newBuilder(servers.group.getPeer(RaftPeerId.valueOf("3")))
                    .setStartupRole(RaftPeerRole.LISTENER)
                    .build();
            SlowAppends log = new SlowAppends();

            // The first entry of the log names server 3 as a voter.
            servers.start("3", log, RaftGroup.valueOf(servers.group.getGroupId(), listener));

            await().atMost(Duration.ofSeconds(30)).until(() -> log.lines().contains("before"));
            assertThat(log.hasBlockedTimer).isTrue();
            assertThat(servers.division("3").getInfo().isListener()).isFalse();
        }
    }

    private static boolean succeeds(CompletableFuture<RaftClientReply> request) throws Exception {
        return request.handle((reply, error) -> error == null && reply.isSuccess())
                .get(60, TimeUnit.SECONDS);
    }

    private static CompletableFuture<RaftClientReply> configure(
            LocalServers servers, String leader, List<RaftPeer> voters) throws IOException {
        return configure(servers, leader, voters, List.of());
    }

    private static CompletableFuture<RaftClientReply> configure(
            LocalServers servers, String leader, List<RaftPeer> voters, List<RaftPeer> listeners) throws IOException {
        RaftServer server = servers.server(leader);
        return server.setConfigurationAsync(new SetConfigurationRequest(
                ClientId.randomId(), server.getId(), servers.group.getGroupId(), 1, voters, listeners));
    }

    private LocalServers servers(ConnectionHook hook) throws IOException {
        return new LocalServers(
                directory, 3, raft -> {}, (id, port) -> LocalServers.transport(LocalServers.config(id, port), hook));
    }

    /** @return who led */
    private static String loseTheLeaderOfTwo(LocalServers servers) throws Exception {
        servers.start("1");
        servers.start("2");
        commit(servers, "before");
        for (String id : List.of("1", "2")) {
            await().atMost(TIMEOUT).until(() -> servers.lines(id).contains("before"));
        }
        String leader = awaitLeader(servers);
        servers.stop(leader);
        return leader;
    }

    private static String awaitLeader(LocalServers servers) {
        return await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(servers::leader, Optional::isPresent)
                .orElseThrow();
    }

    private static void propose(LocalServers servers, String leader, String line) throws Exception {
        RaftClientReply reply = servers.propose(leader, line).get(60, TimeUnit.SECONDS);
        assertThat(reply.isSuccess()).isTrue();
    }

    /** Commits a line at least once. A leader with only one follower steps down if that one pauses. */
    private static void commit(LocalServers servers, String line) {
        await().atMost(TIMEOUT).ignoreExceptions().untilAsserted(() -> propose(servers, awaitLeader(servers), line));
    }

    private static void awaitLines(LocalServers servers, String... lines) {
        for (String id : List.of("1", "2", "3")) {
            await().atMost(TIMEOUT)
                    .until(() -> servers.lines(id).stream().distinct().toList().equals(List.of(lines)));
        }
    }

    /** Delays each append to a listener, under the division's lock, until the election timer waits for that lock. */
    private static final class SlowAppends extends TextLog {

        volatile boolean hasBlockedTimer;

        @Override
        public SnapshotInfo getLatestSnapshot() {
            List<String> callers = StackWalker.getInstance()
                    .walk(frames ->
                            frames.map(StackWalker.StackFrame::getMethodName).toList());
            if (callers.containsAll(List.of("checkInconsistentAppendEntries", "getSnapshotIndex")) && isListener()) {
                String timer = getId() + "@" + getGroupId() + "-FollowerState";
                await().dontCatchUncaughtExceptions()
                        .until(() -> Thread.getAllStackTraces().keySet().stream()
                                .anyMatch(thread ->
                                        thread.getName().equals(timer) && thread.getState() == Thread.State.BLOCKED));
                hasBlockedTimer = true;
            }
            return super.getLatestSnapshot();
        }

        private boolean isListener() {
            try {
                return getServer().join().getDivision(getGroupId()).getInfo().isListener();
            } catch (IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static final class AnswerCounter extends ChannelOutboundHandlerAdapter {

        private final AtomicInteger answers;

        AnswerCounter(AtomicInteger answers) {
            this.answers = answers;
        }

        @Override
        public void write(ChannelHandlerContext ctx, Object msg, ChannelPromise promise) {
            ByteBuf frame = (ByteBuf) msg;
            if (frame.getByte(frame.readerIndex() + 4) == FrameType.APPEND_REPLIES.code()) {
                answers.incrementAndGet();
            }
            ctx.write(msg, promise);
        }
    }
}
