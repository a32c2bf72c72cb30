package io.barnabas.log.replication;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.AppendableReplica;
import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.ProducerContext;
import io.barnabas.log.RecordValidator;
import io.barnabas.log.TrimOutcome;
import io.barnabas.log.TruncationPoint;
import io.barnabas.log.rules.BatchCheck;
import io.barnabas.log.rules.BatchHeader;
import io.barnabas.log.rules.TransactionEnd;
import io.barnabas.log.rules.TransactionMarker;
import io.barnabas.tasks.Callbacks;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Checks the batches that clients and transaction coordinators send to a replica, and passes them to its lane. */
final class ReplicaAppends implements AppendableReplica {

    private final LocalReplica replica;
    private final ReplicaEnvironment environment;
    private final ValidationQueue queue;

    ReplicaAppends(LocalReplica replica, ReplicaEnvironment environment) {
        this.replica = replica;
        this.environment = environment;
        this.queue = new ValidationQueue(environment.validation(), environment.decompression(), environment.clockMs());
    }

    @Override
    public CompletableFuture<AppendOutcome> append(
            ByteBuffer batch, Acks acks, ProducerContext producer, RecordValidator validator, Runnable release) {
        CompletableFuture<AppendOutcome> appended = queue.submit(batch, replica.config(), validator, valid -> {
            PendingAppend pending = new PendingAppend(
                    valid,
                    new PendingAppend.Origin.Client(producer),
                    acks,
                    counted(valid, batch, release),
                    new CompletableFuture<>());
            replica.execute(() -> lead(pending));
            return pending.outcome();
        });
        Callbacks.whenComplete(appended, (outcome, error) -> {
            if (!(outcome instanceof AppendOutcome.Appended)) {
                release.run();
            }
        });
        return appended;
    }

    @Override
    public CompletableFuture<AppendOutcome> endTransaction(TransactionEnd end) {
        ByteBuffer marker = TransactionMarker.of(end, environment.clockMs().getAsLong());
        PendingAppend pending = new PendingAppend(
                new BatchCheck.Valid(BatchHeader.parse(marker, 0), marker, BatchCheck.NO_TIME),
                new PendingAppend.Origin.Marker(end),
                Acks.MAJORITY,
                () -> {},
                new CompletableFuture<>());
        replica.execute(() -> lead(pending));
        return pending.outcome();
    }

    private void lead(PendingAppend append) {
        ReplicaDriver running = replica.running();
        Optional<String> backlog = replica.remote().refusal();
        if (running == null) {
            String reason = replica.failure().orElse(null);
            append.refuse(
                    reason == null ? AppendRefusal.CLOSED : AppendRefusal.STORAGE_FAILED,
                    replica + " " + (reason == null ? "is not open" : reason));
        } else if (replica.config().tiering().needsRepair()) {
            append.refuse(AppendRefusal.NOT_LEADER, replica + " is being repaired from the remote storage");
        } else if (append.origin() instanceof PendingAppend.Origin.Client && backlog.isPresent()) {
            // Markers pass: uploads may be waiting for the end of a transaction.
            append.refuse(AppendRefusal.STORAGE_FAILED, backlog.get());
        } else {
            running.enqueueAppend(append);
        }
    }

    /**
     * Counts the memory of a batch that the topic's settings have changed: the changed one is held beside the original, for
     * as long.
     */
    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private Runnable counted(BatchCheck.Valid stored, ByteBuffer sent, Runnable release) {
        if (stored.bytes() == sent) {
            return release;
        }
        Runnable giveBack = environment.decompression().hold(stored.bytes().remaining());
        return () -> {
            giveBack.run();
            release.run();
        };
    }

    @Override
    public Optional<String> insyncDelay() {
        return Optional.ofNullable(replica.driver())
                .flatMap(running -> running.leader().insyncDelay());
    }

    @Override
    public CompletableFuture<TrimOutcome> trimTo(long offset) {
        if (replica.leads()
                && !replica.knowsHighWatermark()
                && (offset == HIGH_WATERMARK || offset > replica.highWatermark())) {
            return CompletableFuture.completedFuture(
                    new TrimOutcome.Refused(AppendRefusal.NOT_ENOUGH_REPLICAS, replica.unknownEnd()));
        }
        return replica.remote().isEnabled() ? replica.remote().trimTo(offset) : trimLocally(offset);
    }

    CompletableFuture<TrimOutcome> trimLocally(long offset) {
        CompletableFuture<TrimOutcome> outcome = new CompletableFuture<>();
        replica.execute(() -> {
            ReplicaDriver running = replica.driver();
            if (running == null || replica.failures().hasFailed()) {
                outcome.complete(new TrimOutcome.Refused(AppendRefusal.NOT_LEADER, replica + " is not running"));
            } else {
                running.leader().trimTo(offset, outcome);
            }
        });
        return outcome;
    }

    @Override
    public CompletableFuture<TruncationPoint> truncationPoint(long forkOffset) {
        TruncationPoint stopped = new TruncationPoint.NotReady(replica + " is not running");
        return replica.callOnLane(running -> TruncationLookup.find(replica, running, forkOffset, replica.copier()))
                .thenCompose(found -> found.orElse(CompletableFuture.completedFuture(stopped)))
                .exceptionally(
                        error -> new TruncationPoint.NotReady(replica + " cannot be read: " + error.getMessage()));
    }
}
