package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class RaftTransportTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    @Test
    void acknowledgedRecordsAreOnEveryNodeAndOutliveTheLeader() throws Exception {
        try (LocalServers servers = withSteadyLeader()) {
            String leader = awaitLeader(servers);
            List<String> sent = proposeAll(servers, leader, "first", 2_000);
            awaitLines(servers, List.of("1", "2", "3"), sent);

            servers.stop(leader);
            String next = awaitLeader(servers);
            assertThat(next).isNotEqualTo(leader);
            sent.addAll(proposeAll(servers, next, "second", 500));
            servers.start(leader);
            awaitLines(servers, List.of("1", "2", "3"), sent);
        }
    }

    @Test
    void entriesLargerThanAWindowArriveToo() throws Exception {
        try (LocalServers servers = withSteadyLeader()) {
            String leader = awaitLeader(servers);
            String large = "x".repeat(300_000);
            List<CompletableFuture<RaftClientReply>> replies = new ArrayList<>();
            for (int i = 0; i < 12; i++) {
                replies.add(servers.propose(leader, large + i));
            }
            for (CompletableFuture<RaftClientReply> reply : replies) {
                assertThat(reply.get(60, TimeUnit.SECONDS).isSuccess()).isTrue();
            }
            awaitLines(
                    servers,
                    List.of("1", "2", "3"),
                    IntStream.range(0, 12).mapToObj(i -> large + i).toList());
        }
    }

    @Test
    void aFollowerThatDoesNotApplyTakesOnlySoManyEntriesAndThenCatchesUp() throws Exception {
        try (LocalServers servers = withSteadyLeader()) {
            String leader = awaitLeader(servers);
            String slow = leader.equals("1") ? "2" : "1";
            List<String> sent = Collections.nCopies(80, "x".repeat((int) (UnappliedEntries.MAX_BYTES / 60)));
            RaftServer.Division division = servers.division(slow);
            synchronized (division.getStateMachine()) {
                for (String line : sent) {
                    assertThat(servers.propose(leader, line)
                                    .get(60, TimeUnit.SECONDS)
                                    .isSuccess())
                            .isTrue();
                }
                await().atMost(TIMEOUT).until(() -> division.getRaftLog().getNextIndex() > 60);
                long end = servers.division(leader).getRaftLog().getNextIndex();
                await().during(Duration.ofMillis(300))
                        .until(() -> division.getRaftLog().getNextIndex() < end - 5);
            }

            awaitLines(servers, List.of(slow), sent);
        }
    }

    @Test
    void aFollowerThatWasAwayTooLongGetsASnapshotInChunks() throws Exception {
        try (LocalServers servers = new LocalServers(
                directory,
                3,
                raft -> {
                    // Hundreds of tiny segments are synced, and the leader must outlast that with one follower.
                    RaftServerConfigKeys.Rpc.setTimeoutMin(raft, TimeDuration.valueOf(3, TimeUnit.SECONDS));
                    RaftServerConfigKeys.Rpc.setTimeoutMax(raft, TimeDuration.valueOf(4, TimeUnit.SECONDS));
                    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(raft, true);
                    RaftServerConfigKeys.Log.setPurgeGap(raft, 1);
                    RaftServerConfigKeys.Log.setSegmentSizeMax(raft, SizeInBytes.valueOf("4KB"));
                    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(raft, SizeInBytes.valueOf("1KB"));
                },
                (id, port) -> LocalServers.transport(LocalServers.config(id, port), null))) {
            servers.startAll();
            String leader = awaitLeader(servers);
            String away = leader.equals("1") ? "2" : "1";
            List<String> sent = proposeAll(servers, leader, "early", 10);
            awaitLines(servers, List.of("1", "2", "3"), sent);
            servers.stop(away);
            leader = awaitLeader(servers);
            sent.addAll(proposeAll(servers, leader, "missed", 500));
            for (String id : List.of("1", "2", "3")) {
                if (!id.equals(away)) {
                    awaitLines(servers, List.of(id), sent);
                    assertThat(servers.server(id)
                                    .snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                                            ClientId.randomId(),
                                            servers.server(id).getId(),
                                            servers.group.getGroupId(),
                                            1,
                                            10_000,
                                            1))
                                    .get(60, TimeUnit.SECONDS)
                                    .isSuccess())
                            .isTrue();
                }
            }
            String leading = leader;
            await().atMost(TIMEOUT)
                    .until(() -> servers.division(leading).getRaftLog().getStartIndex() > 10);
            servers.start(away);
            awaitLines(servers, List.of(away), sent);
            sent.addAll(proposeAll(servers, awaitLeader(servers), "late", 10));
            awaitLines(servers, List.of("1", "2", "3"), sent);
        }
    }

    @Test
    void aClientReachesGroupsOnOtherNodes() throws Exception {
        try (LocalServers servers = LocalServers.started(directory, null)) {
            awaitLeader(servers);
            RaftProperties raft = new RaftProperties();
            RaftConfigKeys.Rpc.setType(raft, new NettyRpcType());
            try (RaftClient client = RaftClient.newBuilder()
                    .setProperties(raft)
                    .setParameters(LocalServers.transport(LocalServers.config("9", 1), null)
                            .parameters())
                    .setRaftGroup(servers.group)
                    .build()) {
                assertThat(client.io().send(Message.valueOf("from afar")).isSuccess())
                        .isTrue();
                assertThat(client.getGroupManagementApi(servers.server("1").getId())
                                .info(servers.group.getGroupId())
                                .isSuccess())
                        .isTrue();
            }
            awaitLines(servers, List.of("1", "2", "3"), List.of("from afar"));
        }
    }

    @Test
    void aLeaderCutOffStepsDownWithinTwoElectionTimeoutsUnderATrickleOfWrites() throws Exception {
        Walls walls = new Walls();
        try (LocalServers servers = LocalServers.started(directory, walls)) {
            String leader = awaitLeader(servers);
            proposeAll(servers, leader, "before", 10);
            long term = servers.division(leader).getInfo().getCurrentTerm();
            await().pollDelay(LocalServers.ELECTION_MAX.plusMillis(100)).until(() -> true);
            walls.isolated = leader;
            long cut = System.nanoTime();
            List<CompletableFuture<RaftClientReply>> answers = new ArrayList<>();
            while (servers.division(leader).getInfo().isLeader() && System.nanoTime() - cut < 20_000_000_000L) {
                answers.add(servers.propose(leader, "lost"));
                TimeUnit.MILLISECONDS.sleep(5);
            }
            Duration took = Duration.ofNanos(System.nanoTime() - cut);
            // It may refuse the last ones as it steps down.
            assertThat(answers)
                    .noneMatch(answer -> answer.state() == Future.State.SUCCESS
                            && answer.resultNow().isSuccess());
            assertThat(took)
                    .isLessThan(LocalServers.ELECTION_MAX.multipliedBy(2).plusSeconds(2));
            String next = await().atMost(TIMEOUT)
                    .until(
                            servers::leader,
                            found -> found.filter(id -> !id.equals(leader)).isPresent())
                    .orElseThrow();
            assertThat(servers.division(next).getInfo().getCurrentTerm()).isGreaterThan(term);
            walls.isolated = "";
            List<String> sent = new ArrayList<>(servers.lines(next));
            sent.addAll(proposeAll(servers, awaitLeader(servers), "after", 10));
            awaitLines(servers, List.of("1", "2", "3"), sent);
            assertThat(sent).doesNotContain("lost");
        }
    }

    /** Election timeouts are far away here, so that nothing else can have elected. */
    @Test
    void theEndOfALeadersProcessElectsAtOnce() throws Exception {
        try (LocalServers servers = new LocalServers(
                directory,
                3,
                raft -> {
                    RaftServerConfigKeys.Rpc.setTimeoutMin(raft, TimeDuration.valueOf(20, TimeUnit.SECONDS));
                    RaftServerConfigKeys.Rpc.setTimeoutMax(raft, TimeDuration.valueOf(30, TimeUnit.SECONDS));
                },
                (id, port) -> LocalServers.transport(LocalServers.config(id, port), null))) {
            servers.startAll();
            String leader = awaitLeader(servers);
            List<String> sent = proposeAll(servers, leader, "before", 10);
            awaitLines(servers, List.of("1", "2", "3"), sent);
            long begun = System.nanoTime();
            servers.stop(leader);
            proposeAll(servers, awaitLeader(servers), "after", 10);
            assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(10));
        }
    }

    @Test
    void theUnsentRecordsOfAFrozenLeaderAreRefusedWhenItResumes() throws Exception {
        Freezer freezer = new Freezer();
        try (LocalServers servers = LocalServers.started(directory, freezer)) {
            String leader = awaitLeader(servers);
            List<String> sent = proposeAll(servers, leader, "before", 10);
            awaitLines(servers, List.of("1", "2", "3"), sent);
            freezer.frozen = leader;
            List<CompletableFuture<RaftClientReply>> late = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                late.add(servers.propose(leader, "late-" + i));
            }
            String next = await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(
                            servers::leader,
                            found -> found.filter(id -> !id.equals(leader)).isPresent())
                    .orElseThrow();
            sent.addAll(proposeAll(servers, next, "after", 20));
            assertThat(freezer.held).isNotEmpty();
            freezer.thaw();
            awaitLines(servers, List.of("1", "2", "3"), sent);
            for (CompletableFuture<RaftClientReply> reply : late) {
                await().atMost(TIMEOUT).until(reply::isDone);
                assertThat(reply.isCompletedExceptionally() || !reply.join().isSuccess())
                        .isTrue();
            }
            sent.addAll(proposeAll(servers, awaitLeader(servers), "at last", 20));
            awaitLines(servers, List.of("1", "2", "3"), sent);
        }
    }

    /** On a busy machine, a short election timeout would replace the leader, and fail the proposals that it has in flight. */
    private LocalServers withSteadyLeader() throws IOException {
        LocalServers servers = new LocalServers(
                directory,
                3,
                raft -> {
                    RaftServerConfigKeys.Rpc.setTimeoutMin(raft, LocalServers.time(Duration.ofSeconds(3)));
                    RaftServerConfigKeys.Rpc.setTimeoutMax(raft, LocalServers.time(Duration.ofSeconds(5)));
                },
                (id, port) -> LocalServers.transport(LocalServers.config(id, port), null));
        servers.startAll();
        return servers;
    }

    private static String awaitLeader(LocalServers servers) {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .ignoreExceptions()
                .until(servers::leader, Optional::isPresent)
                .orElseThrow();
    }

    private static List<String> proposeAll(LocalServers servers, String leader, String text, int count)
            throws Exception {
        List<String> sent = new ArrayList<>();
        List<CompletableFuture<RaftClientReply>> replies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sent.add(text + "-" + i);
            replies.add(servers.propose(leader, text + "-" + i));
        }
        for (CompletableFuture<RaftClientReply> reply : replies) {
            assertThat(reply.get(60, TimeUnit.SECONDS).isSuccess()).isTrue();
        }
        return sent;
    }

    private static void awaitLines(LocalServers servers, List<String> ids, List<String> lines) {
        for (String id : ids) {
            await().atMost(TIMEOUT).until(() -> servers.lines(id).size() >= lines.size());
            assertThat(servers.lines(id)).containsExactlyElementsOf(lines);
        }
    }

    /** Holds all that one node sends, as a stopped process would, until it thaws. */
    private static final class Freezer implements RaftTransport.ConnectionHook {

        private record Held(ChannelHandlerContext ctx, Object msg) {}

        private final Queue<Held> held = new ConcurrentLinkedQueue<>();
        private volatile String frozen = "";

        @Override
        public void connected(ChannelPipeline pipeline, String self, String peer, ChannelKind kind) {
            pipeline.addFirst(new ChannelOutboundHandlerAdapter() {
                @Override
                public void write(ChannelHandlerContext ctx, Object msg, ChannelPromise promise) {
                    if (frozen.equals(self)) {
                        held.add(new Held(ctx, msg));
                    } else {
                        ctx.write(msg, promise);
                    }
                }
            });
        }

        void thaw() {
            frozen = "";
            for (Held next = held.poll(); next != null; next = held.poll()) {
                next.ctx.writeAndFlush(next.msg);
            }
        }
    }

    /** Lets no frame out of one node nor into it. */
    private static final class Walls implements RaftTransport.ConnectionHook {

        private volatile String isolated = "";

        @Override
        public void connected(ChannelPipeline pipeline, String self, String peer, ChannelKind kind) {
            pipeline.addFirst(new ChannelOutboundHandlerAdapter() {
                @Override
                public void write(ChannelHandlerContext ctx, Object msg, ChannelPromise promise) {
                    if (isolated.equals(self) || isolated.equals(peer)) {
                        ReferenceCountUtil.release(msg);
                    } else {
                        ctx.write(msg, promise);
                    }
                }
            });
        }
    }
}
