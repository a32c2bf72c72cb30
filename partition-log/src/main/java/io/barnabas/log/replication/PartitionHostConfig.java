package io.barnabas.log.replication;

import io.barnabas.log.DynamicHostConfig;
import io.barnabas.log.FlushMode;
import io.barnabas.log.MemoryShare;
import io.barnabas.log.ScrubConfig;
import io.barnabas.log.TimeOfDay;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.LogDirectoryConfig;
import io.barnabas.log.index.IndexConfig;
import io.barnabas.log.journal.JournalConfig;
import io.barnabas.log.producer.ProducerMemory;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.tasks.TaskRunner;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The settings with which a node hosts its partitions.
 *
 * @param nodeId this node's {@code node.id}
 * @param directories the log directories ({@code log.dirs})
 * @param places file that records which replica is in which log directory, in the metadata directory
 * @param indexConfig memory and pace of the indexes
 * @param network reaches the other nodes' replicas; closed with the host
 * @param peerTimeoutMs a node that is not heard for longer counts as gone
 * @param renewal asks the metadata for a new incarnation of this node's replica of a partition; fails with an {@link
 *     java.io.IOException} when the partition cannot go on without the old one
 * @param defaults settings of a partition until its own are known
 * @param flushMode {@code log.flush}
 * @param journal {@code log.journal.bytes}
 * @param dynamic the settings that can change, as they are at the start
 * @param retentionCheckMs {@code log.retention.check.interval.ms}
 * @param scrub {@code log.scrub.*}
 * @param files the file system under the partitions' segments
 * @param listener is told of log directories that fail
 * @param decompression memory for decompressing records, for all purposes
 * @param producers the limit of producer state in the heap
 * @param hasCurrentRecoveryPoints false if release 0.1.0 may have truncated the logs since their recovery points were written
 * @param time the cluster's time
 */
public record PartitionHostConfig(
        int nodeId,
        List<LogDirectoryConfig> directories,
        Path places,
        IndexConfig indexConfig,
        ReplicaNetwork network,
        long peerTimeoutMs,
        Function<UUID, CompletableFuture<Void>> renewal,
        LogConfig defaults,
        FlushMode flushMode,
        JournalConfig journal,
        DynamicHostConfig dynamic,
        long retentionCheckMs,
        ScrubConfig scrub,
        SegmentFiles files,
        LogDirectories.Listener listener,
        MemoryShare decompression,
        ProducerMemory producers,
        boolean hasCurrentRecoveryPoints,
        TimeOfDay time,
        TaskRunner tasks) {}
