package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.common.text.CatchUp;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Node 3 returns on a slow link, and needs a snapshot, while the others go on with snapshots and purges. */
@Tag("cluster")
class SnapshotTransferTest {

    private static final int LINE_BYTES = 2_000;

    @TempDir
    Path directory;

    private final SlowLink link = new SlowLink();
    private final Map<String, RaftTransport> transports = new ConcurrentHashMap<>();
    private final AtomicInteger installed = new AtomicInteger();
    private final List<String> lines = new ArrayList<>();
    private LocalServers servers;

    private void startTwo(Duration requestTimeout) throws Exception {
        servers = new LocalServers(
                directory,
                3,
                raft -> {
                    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(raft, true);
                    RaftServerConfigKeys.Log.setPurgeGap(raft, 1);
                    RaftServerConfigKeys.Log.setSegmentSizeMax(raft, SizeInBytes.valueOf("32KB"));
                    RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(raft, SizeInBytes.valueOf("4KB"));
                    // Heartbeats must outlast a busy machine.
                    RaftServerConfigKeys.Rpc.setTimeoutMin(raft, LocalServers.time(Duration.ofMillis(1_500)));
                    RaftServerConfigKeys.Rpc.setTimeoutMax(raft, LocalServers.time(Duration.ofMillis(2_000)));
                },
                (id, port) -> transports.compute(
                        id,
                        (_, _) -> LocalServers.transport(
                                LocalServers.config(id, port, Optional.empty(), requestTimeout), link)));
        servers.start("1");
        servers.start("2");
    }

    private void beginTransfer(Duration requestTimeout) throws Exception {
        startTwo(requestTimeout);
        writeAndPurge(60);
        link.allow(20_000);
        servers.start("3", new TextLog() {
            @Override
            public void reinitialize() throws IOException {
                installed.incrementAndGet();
                super.reinitialize();
            }
        });
        until(() -> !transfers().isEmpty());
    }

    @AfterEach
    void stop() throws IOException {
        link.allow(Integer.MAX_VALUE);
        servers.close();
    }

    @Test
    void purgesOvertakeNeitherTheTransferNorTheReplay() throws Exception {
        beginTransfer(Duration.ofSeconds(10));
        try (Stream<Path> snapshots = Files.list(storage(leader()).resolve("sm"))) {
            for (Path snapshot : snapshots.toList()) {
                Files.delete(snapshot);
            }
        }
        writeAndPurge(40);
        writeAndPurge(40);
        // Most of the snapshot, and the 80 lines since.
        until(() -> backlog().gap() > 120 * LINE_BYTES);
        assertThat(backlog().gap()).isLessThan(150 * LINE_BYTES);

        link.allow(150_000);
        until(() -> servers.lines("3").size() > 60);
        writeAndPurge(40);
        assertThat(servers.lines("3")).hasSizeLessThan(140);

        finish();
        assertThat(installed).hasValue(1);
        assertThat(link.sent.get()).as("nothing is sent twice").isLessThan(200 * LINE_BYTES);
        until(() -> backlog().gap() == 0);
    }

    @Test
    void aNewLeaderFinishesAndTheFirstTransferLeavesNoFiles() throws Exception {
        beginTransfer(Duration.ofSeconds(10));
        List<Path> first = transfers();
        String former = leader();
        servers.stop(former);
        servers.startWithoutElections(former);
        link.allow(20_000);
        until(() -> transfers().size() == 1 && !transfers().equals(first));

        finish();
        assertThat(transfers()).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aReceiverThatStallsHoldsNoDiskSpaceForLong() throws Exception {
        beginTransfer(Duration.ofMillis(400));
        writeAndPurge(40);
        assertThat(openDeletedSegments()).isPositive();

        until(() -> openDeletedSegments() == 0);
        finish();
        assertThat(transfers()).isEmpty();
    }

    @Test
    void aNodeThatIsAddedAgainGetsOnlyTheEntriesThatItLacks() throws Exception {
        beginTransfer(Duration.ofSeconds(10));
        finish();
        List<RaftPeer> all = List.copyOf(servers.group.getPeers());
        configure(
                all.stream()
                        .filter(peer -> !peer.getId().toString().equals("3"))
                        .toList(),
                List.of());
        writeAndPurge(0);
        link.sent.set(0);

        configure(
                all.stream()
                        .filter(peer -> !peer.getId().toString().equals("3"))
                        .toList(),
                all.stream().filter(peer -> peer.getId().toString().equals("3")).toList());
        assertThat(link.sent.get()).isLessThan(5 * LINE_BYTES);
    }

    @Test
    void entriesThatTheLeaderCannotReadArriveInASnapshot() throws Exception {
        startTwo(Duration.ofSeconds(10));
        write(60);
        for (String id : List.of("1", "2")) {
            until(() -> servers.lines(id).size() == lines.size());
            servers.stop(id);
        }
        // After a start, closed segments are read from their files.
        servers.start("1");
        servers.start("2");
        until(() -> servers.division(leader()).getInfo().isLeaderReady());
        until(() -> servers.lines(leader()).size() == lines.size());
        try (Stream<Path> segments = Files.list(storage(leader()).resolve("current"))) {
            for (Path segment : segments.filter(
                            file -> file.getFileName().toString().matches("log_\\d+-\\d+"))
                    .toList()) {
                Files.write(segment, new byte[100]);
            }
        }
        assertThat(servers.division(leader()).getRaftLog().getStartIndex())
                .as("nothing is purged")
                .isZero();
        // The blocks that were read last stay in the heap until a collection.
        System.gc();

        servers.start("3");
        finish();
        assertThat(servers.division("3").getStateMachine().getLatestSnapshot()).isNotNull();
    }

    @Test
    void aStalledReceiverHasABacklogForAsLongAsItResponds() throws Exception {
        beginTransfer(Duration.ofMillis(400));
        await().atMost(Duration.ofMinutes(1))
                .during(Duration.ofSeconds(5))
                .until(() -> backlog().gap() > 0);

        servers.stop("3");
        until(() -> backlog().gap() == 0);
    }

    private void configure(List<RaftPeer> voters, List<RaftPeer> listeners) throws Exception {
        String leader = leader();
        succeeds(servers.server(leader)
                .setConfigurationAsync(new SetConfigurationRequest(
                        ClientId.randomId(),
                        servers.server(leader).getId(),
                        servers.group.getGroupId(),
                        1,
                        SetConfigurationRequest.Arguments.newBuilder()
                                .setServersInNewConf(voters)
                                .setListenersInNewConf(listeners)
                                .build())));
    }

    private void finish() {
        link.allow(Integer.MAX_VALUE);
        until(() -> servers.lines("3").size() >= lines.size());
        assertThat(servers.lines("3")).isEqualTo(lines);
    }

    private void write(int count) throws Exception {
        String leader = leader();
        List<CompletableFuture<RaftClientReply>> replies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            lines.add(lines.size() + "x".repeat(LINE_BYTES));
            replies.add(servers.propose(leader, lines.getLast()));
        }
        for (CompletableFuture<RaftClientReply> reply : replies) {
            succeeds(reply);
        }
    }

    private void writeAndPurge(int count) throws Exception {
        write(count);
        for (String id : List.of("1", "2")) {
            until(() -> servers.lines(id).size() == lines.size());
            succeeds(servers.server(id)
                    .snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                            ClientId.randomId(),
                            servers.server(id).getId(),
                            servers.group.getGroupId(),
                            1,
                            60_000,
                            1)));
            until(() -> servers.division(id).getRaftLog().getStartIndex() > lines.size() - 20);
        }
    }

    private static void succeeds(CompletableFuture<RaftClientReply> reply) throws Exception {
        assertThat(reply.get(60, TimeUnit.SECONDS).isSuccess()).isTrue();
    }

    private String leader() throws IOException {
        until(() -> servers.leader().isPresent());
        return servers.leader().orElseThrow();
    }

    private CatchUp.Trend backlog() throws IOException {
        return transports.get(leader()).backlogs().getOrDefault(3, CatchUp.Trend.NONE);
    }

    private Path storage(String id) {
        return directory
                .resolve(id)
                .resolve(servers.group.getGroupId().getUuid().toString());
    }

    private List<Path> transfers() throws IOException {
        Path received = storage("3").resolve("tmp");
        try (Stream<Path> all = Files.exists(received) ? Files.list(received) : Stream.empty()) {
            return all.toList();
        }
    }

    private long openDeletedSegments() throws IOException {
        String segments = storage(leader()).toRealPath().resolve("current").toString();
        try (Stream<Path> open = Files.list(Path.of("/proc/self/fd"))) {
            return open.map(SnapshotTransferTest::target)
                    .filter(file -> file.startsWith(segments) && file.endsWith("(deleted)"))
                    .count();
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .ignoreExceptions()
                .until(condition);
    }

    /** Lets only the allowed bytes of entries and snapshots through to node 3. */
    private static final class SlowLink implements RaftTransport.ConnectionHook {

        private record Held(ChannelHandlerContext ctx, ByteBuf frame) {}

        private final AtomicLong sent = new AtomicLong();
        private final Deque<Held> held = new ArrayDeque<>();
        private long allowed;

        @Override
        public void connected(ChannelPipeline pipeline, String self, String peer, ChannelKind kind) {
            if (peer.equals("3") && kind == ChannelKind.DATA) {
                pipeline.addFirst(new ChannelOutboundHandlerAdapter() {
                    @Override
                    public void write(ChannelHandlerContext ctx, Object frame, ChannelPromise promise) {
                        hold(new Held(ctx, (ByteBuf) frame));
                    }
                });
            }
        }

        private synchronized void hold(Held frame) {
            held.add(frame);
            allow(0);
        }

        synchronized void allow(int bytes) {
            allowed += bytes;
            while (allowed > 0 && !held.isEmpty()) {
                Held next = held.remove();
                if (!next.ctx().channel().isActive()) {
                    next.frame().release();
                    continue;
                }
                allowed -= next.frame().readableBytes();
                sent.addAndGet(next.frame().readableBytes());
                // Always as a task, so that frames keep their order whichever thread lets them go.
                next.ctx()
                        .executor()
                        .execute(() -> next.ctx()
                                .writeAndFlush(next.frame(), next.ctx().voidPromise()));
            }
        }
    }
}
