package io.barnabas.log.replication;

import io.barnabas.log.DecompressionBudget;
import io.barnabas.log.PartitionSpec;
import io.barnabas.log.index.IndexSink;
import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.replication.rules.LeaderHistory;
import io.barnabas.log.replication.rules.LeaderHistory.Start;
import io.barnabas.log.replication.rules.ReplicaId;
import io.barnabas.log.replication.rules.StoredState;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.segment.LogSalvage;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.log.segment.SegmentLog;
import io.barnabas.log.segment.SegmentLogConfig;
import io.barnabas.log.segment.SpareBatches;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates a replica from what is left of the files of one that has stopped. Only for a partition with a single replica: no
 * other has records that these could be compared with, or be fetched from.
 */
final class ReplicaSalvage {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaSalvage.class);

    private ReplicaSalvage() {}

    /** Whether the partition has no other replica to fetch the log from. */
    static boolean isDue(PartitionSpec spec, ReplicaId self) {
        return spec.members().all().equals(Set.of(self));
    }

    /**
     * Repairs a log as far as its files allow.
     *
     * @param recoveryPoint what is known of the log outside of its directory
     * @param journaled the writes of the log that it has not been able to replay
     * @return the state that the replica is to store beside its log
     */
    static StoredState run(
            SegmentFiles files,
            Path log,
            Optional<byte[]> recoveryPoint,
            List<JournaledWrite> journaled,
            PartitionSpec spec)
            throws IOException {
        files.createDirectory(log);
        long start = 0;
        boolean knowsStart = false;
        long end = LogReplay.newestSnapshot(files, log).offset();
        try {
            RecoveryPoint known = RecoveryPoint.read(recoveryPoint, point -> CompletableFuture.completedFuture(null));
            start = known.startOffset();
            end = Math.max(end, known.endOffset());
            start = Math.max(start, StartOffsetFile.read(files, log).offset());
            knowsStart = recoveryPoint.isPresent();
        } catch (IOException e) {
            LOG.warn("{}: {}; the log starts at the first remaining record", log, e.getMessage());
        }
        List<LogSalvage.Lost> lost = new ArrayList<>();
        if (!journaled.isEmpty()) {
            replay(files, log, start, journaled, lost);
        }
        // The local start of a tiered log means that all earlier offsets were uploaded, so only its repair may move it.
        LogSalvage.Outcome left = knowsStart && spec.config().tiering().needsRepair()
                ? LogSalvage.runKeepingStart(files, log, start, end)
                : LogSalvage.run(files, log, start, end, SpareBatches.NONE);
        lost.addAll(left.lost());
        StartOffsetFile.read(files, log).raiseTo(left.startOffset());
        LOG.warn(
                "{}-{} continues with the records that remain in {}: offsets {} to {}{}",
                spec.topic(),
                spec.partition(),
                log,
                left.startOffset(),
                left.endOffset() - 1,
                lost.isEmpty()
                        ? ""
                        : "; the records at these offsets are lost: "
                                + lost.stream().distinct().toList());
        List<Start> epochs = left.epochs().stream()
                .map(epoch -> new Start(epoch.epoch(), epoch.offset()))
                .toList();
        LeaderHistory history = epochs.isEmpty() ? LeaderHistory.NEW : new LeaderHistory(epochs);
        return new StoredState(Math.max(spec.epoch(), history.lastEpoch()), history, spec.members());
    }

    /** Repairs the segments with the batches of the journal, and appends what it has beyond their end. */
    private static void replay(
            SegmentFiles files, Path log, long start, List<JournaledWrite> writes, List<LogSalvage.Lost> lost)
            throws IOException {
        LogSalvage.Outcome left = LogSalvage.run(files, log, start, 0, JournaledWrite.asSpares(writes));
        lost.addAll(left.lost());
        int epoch = left.epochs().isEmpty() ? 0 : left.epochs().getLast().epoch();
        List<JournaledWrite> journaled = JournaledWrite.after(epoch, writes);
        SegmentLogConfig config = SegmentLogConfig.of(LogConfig.DEFAULT, DecompressionBudget.alone());
        long nowMs = System.currentTimeMillis();
        try (SegmentLog segments = SegmentLog.open(files, log, config, IndexSink.NONE, 0)) {
            if (segments.logEndOffset() < start) {
                segments.trimTo(start);
            }
            while (!JournaledWrite.replay(journaled, segments, start, nowMs)) {
                long end = segments.logEndOffset();
                long next = journaled.stream()
                        .mapToLong(JournaledWrite::from)
                        .filter(from -> from > end)
                        .findFirst()
                        .orElseThrow();
                lost.add(new LogSalvage.Lost(end, next - 1));
                segments.skipTo(next, epoch, nowMs);
            }
        }
    }
}
