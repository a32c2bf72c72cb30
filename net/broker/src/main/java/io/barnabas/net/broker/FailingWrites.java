package io.barnabas.net.broker;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.log.PartitionReplica;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.InternalErrors;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices the partitions whose writes keep failing through no fault of their clients, although their leader on this node seems
 * able to commit. It goes by the outcomes alone, so it also covers causes that no other check knows. Safe for several threads.
 */
public final class FailingWrites {

    private static final Logger LOG = LoggerFactory.getLogger(FailingWrites.class);

    /** Elections and other short interruptions end sooner. */
    private static final long REPORTED_AFTER_NS = Duration.ofSeconds(10).toNanos();

    /** For how long a refusal counts. Clients repeat the write within a second. */
    private static final Duration SHORT = Duration.ofSeconds(5);

    /** The same for timeouts, which are half a minute apart, and for exceptions. */
    private static final Duration LONG = Duration.ofMinutes(1);

    private static final long ANY_OFFSET = -1;

    private final LongSupplier clockNs;
    private final Map<UUID, Failures> byPartition = new ConcurrentHashMap<>();
    private volatile long prunedNs;

    /** @param highWatermark a commit beyond it ends the series; {@link #ANY_OFFSET} if commits do not */
    private record Failures(long firstNs, long lastNs, long expiresNs, long highWatermark, String reason) {

        boolean goOn(long nowNs, long highWatermarkNow) {
            return nowNs - expiresNs < 0 && (highWatermark == ANY_OFFSET || highWatermark == highWatermarkNow);
        }
    }

    public FailingWrites(LongSupplier clockNs) {
        this.clockNs = clockNs;
        this.prunedNs = clockNs.getAsLong();
    }

    /** Notes a refusal, unless it concerns only the batch or its transaction, or the leader knows that it cannot commit. */
    public void refused(PartitionReplica replica, AppendOutcome.Refused refusal) {
        AppendRefusal reason = refusal.reason();
        if (reason != AppendRefusal.CORRUPT_BATCH
                && reason != AppendRefusal.TRANSACTION_BEFORE
                && KafkaErrors.of(reason).exception() instanceof RetriableException
                && replica.commitStatus()
                        .filter(status ->
                                !status.isStalled() && status.reached().size() >= status.required())
                        .isPresent()) {
            add(
                    replica,
                    refusal.message(),
                    reason == AppendRefusal.TIMED_OUT ? LONG : SHORT,
                    replica.offsets().highWatermark());
        }
    }

    /**
     * Notes an exception, and returns the answer for the client. Other batches may still be stored, such as those with another
     * codec, so only time ends such a series.
     */
    public AppendOutcome.Refused failed(PartitionReplica replica, Throwable error) {
        String reason = Causes.message(error);
        boolean isInternal =
                InternalErrors.reportIfUnexpected("a write to " + replica.topic() + ":" + replica.partition(), error);
        if (add(replica, reason, LONG, ANY_OFFSET) && !isInternal) {
            LOG.error("a write to {}:{} has failed", replica.topic(), replica.partition(), Causes.of(error));
        }
        return new AppendOutcome.Refused(AppendRefusal.STORAGE_FAILED, reason);
    }

    /** Returns whether the failure begins a series of its kind. */
    private boolean add(PartitionReplica replica, String reason, Duration validity, long highWatermark) {
        long nowNs = clockNs.getAsLong();
        if (nowNs - prunedNs > LONG.toNanos()) {
            prunedNs = nowNs;
            byPartition.values().removeIf(failures -> nowNs - failures.expiresNs() >= 0);
        }
        Optional<Failures> before = current(replica, nowNs);
        boolean hadException =
                before.filter(known -> known.highWatermark() == ANY_OFFSET).isPresent();
        // The refusal that answers an exception must not replace it.
        if (!hadException || highWatermark == ANY_OFFSET) {
            long firstNs = before.map(Failures::firstNs).orElse(nowNs);
            byPartition.put(
                    replica.partitionId(),
                    new Failures(firstNs, nowNs, nowNs + validity.toNanos(), highWatermark, reason));
        }
        return !hadException;
    }

    private Optional<Failures> current(PartitionReplica replica, long nowNs) {
        return Optional.ofNullable(byPartition.get(replica.partitionId()))
                .filter(failures -> failures.goOn(nowNs, replica.offsets().highWatermark()));
    }

    /** Returns the last error of a partition whose writes keep failing. */
    public Optional<String> of(PartitionReplica replica) {
        return current(replica, clockNs.getAsLong())
                .filter(failures -> failures.lastNs() - failures.firstNs() >= REPORTED_AFTER_NS)
                .map(Failures::reason);
    }
}
