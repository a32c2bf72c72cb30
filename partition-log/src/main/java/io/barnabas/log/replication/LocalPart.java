package io.barnabas.log.replication;

import io.barnabas.log.AbortedTransaction;
import io.barnabas.log.AppendOutcome;
import io.barnabas.log.PartitionReplica;
import io.barnabas.log.PartitionReplica.EpochEnd;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.log.PartitionReplica.OffsetQuery;
import io.barnabas.log.PartitionReplica.Offsets;
import io.barnabas.log.PartitionReplica.TimestampOffset;
import io.barnabas.log.ProducerContext;
import io.barnabas.log.ReadOutcome;
import io.barnabas.log.TrimOutcome;
import io.barnabas.log.compact.LastOffsets;
import io.barnabas.log.directory.LogDirectories;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.log.replication.rules.Event;
import io.barnabas.log.rules.BatchCheck;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.ProducerEntry;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.rules.TransactionMarker;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.tier.LocalLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.errors.OffsetNotAvailableException;

/** The part of a replica's log that is on its disk, which is all of it unless the partition is tiered. */
record LocalPart(LocalReplica replica, ReplicaEnvironment environment) implements LocalLog {
    @Override
    public String name() {
        return replica.toString();
    }

    @Override
    public int partition() {
        return replica.partition();
    }

    @Override
    public LogConfig config() {
        return replica.config();
    }

    @Override
    public boolean hasKeyFilters() {
        return replica.filters().isEnabled();
    }

    @Override
    public Leadership leadership() {
        return replica.election();
    }

    @Override
    public Offsets offsets() {
        return replica.localOffsets();
    }

    @Override
    public long maxCommittedOffset() {
        Offsets offsets = offsets();
        return Math.clamp(replica.history().lastStart(), offsets.highWatermark(), offsets.logEndOffset());
    }

    private ReplicaLog log() throws IOException {
        return Optional.ofNullable(replica.servedLog()).orElseThrow(() -> new IOException(replica + " is not open"));
    }

    @Override
    public SegmentLog segments() throws IOException {
        return log().segments();
    }

    @Override
    public List<AbortedTransaction> aborted(long fromOffset, long toOffset) throws IOException {
        return log().aborted().within(fromOffset, toOffset);
    }

    @Override
    public Collection<ProducerEntry> producers() {
        return replica.producers().join();
    }

    @Override
    public LastOffsets lastOffsets() throws IOException {
        return new KnownLastOffsets(producers(), log().evicted());
    }

    @Override
    public ReadOutcome read(long offset, int maxBytes, boolean atLeastOne, IsolationLevel isolation) {
        return replica.read(offset, maxBytes, atLeastOne, isolation);
    }

    @Override
    public EpochEnd endOf(int leaderEpoch) {
        return replica.self().isPresent()
                ? replica.history()
                        .endOf(leaderEpoch, offsets().logEndOffset())
                        .map(end -> new EpochEnd(end.epoch(), end.offset()))
                        .orElse(EpochEnd.UNDEFINED)
                : EpochEnd.UNDEFINED;
    }

    @Override
    public CompletableFuture<TimestampOffset> offsetFor(OffsetQuery query, IsolationLevel isolation) {
        ReplicaLog open = replica.servedLog();
        if (open == null) {
            return CompletableFuture.failedFuture(new OffsetNotAvailableException(replica + " is not open"));
        }
        Offsets offsets = offsets();
        return new OffsetLookup(
                        open.segments(),
                        replica.history(),
                        replica.blocking(),
                        e -> replica.failures().failToRead(open, e))
                .find(query, offsets.logStartOffset(), offsets.limit(isolation));
    }

    @Override
    public CompletableFuture<TrimOutcome> trimTo(long offset) {
        replica.remote().raiseTrimLimit(offset);
        return replica.appends().trimLocally(offset);
    }

    @Override
    public long withheldStart() {
        ReplicaDriver running = replica.running();
        return running == null ? 0 : running.state().withheldStart();
    }

    @Override
    public void updateTrimLimit() {
        ReplicaDriver running = replica.running();
        if (running != null && running.state().trimLimit().offset() != replica.trimLimit()) {
            replica.onLane(ReplicaDriver::updateTrimLimit);
        }
    }

    @Override
    public void extendTo(long offset) throws IOException {
        for (long end = offsets().logEndOffset(); end < offset; end = offsets().logEndOffset()) {
            ByteBuffer gap = BatchHeader.copiedGap(end, Math.min(offset, end + Integer.MAX_VALUE) - 1);
            commit(gap, new PendingAppend.Origin.Client(ProducerContext.NONE));
        }
    }

    @Override
    public void abort(ProducerEntry producer) throws IOException {
        TransactionEnd end = new TransactionEnd(
                producer.producerId(), producer.epoch(), false, producer.endNumber(), TransactionEnd.ToldBy.NOTHING);
        commit(TransactionMarker.of(end, environment.clockMs().getAsLong()), new PendingAppend.Origin.Marker(end));
    }

    @Override
    public void setAside(long fromOffset, long toOffset) throws IOException {
        ReplicaLog log = log();
        LogDirectories directories = environment.directories();
        TruncatedRecords records =
                new TruncatedRecords(directories.home(replica.partitionId()).root(), log, fromOffset, false);
        if (log.exclusively(() -> records.keepOverwritten(directories.setAside(), replica, toOffset))
                .isEmpty()) {
            throw new IOException(replica + " has stopped");
        }
    }

    private void commit(ByteBuffer batch, PendingAppend.Origin origin) throws IOException {
        PendingAppend append = new PendingAppend(
                new BatchCheck.Valid(BatchHeader.parse(batch, 0), batch, BatchCheck.NO_TIME),
                origin,
                PartitionReplica.Acks.MAJORITY,
                () -> {},
                new CompletableFuture<>());
        replica.onLane(running -> running.enqueueAppend(append));
        if (append.outcome().join() instanceof AppendOutcome.Refused refused) {
            throw new IOException(refused.message());
        }
    }

    @Override
    public void resignForEpochAbove(int leaderEpoch) {
        replica.onLane(running -> {
            running.handle(new Event.EpochKnown(leaderEpoch));
            running.handle(new Event.StepDown());
        });
    }

    @Override
    public void remoteChanged() {
        replica.reads().changed();
    }

    @Override
    public boolean isShortOfSpace() {
        ReplicaDriver running = replica.running();
        return running != null
                && (running.space().volume().stage() != SpaceStage.AMPLE
                        || replica.preference().stream().anyMatch(running.space()::isFull));
    }

    @Override
    public void fail(String reason, Throwable cause) {
        replica.fail(reason, cause);
    }

    @Override
    public Optional<LogDirectory> disk() {
        return environment.directories().of(replica.partitionId());
    }
}
