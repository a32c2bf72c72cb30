package io.barnabas.metadata;

import static org.awaitility.Awaitility.await;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.seeds.OwnPorts;
import io.barnabas.tasks.TaskRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.FileUtils;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Nodes of one metadata quorum on loopback, each with a directory of its own. */
final class LocalQuorum implements AutoCloseable {

    static final Duration NODE_TIMEOUT = Duration.ofSeconds(2);

    private final Path directory;
    private final long snapshotEvery;
    private final Duration proposalTimeout;
    private final SortedMap<Integer, String> voters = new TreeMap<>();
    private final Map<Integer, String> addresses = new HashMap<>();
    private final Map<Integer, RatisMetadataQuorum> running = new ConcurrentHashMap<>();

    LocalQuorum(Path directory, int voterCount, long snapshotEvery) throws IOException {
        this(directory, voterCount, snapshotEvery, Duration.ofSeconds(15));
    }

    LocalQuorum(Path directory, int voterCount, long snapshotEvery, Duration proposalTimeout) throws IOException {
        this(directory, voterCount, snapshotEvery, proposalTimeout, KnownPeers.NONE);
    }

    LocalQuorum(Path directory, int voterCount, long snapshotEvery, Duration proposalTimeout, KnownPeers peers)
            throws IOException {
        this.directory = directory;
        this.snapshotEvery = snapshotEvery;
        this.proposalTimeout = proposalTimeout;
        for (int id = 1; id <= voterCount; id++) {
            voters.put(id, address(id));
        }
        for (int id = 1; id <= voterCount; id++) {
            start(id, new RaftProperties(), peers);
        }
    }

    String address(int id) {
        return addresses.computeIfAbsent(
                id, i -> "127.0.0.1:" + OwnPorts.take(1).getFirst());
    }

    MetadataQuorum start(int id) throws IOException {
        return start(id, new RaftProperties(), KnownPeers.NONE);
    }

    /** Starts a node with more settings of Ratis, and with other nodes that it knows. */
    MetadataQuorum start(int id, RaftProperties raft, KnownPeers peers) throws IOException {
        RaftConfigKeys.Rpc.setType(raft, SupportedRpcType.GRPC);
        String address = address(id);
        GrpcConfigKeys.Server.setHost(raft, "127.0.0.1");
        GrpcConfigKeys.Server.setPort(raft, Integer.parseInt(address.substring(address.indexOf(':') + 1)));
        RaftServerConfigKeys.Rpc.setTimeoutMin(raft, millis(300));
        RaftServerConfigKeys.Rpc.setTimeoutMax(raft, millis(600));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(raft, millis(150));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(raft, millis(300));
        // As on a real node. By default Ratis bars a deposed leader for 10 s, and retries a follower after up to 5 s.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(raft, millis(2_000));
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(raft, "1ms,10, 100ms,20, 500ms,1000000");
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(raft, TimeDuration.ZERO);
        RaftServerConfigKeys.Log.setPreallocatedSize(raft, SizeInBytes.valueOf("16KB"));
        RaftServerConfigKeys.Log.setSegmentSizeMax(raft, SizeInBytes.valueOf("4KB"));
        RaftServerConfigKeys.Log.setPurgeGap(raft, 1);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(raft, true);
        // A snapshot that meets a stopped node is tried again after all its chunks could have been answered.
        GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(raft, 4);
        GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(raft, millis(250));
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(raft, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(raft, snapshotEvery);
        RatisMetadataQuorum quorum = RatisMetadataQuorum.open(new MetadataQuorumConfig(
                id,
                voters,
                address,
                storage(id),
                raft,
                new Parameters(),
                proposalTimeout,
                NODE_TIMEOUT,
                reason -> {},
                peers,
                new TaskRunner()));
        running.put(id, quorum);
        return quorum;
    }

    private static TimeDuration millis(long millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }

    Path storage(int id) {
        return directory.resolve("node-" + id);
    }

    /** Replaces a directory by a copy of another. */
    static boolean copy(Path from, Path to) throws IOException {
        FileUtils.deleteFully(to);
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        return true;
    }

    /** Lets the cluster know a node, as it does when it starts. */
    void register(int id) throws Exception {
        MetadataQuorum node = node(leader());
        node.propose(new MetadataCommand.InitCluster("cluster")).get(60, TimeUnit.SECONDS);
        node.propose(new MetadataCommand.RegisterNode(
                        "cluster",
                        id,
                        new UUID(0, id),
                        List.of(),
                        address(id),
                        "127.0.0.1:1",
                        Optional.empty(),
                        new UUID(0, 0)))
                .get(60, TimeUnit.SECONDS);
    }

    /** Ends a node and leaves its files as the end of its process would; no command may be under way. */
    void kill(int id) {
        Path files = directory.resolve("killed-" + id);
        // Snapshots come and go a while after the last command.
        await().atMost(Duration.ofMinutes(3))
                .ignoreExceptionsInstanceOf(NoSuchFileException.class)
                .until(() -> copy(storage(id), files));
        stop(id);
        try {
            copy(files, storage(id));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void stop(int id) {
        running.remove(id).close();
    }

    /** Stops nodes at the same time, since each waits up to a second for Ratis' log worker. */
    void stop(List<Integer> ids) {
        CompletableFuture.allOf(ids.stream()
                        .map(id -> CompletableFuture.runAsync(() -> stop(id), task -> new Thread(task).start()))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    RatisMetadataQuorum node(int id) {
        return running.get(id);
    }

    List<Integer> ids() {
        return List.copyOf(running.keySet());
    }

    int leader() {
        return await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(20))
                // A node that is not let in yet has no division.
                .ignoreExceptions()
                .until(
                        () -> {
                            for (Map.Entry<Integer, RatisMetadataQuorum> node : running.entrySet()) {
                                if (node.getValue().division().getInfo().isLeaderReady()) {
                                    return node.getKey();
                                }
                            }
                            return -1;
                        },
                        id -> id > 0);
    }

    @Override
    public void close() {
        stop(ids());
    }
}
