package io.barnabas.log.replication;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.FlushMode;
import io.barnabas.log.NetworkCondition;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.log.rules.ReplicationThrottle;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.tier.TieredStorage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The settings and services that all replicas of a node share.
 *
 * @param nodeId this node's {@code node.id}
 * @param files the file system under the segments
 * @param directories the log directories
 * @param flushMode {@code log.flush}
 * @param decompression memory for decompressing batches
 * @param validation threads for batches that take long to check
 * @param disks the writers of the log directories
 * @param readers runs the reads of clients that may wait for the disk
 * @param blocking runs other tasks that may wait for the disk
 * @param flusher runs the periodic syncs of {@code log.flush=async}
 * @param clockMs wall clock in epoch milliseconds
 * @param lanes the event loops on which replicas run
 * @param copier runs the reads of the log for learners
 * @param copies limits how fast all learners together are sent their backlog
 * @param throttle limits that further for the partitions of a throttled reassignment
 * @param isAlive whether a node is heard
 * @param hasResponsiveDisks whether another node is heard, and its disks sync without long delays
 * @param isAwake whether this process has been running of late, so that it may still lead
 * @param network the condition of the network
 * @param fullPeers the replicas of other nodes that are on full disks
 * @param outOfSpace reopens the replicas that have stopped for lack of space
 * @param elected is given each replica that begins to serve as leader
 * @param failovers is told of each replica that replaces a lost leader
 * @param changed collects the replicas that the node has to check
 * @param tier the threads and caches of tiered partitions
 * @param metrics the latencies and counters of the node
 */
record ReplicaEnvironment(
        int nodeId,
        SegmentFiles files,
        LogDirectories directories,
        FlushMode flushMode,
        DecompressionBudget decompression,
        ValidationThreads validation,
        DiskWriters disks,
        ReadThreads readers,
        DiskPools blocking,
        DiskPools flusher,
        LongSupplier clockMs,
        Lanes lanes,
        DiskPools copier,
        LearnerCopies copies,
        ReplicationThrottle throttle,
        IntPredicate isAlive,
        IntPredicate hasResponsiveDisks,
        BooleanSupplier isAwake,
        Supplier<NetworkCondition> network,
        FullPeers fullPeers,
        OutOfSpaceReplicas outOfSpace,
        Consumer<LocalReplica> elected,
        FailoverLog failovers,
        ChangedReplicas changed,
        TieredStorage tier,

        LogMetrics metrics) {}
