package io.barnabas.net.broker.api.topic;

import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.MetadataRules;
import io.barnabas.metadata.rules.Outcome;
import io.barnabas.metadata.rules.SafetyCommand;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.image.TopicNames;
import io.barnabas.net.admin.report.ReplicaRemains;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.PartitionEnds;
import io.barnabas.net.broker.offsets.OffsetLimits;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the recovery of a partition from making groups skip records, and from exposing uploads to an old retention. */
record RecoveryPrecautions(Broker broker) {

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryPrecautions.class);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** Acts while the partition is still offline. Completes with an error if the recovery must not be proposed. */
    CompletableFuture<ApiError> take(MetadataCommand.RecoverPartition recovery, ReplicaRemains replica) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        takeNow(recovery, replica);
                        return ApiError.NONE;
                    } catch (IOException | CompletionException e) {
                        return new ApiError(Errors.REQUEST_TIMED_OUT, Causes.message(e) + "; try again");
                    }
                },
                Thread::startVirtualThread);
    }

    private void takeNow(MetadataCommand.RecoverPartition recovery, ReplicaRemains replica) throws IOException {
        MetadataImage image = broker.image();
        if (!(MetadataRules.apply(image, recovery, image.index() + 1) instanceof Outcome.Changed recovered)) {
            throw new IOException("the replicas have just changed");
        }
        TopicInfo topic = recovered.image().topic(recovery.topicId()).orElseThrow();
        // The end of a tiered log is known only after its repair, which then limits the groups.
        if (!topic.partitions().get(recovery.partition()).needsRepairFromBucket()) {
            new OffsetLimits(broker.quorum())
                    .lowerToRecoveredEnd(
                            new TopicPartition(topic.name(), recovery.partition()),
                            replica.end().offset());
        } else if (isOnlyVoter(recovery.node()) && !topic.name().equals(TopicNames.SCHEMAS)) {
            // If the disk is an old copy, so are the settings, and their retention would delete the uploaded records.
            broker.quorum().propose(new SafetyCommand.DoubtSettings()).join();
        }
    }

    /** Moves groups up to the start of a log that has lost its first segments. They would otherwise reset to its end. */
    CompletableFuture<Void> raiseGroups(TopicPartition partition) {
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        new OffsetLimits(broker.quorum()).limit(awaitStart(partition), Map.of());
                    } catch (ExecutionException | TimeoutException e) {
                        LOG.warn(
                                "groups below the start of {} follow their auto.offset.reset: {}",
                                partition,
                                Causes.message(e));
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                Thread::startVirtualThread);
    }

    private Map<TopicPartition, Long> awaitStart(TopicPartition partition)
            throws InterruptedException, ExecutionException, TimeoutException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            Map<TopicPartition, Long> start =
                    new PartitionEnds(broker).starts(List.of(partition)).get();
            if (!start.isEmpty()) {
                return start;
            }
            Thread.sleep(PAUSE);
        }
        throw new TimeoutException("the recovered partition has no leader yet");
    }

    private boolean isOnlyVoter(int node) {
        return broker.quorum().status().voters().stream().allMatch(voter -> voter.nodeId() == node);
    }
}
