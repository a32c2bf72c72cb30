package io.barnabas.log.replication;

import io.barnabas.log.LogRemains;
import io.barnabas.log.journal.JournaledWrite;
import io.barnabas.log.segment.LogSurvey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out what is left of failed replicas' logs. That takes a read of all segments, so it is done once, on demand. */
final class ReplicaSurvey {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaSurvey.class);

    private final ReplicaEnvironment environment;

    /** A replica that is repaired or recovered is a new object, and the result for the old one goes with it. */
    private final Map<LocalReplica, CompletableFuture<Optional<LogRemains>>> results = new WeakHashMap<>();

    ReplicaSurvey(ReplicaEnvironment environment) {
        this.environment = environment;
    }

    /** Completes with what can be read of a failed replica; with empty when its disk does not show it. */
    synchronized CompletableFuture<Optional<LogRemains>> remains(LocalReplica failed) {
        // The threads for copies, since those for blocking steps also serve the replicas that work.
        return results.computeIfAbsent(failed, _ -> CompletableFuture.supplyAsync(() -> read(failed), failed.copier()))
                .copy();
    }

    private Optional<LogRemains> read(LocalReplica failed) {
        UUID partitionId = failed.partitionId();
        if (environment.directories().of(partitionId).isEmpty()) {
            // Its directory was taken out of log.dirs, and may still have everything.
            return Optional.empty();
        }
        try {
            // In the order in which batches move: from the buffer of an open log to the disk's writer, or to the files.
            ReplicaDriver driver = failed.driver();
            List<JournaledWrite> buffered =
                    driver == null ? List.of() : driver.log().buffered();
            List<JournaledWrite> writes = new ArrayList<>(environment.disks().unreplayed(partitionId));
            writes.addAll(buffered);
            Optional<Path> log = environment
                    .directories()
                    .filesOf(partitionId)
                    .map(root -> root.resolve(LocalReplica.LOG_DIRECTORY))
                    .filter(Files::isDirectory);
            long start = log.map(this::startOffset).orElse(0L);
            LogRemains inSegments = log.isEmpty()
                    ? LogRemains.NOTHING
                    : LogSurvey.run(environment.files(), log.get(), start, JournaledWrite.asSpares(writes));
            return Optional.of(withJournal(inSegments, JournaledWrite.after(inSegments.lastEpoch(), writes), start));
        } catch (IOException e) {
            LOG.warn(
                    "cannot determine which records remain in the replica of partition {}: {}",
                    partitionId,
                    e.getMessage());
            return Optional.empty();
        }
    }

    /** Adds the writes that {@link ReplicaSalvage} would append from the journal. */
    private static LogRemains withJournal(LogRemains inSegments, List<JournaledWrite> writes, long startOffset)
            throws IOException {
        LogRemains remains = inSegments;
        for (JournaledWrite write : writes) {
            long end = Math.max(remains.endOffset(), startOffset);
            if (write.to() > end) {
                remains = new LogRemains(
                        write.batchesFrom(0).getLast().header().partitionLeaderEpoch(),
                        write.to(),
                        remains.lostOffsets() + Math.max(0, write.from() - end));
            }
        }
        return remains;
    }

    private long startOffset(Path log) {
        try {
            return StartOffsetFile.read(environment.files(), log).offset();
        } catch (IOException e) {
            // Deleted records then count as lost, which only makes another replica the better choice.
            return 0;
        }
    }
}
