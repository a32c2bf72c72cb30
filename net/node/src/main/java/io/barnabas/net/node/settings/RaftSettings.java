package io.barnabas.net.node.settings;

import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.frame.FrameMemory;
import io.barnabas.net.node.settings.NodeConfig.ElectionTimeout;
import io.barnabas.net.raft.NettyRpcType;
import io.barnabas.net.raft.RaftTls;
import io.barnabas.net.raft.RaftTransportConfig;
import io.barnabas.net.raft.RaftTransportConfig.ServerKind;
import io.barnabas.net.raft.RaftTransportConfig.Window;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Settings of Ratis for the metadata quorum, and of the connections between nodes for the quorum and the partitions. */
public final class RaftSettings {

    /** Room in a message beside the largest entry or batch. */
    private static final int MESSAGE_MARGIN = 2 << 20;

    /** How long a request waits for its answer; the disk of a follower may be slow, its network is not. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

    /** Longer than a node tries to reach the metadata quorum, so that a new node learns why it cannot join. */
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);

    private static final int METADATA_DATA_THREADS = 1;
    private static final Window METADATA_WINDOW = new Window(32, 8 << 20, 1 << 20);
    private static final Window PARTITION_WINDOW = new Window(64, 8 << 20, 1 << 20);

    /** The buffer must hold one entry and its length prefixes. */
    private static final int BUFFER_MARGIN = 8;

    private static final int METADATA_ENTRY_BYTES = 8 << 20;
    /** The largest message of the metadata quorum. */
    static final int LARGEST_METADATA_FRAME = METADATA_ENTRY_BYTES + MESSAGE_MARGIN;

    private static final int METADATA_SNAPSHOT_EVERY = 10_000;
    private static final int METADATA_PRESERVED_ENTRIES = 5_000;

    /** Ratis checks this limit when it closes a segment. It has room for that segment and the next one. */
    private static final long METADATA_SEGMENT_CACHE_BYTES = 20 << 20;

    /** The heap for the metadata log: cached segments, entries that wait to be applied, and the results for repeated proposals. */
    static final long METADATA_CACHE_BYTES = 8L * METADATA_ENTRY_BYTES;

    private RaftSettings() {}

    /** Returns the Ratis properties of the metadata server. */
    public static RaftProperties metadata(NodeConfig.Raft config) {
        RaftProperties raft = common(config.metadataElection(), METADATA_ENTRY_BYTES);
        Log.setSegmentSizeMax(raft, SizeInBytes.valueOf(METADATA_ENTRY_BYTES));
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(raft, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(raft, METADATA_SNAPSHOT_EVERY);
        Log.Appender.setSnapshotChunkSizeMax(raft, SizeInBytes.valueOf("1MB"));
        cacheUpTo(raft, METADATA_SEGMENT_CACHE_BYTES);
        // A dead voter must not keep the others from purging; it takes a snapshot when it comes back.
        Log.setPurgeUptoSnapshotIndex(raft, true);
        Log.setPurgePreservationLogNum(raft, METADATA_PRESERVED_ENTRIES);
        return raft;
    }

    /**
     * Limits the cached entries by bytes only. Every few changes of leader exceed a limit of segments, and a group that is
     * closed while Ratis evicts segments after a new leader's first entry never ends closing.
     */
    private static void cacheUpTo(RaftProperties raft, long bytes) {
        Log.setSegmentCacheNumMax(raft, Integer.MAX_VALUE);
        Log.setSegmentCacheSizeMax(raft, SizeInBytes.valueOf(bytes));
    }

    /** Returns how the metadata server connects to those of other nodes. */
    public static RaftTransportConfig metadataTransport(NodeConfig config, String clusterId, FrameMemory memory) {
        return new RaftTransportConfig(
                clusterId,
                Integer.toString(config.nodeId()),
                ServerKind.METADATA,
                config.raft().metadataListener().host(),
                config.raft().metadataListener().port(),
                REQUEST_TIMEOUT,
                METADATA_WINDOW,
                memory,
                LARGEST_METADATA_FRAME,
                METADATA_DATA_THREADS,
                config.raft().tls());
    }

    /** Returns how partition replicas connect to those of other nodes. */
    public static RaftTransportConfig partitionTransport(NodeConfig config, String clusterId, FrameMemory memory) {
        return new RaftTransportConfig(
                clusterId,
                Integer.toString(config.nodeId()),
                ServerKind.PARTITIONS,
                config.raft().partitionListener().host(),
                config.raft().partitionListener().port(),
                REQUEST_TIMEOUT,
                PARTITION_WINDOW,
                memory,
                largestPartitionFrame(config),
                SizedSettings.of(config).lanes(),
                config.raft().tls());
    }

    /** Returns how a process that has no node id yet connects to a node. It does not listen itself. */
    public static RaftTransportConfig joinTransport(String clusterId, Optional<RaftTls> tls) {
        return new RaftTransportConfig(
                clusterId,
                "-1",
                ServerKind.PARTITIONS,
                "",
                0,
                JOIN_TIMEOUT,
                PARTITION_WINDOW,
                new FrameMemory("other nodes", MESSAGE_MARGIN, MESSAGE_MARGIN),
                MESSAGE_MARGIN,
                1,
                tls);
    }

    /** The largest message between the nodes of a partition: one with the largest batch that a topic may allow. */
    static int largestPartitionFrame(NodeConfig config) {
        return TopicConfigs.largestBatch(config.log().maxMessageBytes()) + MESSAGE_MARGIN;
    }

    private static RaftProperties common(ElectionTimeout election, int entryBytes) {
        RaftProperties raft = new RaftProperties();
        RaftConfigKeys.Rpc.setType(raft, new NettyRpcType());
        elections(raft, election);
        // After a sleep of the machine or a stop of the process, the server gives up leadership but is not closed.
        RaftServerConfigKeys.setCloseThreshold(raft, TimeDuration.valueOf(3650, TimeUnit.DAYS));
        RaftServerConfigKeys.setSleepDeviationThreshold(raft, TimeDuration.valueOf(2, TimeUnit.SECONDS));
        // A leader that lost its majority does not become a candidate again for this long, even if no other log is as
        // long.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(raft, TimeDuration.valueOf(2, TimeUnit.SECONDS));
        // Clients of the log have producer ids for this; the cache only serves a resend within one RPC.
        RaftServerConfigKeys.RetryCache.setExpiryTime(raft, TimeDuration.valueOf(5, TimeUnit.SECONDS));
        Log.Appender.setBufferByteLimit(raft, SizeInBytes.valueOf(entryBytes));
        Log.Appender.setWaitTimeMin(raft, TimeDuration.ZERO);
        // A follower that returns is tried again soon, however long it was away.
        Log.Appender.setRetryPolicy(raft, "1ms,10, 100ms,20, 500ms,1000000");
        Log.setWriteBufferSize(raft, SizeInBytes.valueOf((long) entryBytes + BUFFER_MARGIN));
        // Composed appends hop through the common pool, where any task that blocks holds them up.
        Log.setAppendEntriesComposeEnabled(raft, false);
        Log.setPreallocatedSize(raft, SizeInBytes.valueOf("64KB"));
        // Flush when the queue is empty, not after a number of entries.
        Log.setForceSyncNum(raft, 4096);
        return raft;
    }

    private static void elections(RaftProperties raft, ElectionTimeout election) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(raft, time(election.min()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(raft, time(election.max()));
        // A group that has just started seldom has a leader: its first election need not wait. Pre-vote keeps a
        // member that restarts from disturbing a leader that is there.
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(
                raft, time(election.min().dividedBy(4)));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(
                raft, time(election.max().dividedBy(2)));
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
