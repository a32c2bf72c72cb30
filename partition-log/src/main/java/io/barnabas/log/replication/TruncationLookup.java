package io.barnabas.log.replication;

import io.barnabas.log.TruncationPoint;
import io.barnabas.log.replication.rules.ReplicaState;
import io.barnabas.log.replication.rules.ReplicaTruncation;
import io.barnabas.log.rules.LogConfig;
import io.barnabas.log.rules.TruncationScan;
import io.barnabas.log.segment.SegmentLog;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Finds the offset at which a leader's log can be truncated. */
final class TruncationLookup {

    /** How many offsets below the fork offset the first scan begins. */
    private static final long FIRST_DISTANCE = 1_000;

    private TruncationLookup() {}

    /**
     * Answers {@link LocalReplica#truncationPoint}. Called on the replica's lane.
     *
     * @param reading runs the scan of the log
     */
    static CompletableFuture<TruncationPoint> find(
            LocalReplica replica, ReplicaDriver driver, long forkOffset, Executor reading) {
        Optional<String> obstacle = obstacle(replica, driver);
        if (obstacle.isPresent()) {
            return CompletableFuture.completedFuture(new TruncationPoint.NotReady(replica + " " + obstacle.get()));
        }
        long generation = driver.members().generation();
        long end = driver.state().log().endOffset();
        SegmentLog segments = driver.log().segments();
        if (end <= forkOffset || !keepsPrefix(replica.config(), segments)) {
            return CompletableFuture.completedFuture(
                    new TruncationPoint.Found(generation, end, end <= forkOffset ? end : 0));
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return new TruncationPoint.Found(generation, end, scan(segments, forkOffset, end));
                    } catch (IOException e) {
                        replica.failures().failToRead(driver.log(), e);
                        return new TruncationPoint.NotReady(replica + " cannot be read: " + e.getMessage());
                    }
                },
                reading);
    }

    private static Optional<String> obstacle(LocalReplica replica, ReplicaDriver driver) {
        ReplicaState state = driver.state();
        long end = state.log().endOffset();
        if (!replica.leads() || !driver.leader().leads()) {
            return Optional.of("has no leader on this node");
        } else if (!replica.isCopy()) {
            return Optional.of("still accepts writes from clients");
        } else if (!ReplicaTruncation.hasCommittedAll(state)) {
            return Optional.of("is waiting for its replicas to confirm the end of the log");
        } else if (driver.log().producers().stableOffset(end) < end) {
            return Optional.of("has an open transaction");
        }
        return Optional.empty();
    }

    /**
     * Whether the records below an offset are what they were when the log ended there. Compaction removes them because of
     * later ones, on each replica at another pace, and objects in the remote storage are never truncated.
     */
    private static boolean keepsPrefix(LogConfig config, SegmentLog segments) {
        return !config.compaction().enabled()
                && segments.cleanedTo() == 0
                && !config.tiering().isEnabled();
    }

    /** Scans ever more of the log's end, until an offset is safe or the whole log has shown none. */
    private static long scan(SegmentLog segments, long forkOffset, long endOffset) throws IOException {
        long start = segments.logStartOffset();
        if (forkOffset < start) {
            return 0;
        }
        for (long distance = FIRST_DISTANCE; ; distance *= 4) {
            long from = Math.max(start, forkOffset - distance);
            TruncationScan scan = new TruncationScan(from, forkOffset);
            segments.scan(from, endOffset, (batch, position) -> scan.add(batch));
            if (segments.logStartOffset() > from) {
                throw new IOException("it was trimmed concurrently");
            }
            if (scan.found().isPresent() || from == start) {
                return scan.found().orElse(0);
            }
        }
    }
}
