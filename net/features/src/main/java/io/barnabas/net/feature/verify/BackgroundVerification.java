package io.barnabas.net.feature.verify;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.replication.PartitionHost;
import io.barnabas.log.rules.ScrubSchedule;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.net.admin.AdminException;
import io.barnabas.net.admin.message.Verification;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.common.rules.DifferingReplicas;
import io.barnabas.net.feature.verify.rules.LastComparison;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The part of scrubbing that compares replicas. A node compares the partitions that it leads, one at a time. */
final class BackgroundVerification {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundVerification.class);
    private static final long MAX_PAUSE_MS = 30_000;
    private static final long MIN_PAUSE_MS = 50;

    private final BrokerView broker;
    private final PartitionHost host;
    private final PartitionVerifier verifier;
    private final long intervalMs;
    private final Map<UUID, LastComparison> attempts = new HashMap<>();

    BackgroundVerification(BrokerView broker, PartitionHost host, PartitionVerifier verifier, long intervalMs) {
        this.broker = broker;
        this.host = host;
        this.verifier = verifier;
        this.intervalMs = intervalMs;
    }

    /** A pass may take weeks at the scrubber's rate. Each of its reads has a timeout. */
    Task task() {
        return new Task(
                        "comparing replicas",
                        Duration.ofMillis(Math.clamp(intervalMs, MIN_PAUSE_MS, MAX_PAUSE_MS)),
                        this::pass)
                .delayed()
                .hangsAfter(Duration.ofDays(90));
    }

    private void pass() {
        attempts.keySet().removeIf(id -> host.replica(id).isEmpty());
        List<ScrubSchedule.Candidate<PartitionReplica>> candidates = host.replicas().stream()
                .filter(this::isComparedHere)
                .map(replica -> new ScrubSchedule.Candidate<>(replica, intervalStartMs(replica.partitionId())))
                .toList();
        for (PartitionReplica replica : new ScrubSchedule(intervalMs).due(candidates, broker.nowMs())) {
            if (!Thread.currentThread().isInterrupted() && isComparedHere(replica)) {
                verify(replica);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(MIN_PAUSE_MS));
            }
        }
    }

    private boolean isComparedHere(PartitionReplica replica) {
        MetadataImage image = broker.image();
        UUID id = replica.partitionId();
        return replica.leadership().local()
                && replica.offsets().highWatermark() > 0
                && (image.partitionOf(id)
                                .filter(partition -> partition.replicas().size() > 1)
                                .isPresent()
                        || DifferingReplicas.of(image, id).isPresent());
    }

    /** Returns the time from which the interval to a partition's next comparison counts. */
    private long intervalStartMs(UUID id) {
        LastComparison last = attempts.computeIfAbsent(id, _ -> LastComparison.complete(storedTimeMs(id)));
        return last.dueMs(versions(id), intervalMs) - intervalMs;
    }

    private List<Long> versions(UUID id) {
        MetadataImage image = broker.image();
        List<Long> versions = new ArrayList<>();
        image.partitionOf(id).ifPresent(partition -> {
            versions.add(partition.members().generation());
            partition.replicas().forEach(node -> image.node(node).ifPresent(known -> versions.add(known.epoch())));
        });
        return versions;
    }

    private long storedTimeMs(UUID id) {
        try {
            return host.comparable(id).comparedAtMs();
        } catch (IOException e) {
            LOG.debug("the time of the last comparison of {} is unknown", id, e);
            return 0;
        }
    }

    private void verify(PartitionReplica replica) {
        UUID id = replica.partitionId();
        List<Long> versions = versions(id);
        boolean isComplete = false;
        try {
            Verification result = verifier.verify(id, true, _ -> {});
            if (!result.problems().isEmpty()) {
                LOG.info("{}: the comparison of the replicas will be repeated: {}", replica, result.summary());
                return;
            }
            if (result.outcome() == Verification.Outcome.INCOMPLETE) {
                LOG.warn("{}: {}", replica, result.summary());
            }
            isComplete = true;
            host.comparable(id).compared(broker.nowMs());
        } catch (AdminException | IOException e) {
            LOG.info("{}: the comparison of the replicas was not recorded: {}", replica, e.getMessage());
        } finally {
            attempts.put(
                    id,
                    isComplete
                            ? LastComparison.complete(broker.nowMs())
                            : Objects.requireNonNull(attempts.get(id))
                                    .incomplete(broker.nowMs(), versions, intervalMs));
        }
    }
}
