package io.barnabas.log.upkeep;

import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.TrimOutcome;
import io.barnabas.log.compact.CleanableLog;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.SegmentLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A replica as its upkeep sees it: retention, compaction, flushing, scrubbing, the index and key filters. */
public interface KeptReplica {

    /** The replica's segments; empty when it does not run or has failed. */
    Optional<SegmentLog> segments();

    /** The current settings of the partition. */
    LogConfig config();

    /** Whether the replica leads and serves clients. */
    boolean leads();

    /** Whether anything but the scrubber reads the records, so that they should stay in the page cache. */
    boolean hasReaders();

    /** Whether a write or a sync of the replica's disk has not returned for ten seconds. */
    boolean isDiskHung();

    /** The log's bounds. */
    Offsets offsets();

    /** Deletes the records below an offset, on all replicas. */
    CompletableFuture<TrimOutcome> trimTo(long offset);

    /** Syncs what is in the page cache on a thread of the replica's disk. Does nothing if such a sync has yet to begin. */
    CompletableFuture<Void> sync();

    /** Writes the log's recovery point, soon. */
    void noteRecoveryPoint();

    /** Forgets the producers that have been idle for {@code producer.id.expiration.ms}, soon. */
    void expireProducers();

    /** The log as the cleaner sees it; empty when the replica does not run or has failed. */
    Optional<CleanableLog> cleanable();

    /** Tells the followers of a compacted partition its {@link CleanableLog#removalLimit}, if this replica leads. */
    void sendRemovalLimit();

    /** Builds one key filter, or deletes all if the topic has none any more. Returns whether it built one. */
    boolean updateFilters() throws IOException;

    /** The directory of the replica's files; empty when its disk is offline. */
    Optional<Path> directory();

    /** The background check of the replica's data. */
    ReplicaScrub scrub();

    /** Stops the replica for good, since its files cannot be trusted. */
    void fail(String reason, Throwable cause);
}
