package io.barnabas.log.directory;

import io.barnabas.log.HangGuard;
import io.barnabas.log.compact.IoThrottle;
import io.barnabas.log.segment.FilePrefix;
import io.barnabas.log.segment.SegmentFiles;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.DoubleSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves replicas to other log directories of the node, one at a time, except for moves that wait for a hung disk.
 *
 * <p>While the replica runs, each pass rolls its log and copies what is written, until little is left. Then it is
 * stopped, the rest is copied without the throttle and synced, the record of
 * places is changed, which is the moment of the move, the copy gets its name, and the replica is started from it. Files that
 * a crash leaves behind are put in order at the next start by {@link io.barnabas.log.rules.PlaceRecovery}.
 */
public final class ReplicaMoves implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMoves.class);

    /** The most bytes that should be left to copy when the replica is stopped. */
    private static final long LITTLE_BYTES = 8L << 20;

    /** A stopped replica is started again if more is left, as when compaction has just replaced a segment. */
    static final long MAX_PAUSE_BYTES = 4 * LITTLE_BYTES;

    private static final int MAX_PASSES = 32;
    private static final long STOP_SECONDS = 30;

    private final LogDirectories directories;
    private final SegmentFiles files;
    private final IoThrottle throttle;
    private final Replicas replicas;
    private final Map<UUID, Move> moves = new ConcurrentHashMap<>();
    private final HangGuard guard = new HangGuard("replica-move");
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("replica-mover").factory());

    /** Stops and starts replicas. */
    public interface Replicas {

        /** Writes a running replica's buffered batches. After a failure it goes on running. */
        void writeBuffered(UUID partitionId) throws IOException;

        /**
         * Closes the newest segment if the disk takes a new file, since the target has no index of it at first.
         *
         * @return the files to which the log appends; none if the replica does not run
         */
        List<FilePrefix> roll(UUID partitionId);

        /** Stops a replica, after a transfer of its leadership; completes when none of its files is open. */
        CompletableFuture<Void> stop(UUID partitionId);

        /** Starts a replica from its recorded place; one that cannot be started fails for good. */
        CompletableFuture<Void> start(UUID partitionId);
    }

    private record Move(LogDirectory target, ReplicaCopy copy, CompletableFuture<Void> done) {}

    /**
     * @param bytesPerSecond how fast files are copied
     */
    public ReplicaMoves(
            LogDirectories directories, SegmentFiles files, DoubleSupplier bytesPerSecond, Replicas replicas) {
        this.directories = directories;
        this.files = files;
        this.throttle = IoThrottle.of(bytesPerSecond);
        this.replicas = replicas;
    }

    /**
     * Moves a replica; completes at once when it is in the target already. Fails while a move of the same replica to another
     * directory goes on.
     */
    public CompletableFuture<Void> move(UUID partitionId, LogDirectory target) {
        LogDirectory source = directories.of(partitionId).orElse(null);
        if (source == null || !source.isOnline() || !target.isOnline()) {
            return CompletableFuture.failedFuture(new IOException("replica " + partitionId + " cannot be moved from "
                    + (source == null ? "an unknown directory" : source) + " to " + target
                    + "; both must be online"));
        }
        Move present = moves.get(partitionId);
        if (present != null && present.target() == target) {
            return present.done();
        }
        if (present == null && source == target) {
            return CompletableFuture.completedFuture(null);
        }
        if (source.isHung() || target.isHung()) {
            return CompletableFuture.failedFuture(hangs(source.isHung() ? source : target));
        }
        Path to = PlaceScan.beside(target.replica(partitionId), PlaceScan.COPY);
        Move move = new Move(
                target,
                new ReplicaCopy(source.replica(partitionId), to, files, target::space),
                new CompletableFuture<>());
        if (moves.putIfAbsent(partitionId, move) != null) {
            return CompletableFuture.failedFuture(new IOException("replica " + partitionId
                    + " is already being moved to another directory; wait for that move to finish"));
        }
        try {
            guard.around(thread, directories::hung).execute(() -> run(partitionId, source, move));
        } catch (RejectedExecutionException e) {
            moves.remove(partitionId);
            return CompletableFuture.failedFuture(e);
        }
        return move.done();
    }

    private static IOException hangs(LogDirectory directory) {
        return new IOException("the disk of " + directory + " hangs");
    }

    private void run(UUID partitionId, LogDirectory source, Move move) {
        if (source.isHung() || move.target().isHung()) {
            moves.remove(partitionId);
            move.done().completeExceptionally(hangs(source.isHung() ? source : move.target()));
            return;
        }
        try {
            LOG.info("moving replica {} from {} to {}", partitionId, source, move.target());
            move(partitionId, source, move);
            LOG.info("replica {} moved to {}", partitionId, move.target());
            moves.remove(partitionId);
            move.done().complete(null);
        } catch (IOException | RuntimeException e) {
            if (!InternalErrors.reportIfUnexpected("moving replica " + partitionId, e)) {
                LOG.warn("replica {} could not be moved from {} to {}", partitionId, source, move.target(), e);
            }
            directories.check(move.target());
            moves.remove(partitionId);
            move.done().completeExceptionally(e);
        }
    }

    private void move(UUID partitionId, LogDirectory source, Move move) throws IOException {
        // A replica that is stopped with batches which its disk has no room for cannot start again there.
        replicas.writeBuffered(partitionId);
        ReplicaCopy copy = move.copy();
        try {
            copy.clear();
            copyAndSwitch(partitionId, source, move);
        } catch (IOException | RuntimeException e) {
            boolean stayed = directories
                    .of(partitionId)
                    .filter(home -> home == move.target())
                    .isEmpty();
            directories.check(source);
            if (stayed && source.isOnline() && Files.exists(source.replica(partitionId))) {
                copy.clear();
            } else if (stayed) {
                // The copy may be all that is left.
                new RetiredReplicas(move.target(), directories.setAside())
                        .setAside(
                                partitionId,
                                PlaceScan.beside(move.target().replica(partitionId), PlaceScan.COPY),
                                directories.nameOf(partitionId));
            }
            throw e;
        }
        PlaceScan.deleteCondemned(source.replica(partitionId));
        source.index().ifPresent(index -> index.partition(partitionId).clear());
    }

    private void copyAndSwitch(UUID partitionId, LogDirectory source, Move move) throws IOException {
        IoThrottle pace = throttle;
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            List<FilePrefix> growing = replicas.roll(partitionId);
            long copied = move.copy().copyClosed(growing, pace);
            long left = move.copy().bytesLeft();
            boolean isGaining = left <= copied / 2;
            // A replica that does not run has no pause to limit.
            long maxBytes = growing.isEmpty() ? Long.MAX_VALUE : MAX_PAUSE_BYTES;
            // Fast producers write more than a little even during the shortest pass.
            long smallEnough = pass < MAX_PASSES / 4 && !growing.isEmpty() ? LITTLE_BYTES : maxBytes;
            if (left <= smallEnough && trySwitch(partitionId, source, move, maxBytes)) {
                return;
            }
            pace = isGaining ? pace : IoThrottle.NONE;
        }
        throw new IOException("the replica is written faster than it can be copied; move it when it has less traffic");
    }

    /** Stops the replica and starts it again: in the target directory, unless too many bytes were left to copy. */
    private boolean trySwitch(UUID partitionId, LogDirectory source, Move move, long maxBytes) throws IOException {
        // If the target's disk has begun to hang, the move waits here, while the replica still runs.
        move.target().probe();
        CompletableFuture<?> copying = CompletableFuture.completedFuture(null);
        try {
            await(replicas.stop(partitionId));
            if (move.copy().bytesLeft() > maxBytes) {
                return false;
            }
            copying = guard.attempt(() -> copyRest(move), move.target()::isHung);
            if (copying.state() != Future.State.SUCCESS) {
                move.copy().cancel();
                throw hangs(move.target());
            }
            directories.moved(partitionId, move.target());
            PlaceScan.condemn(source.replica(partitionId));
            return true;
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e;
        } finally {
            await(replicas.start(partitionId));
            // The copy must not be deleted while it is written.
            copying.exceptionally(_ -> null).join();
            move.copy().forgetPrefixes();
        }
    }

    private static void copyRest(Move move) {
        try {
            move.copy().copyRest();
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private static void await(CompletableFuture<Void> step) throws IOException {
        try {
            step.get(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the replica did not stop or start: " + e, e);
        }
    }

    /** Whether a replica is waiting to be moved, or is being moved. */
    public boolean isMoving(UUID partitionId) {
        return moves.containsKey(partitionId);
    }

    /** Completes when a replica is not being moved any more; at once when it is not being moved. */
    public CompletableFuture<Void> settled(UUID partitionId) {
        Move move = moves.get(partitionId);
        return move == null
                ? CompletableFuture.completedFuture(null)
                : move.done().handle((done, error) -> null);
    }

    /** Cancels a move unless it is done; completes when the replica is not being moved any more. */
    public CompletableFuture<Void> cancel(UUID partitionId) {
        Move move = moves.get(partitionId);
        if (move != null) {
            move.copy().cancel();
        }
        return settled(partitionId);
    }

    /** The moves that go on or wait. */
    public List<ReplicaMoveStatus> status() {
        return moves.entrySet().stream()
                .map(entry -> new ReplicaMoveStatus(
                        entry.getKey(),
                        entry.getValue().target().path(),
                        entry.getValue().copy().copiedBytes(),
                        entry.getValue().copy().copiedOffset()))
                .toList();
    }

    /** Cancels all moves; replicas that were stopped for their moves are started again before it returns. */
    @Override
    public void close() {
        thread.shutdown();
        moves.values().forEach(move -> move.copy().cancel());
        CompletableFuture.allOf(moves.keySet().stream().map(this::settled).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS)
                .join();
        if (!moves.isEmpty()) {
            LOG.warn("a move did not stop in time; its files are cleaned up at the next start");
        }
    }
}
