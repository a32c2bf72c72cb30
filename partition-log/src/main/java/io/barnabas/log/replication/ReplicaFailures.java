package io.barnabas.log.replication;

import io.barnabas.log.FailureKind;
import io.barnabas.log.segment.CorruptLogException;
import io.barnabas.log.segment.DiskFault;
import io.barnabas.tasks.ExpectedFailure;
import io.barnabas.tasks.InternalErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops a {@link LocalReplica} at its first failure, and prepares its return. Another replica may lead meanwhile. */
final class ReplicaFailures {

    private static final Logger LOG = LoggerFactory.getLogger(LocalReplica.class);

    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private final AtomicReference<@Nullable ReplicaFailure> first = new AtomicReference<>();
    private boolean isMarkSettled;

    ReplicaFailures(LocalReplica replica, ReplicaEnvironment environment) {
        this.replica = replica;
        this.environment = environment;
    }

    boolean hasFailed() {
        return first.get() != null;
    }

    Optional<ReplicaFailure> failure() {
        return Optional.ofNullable(first.get());
    }

    /** Stops the replica since it could not write, or could not be opened. If it only lacked space, it is opened again later. */
    void failToWrite(String reason, Throwable cause) {
        ReplicaFailure failure = ReplicaFailure.of(reason, cause);
        if (stop(failure, cause) && failure.kind() != FailureKind.NEEDS_REPAIR) {
            replica.blocking().execute(() -> environment.outOfSpace().failed(replica, failure));
        }
    }

    /** Stops the replica when {@code e} comes from the disk, and not from a log that is closing. */
    void failToRead(ReplicaLog log, IOException e) {
        if (replica.servedLog() == log && (e instanceof DiskFault || e instanceof CorruptLogException)) {
            fail("cannot read: " + e.getMessage(), e);
        }
    }

    /** Stops the replica until the node restarts or the replica is repaired. */
    void fail(String reason, @Nullable Throwable cause) {
        stop(ReplicaFailure.of(reason, cause), cause);
    }

    /** Returns false if the replica has stopped before. */
    private boolean stop(ReplicaFailure failure, @Nullable Throwable cause) {
        if (replica.isClosed() || !first.compareAndSet(null, failure)) {
            return false;
        }
        if (cause instanceof ExpectedFailure) {
            // The caller should have handled this failure, so stopping the replica for it is a bug.
            InternalErrors.report(replica.toString(), cause);
        } else {
            InternalErrors.reportIfUnexpected(replica.toString(), cause);
        }
        LOG.error(
                "{} {}. The replica is stopped; the node and its other partitions keep running. Run"
                        + " 'barnabas status' for advice.",
                replica,
                failure.text(),
                cause);
        replica.stopAfter(failure);
        replica.blocking().execute(() -> environment.directories().suspect(replica.partitionId()));
        if (failure.kind() == FailureKind.NEEDS_REPAIR) {
            replica.blocking().execute(this::settleMark);
        }
        return true;
    }

    /**
     * Writes the {@link RepairMark} if it is due, or waits until another thread has. None is written after the first call, because
     * the directory of a closed replica may belong to its successor.
     */
    synchronized void settleMark() {
        if (!isMarkSettled) {
            isMarkSettled = true;
            failure()
                    .filter(failure -> failure.kind() == FailureKind.NEEDS_REPAIR)
                    .ifPresent(failure -> markForRepair(failure.reason()));
        }
    }

    private void markForRepair(String reason) {
        try {
            Optional<Path> home = replica.directory();
            if (home.isPresent()) {
                RepairMark.write(environment.files(), home.get().resolve(LocalReplica.LOG_DIRECTORY), reason);
            }
        } catch (IOException e) {
            LOG.warn("{}: cannot record that the replica needs repair: {}", replica, e.getMessage());
        }
    }
}
