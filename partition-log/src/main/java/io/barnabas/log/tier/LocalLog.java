package io.barnabas.log.tier;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.log.ReadOutcome;
import io.barnabas.log.TrimOutcome;
import io.barnabas.log.compact.LastOffsets;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.OffsetRange;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.segment.BatchRegion;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.tier.rules.Manifest;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.IsolationLevel;

/** A replica's local log as tiered storage sees it. Offsets and epochs are those of the local log alone. */
public interface LocalLog {
    /** The partition's name in messages. */
    String name();

    int partition();

    LogConfig config();

    /** Whether segments are uploaded with key filters. */
    boolean hasKeyFilters();

    Leadership leadership();

    Offsets offsets();

    /**
     * The offset below which records may have been acknowledged. That is above the high watermark while a new leader does not
     * {@linkplain PartitionReplica#knowsHighWatermark know} it. The store is complete only if it reaches this offset.
     */
    long maxCommittedOffset();

    /** @throws IOException when the replica does not run */
    SegmentLog segments() throws IOException;

    /** Returns the aborted transactions that may have records between two offsets. */
    List<AbortedTransaction> aborted(long fromOffset, long toOffset) throws IOException;

    /** Returns the producers in the heap, which include all with an open transaction. */
    Collection<ProducerEntry> producers();

    /** @throws IOException when the replica does not run */
    LastOffsets lastOffsets() throws IOException;

    /** Reads the whole log, as {@link PartitionReplica#read} does. */
    ReadOutcome read(long offset, int maxBytes, boolean atLeastOne, IsolationLevel isolation);

    EpochEnd endOf(int leaderEpoch);

    CompletableFuture<TimestampOffset> offsetFor(OffsetQuery query, IsolationLevel isolation);

    /**
     * Deletes the local records below an offset, on a majority of the replicas before the leader. The caller has checked that
     * they may go. Each follower {@linkplain SeenUploads checks for itself}, so the result may never complete.
     */
    CompletableFuture<TrimOutcome> trimTo(long offset);

    /** The offset up to which other replicas trim, if that is beyond {@link RemoteLog#trimLimit}; otherwise 0. */
    long withheldStart();

    /** Has the replica apply {@link RemoteLog#trimLimit}, which may have changed. */
    void updateTrimLimit();

    /**
     * Appends batches without records until the log ends at an offset, also while the replica serves no clients. Waits until
     * they are committed.
     */
    void extendTo(long offset) throws IOException;

    /** Appends a marker that aborts a producer's open transaction, as {@link #extendTo} appends. */
    void abort(ProducerEntry producer) throws IOException;

    /** Sets the log aside from an offset on, durably, if it has records up to another that are not set aside yet. */
    void setAside(long fromOffset, long toOffset) throws IOException;

    /** Gives up the leadership. The next election of this replica is for an epoch above the given one. */
    void resignForEpochAbove(int leaderEpoch);

    /** As {@link Manifest#agreedEnd}. An epoch that is older than the whole local log has ended by the local start. */
    default long agreedEnd(Manifest manifest) {
        return manifest.agreedEnd(listed -> {
            EpochEnd end = endOf(listed);
            return end.leaderEpoch() < 0 ? new EpochEnd(listed, offsets().localStartOffset()) : end;
        });
    }

    /**
     * Returns the offsets of a manifest that this log has too. That is all from the local start on, unless the log was
     * recovered and ends earlier, or goes on with other records.
     */
    default OffsetRange rangeOf(Manifest manifest) {
        Offsets offsets = offsets();
        long end = config().tiering().needsRepair()
                ? Math.min(agreedEnd(manifest), offsets.logEndOffset())
                : manifest.endOffset();
        return new OffsetRange(offsets.localStartOffset(), end);
    }

    /** Returns the size of the batches between two offsets, as far as one segment has them. */
    default int bytesBetween(long fromOffset, long toOffset) throws IOException {
        try (BatchRegion batches = segments().region(fromOffset, toOffset, Integer.MAX_VALUE)) {
            return batches.sizeInBytes();
        }
    }

    /** Notifies the replica's readers that the bounds of the remote part may have changed. */
    void remoteChanged();

    /** Whether this replica's disk is low on space, or that of another replica is full. */
    boolean isShortOfSpace();

    /** The log directory that has the replica. */
    Optional<LogDirectory> disk();

    default boolean isDiskHung() {
        return disk().filter(LogDirectory::isHung).isPresent();
    }

    /** Stops the replica, since its files are damaged. */
    void fail(String reason, Throwable cause);
}
