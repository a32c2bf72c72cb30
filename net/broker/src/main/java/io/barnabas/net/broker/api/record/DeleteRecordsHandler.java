package io.barnabas.net.broker.api.record;

import io.barnabas.log.PartitionReplica;
import io.barnabas.log.RemoteStatus;
import io.barnabas.log.TrimOutcome;
import io.barnabas.metadata.rules.CommandResult;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.ConfigResource;
import io.barnabas.metadata.rules.image.OffsetMarks;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.api.Partitions;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.objectstore.TableSetup;
import io.barnabas.net.broker.security.access.Access;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** DeleteRecords: deletes the records below an offset from partitions, on every replica (KIP-107). */
public final class DeleteRecordsHandler implements ApiHandler<DeleteRecordsRequestData, DeleteRecordsResponseData> {

    private static final Logger LOG = LoggerFactory.getLogger(DeleteRecordsHandler.class);
    private static final long UNKNOWN_OFFSET = -1;

    /**
     * The shortest timeout, because the disks need some time. Some clients ask for 0 and yet expect the new log start
     * offset.
     */
    private static final int LEAST_TIMEOUT_MS = 1_000;

    private final Broker broker;
    private final Partitions partitions;

    public DeleteRecordsHandler(Broker broker) {
        this.broker = broker;
        this.partitions = new Partitions(broker);
    }

    @Override
    public CompletionStage<DeleteRecordsResponseData> handle(RequestContext context, DeleteRecordsRequestData request) {
        DeleteRecordsResponseData response = new DeleteRecordsResponseData();
        List<CompletableFuture<?>> answers = new ArrayList<>();
        offsets(request).forEach((topic, offsets) -> {
            DeleteRecordsTopicResult result = new HashFloodSafe.DeletedRecordsTopic().setName(topic);
            response.topics().add(result);
            offsets.forEach((partition, offset) -> {
                DeleteRecordsPartitionResult answer = new HashFloodSafe.DeletedRecords().setPartitionIndex(partition);
                result.partitions().add(answer);
                answers.add(delete(context.access(), topic, offset, answer, request.timeoutMs()));
            });
        });
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenApply(done -> response);
    }

    /**
     * Returns the offset for each partition. When a request names a partition several times, the last offset counts, as in
     * Kafka.
     */
    private static Map<String, Map<Integer, Long>> offsets(DeleteRecordsRequestData request) {
        Map<String, Map<Integer, Long>> offsets = new LinkedHashMap<>();
        for (DeleteRecordsTopic topic : request.topics()) {
            Map<Integer, Long> ofTopic = offsets.computeIfAbsent(topic.name(), name -> new LinkedHashMap<>());
            topic.partitions().forEach(partition -> ofTopic.put(partition.partitionIndex(), partition.offset()));
        }
        return offsets;
    }

    private CompletableFuture<?> delete(
            Access access, String topic, long offset, DeleteRecordsPartitionResult answer, int timeoutMs) {
        return switch (partitions.leader(
                access, Operation.DELETE, Uuid.ZERO_UUID, topic, answer.partitionIndex(), -1)) {
            case Partitions.Lookup.Not not -> {
                fill(answer, not.error(), UNKNOWN_OFFSET);
                yield CompletableFuture.completedFuture(null);
            }
            case Partitions.Lookup.View _ -> {
                fill(answer, Errors.INVALID_TOPIC_EXCEPTION, UNKNOWN_OFFSET);
                yield CompletableFuture.completedFuture(null);
            }
            case Partitions.Lookup.Led led
            when TrimPolicy.refusal(broker, access, led.topic(), answer.partitionIndex(), offset)
                    .isPresent() -> {
                fill(answer, Errors.POLICY_VIOLATION, UNKNOWN_OFFSET);
                yield CompletableFuture.completedFuture(null);
            }
            case Partitions.Lookup.Led led ->
                markAndTrim(led, offset)
                        .completeOnTimeout(null, Math.max(timeoutMs, LEAST_TIMEOUT_MS), TimeUnit.MILLISECONDS)
                        .thenAccept(outcome -> fill(answer, outcome));
        };
    }

    /** Stores the {@link OffsetMarks} of a trim before it. The outcome is null if that has failed. */
    private CompletableFuture<TrimOutcome> markAndTrim(Partitions.Lookup.Led led, long offset) {
        PartitionReplica replica = led.replica();
        long end = replica.offsets().highWatermark();
        long start = offset == PartitionReplica.HIGH_WATERMARK ? end : offset;
        if (start > end) {
            return trim(replica, offset);
        }
        boolean marksTrim = TableSetup.needsTrims(broker.image(), led.topic());
        // The high watermark moves on meanwhile, and no record may be trimmed without its mark.
        long trimmed = marksTrim && replica.knowsHighWatermark() ? start : offset;
        return storeLoss(led, start)
                .thenCompose(isStored -> isStored && marksTrim
                        ? raise(OffsetMarks.TRIMMED, led, start)
                        : CompletableFuture.completedFuture(isStored))
                .thenCompose(isStored -> isStored ? trim(replica, trimmed) : CompletableFuture.completedFuture(null));
    }

    /** Marks the trim of a partition with unreadable objects, so that a standby keeps its records. */
    private CompletableFuture<Boolean> storeLoss(Partitions.Lookup.Led led, long start) {
        PartitionReplica replica = led.replica();
        boolean isKnownLoss = replica.remoteStatus()
                .filter(remote -> remote.cause() == RemoteStatus.Cause.MISSING_SEGMENTS
                        || remote.readFailure().isPresent())
                .isPresent();
        return isKnownLoss
                ? raise(OffsetMarks.GIVEN_UP, led, start)
                : replica.hasLostUploadsBelow(start)
                        .thenCompose(hasLost -> hasLost
                                ? raise(OffsetMarks.GIVEN_UP, led, start)
                                : CompletableFuture.completedFuture(true))
                        .exceptionally(failure -> {
                            LOG.debug(
                                    "{}: the trim waits until the uploads can be listed",
                                    led.topic().name(),
                                    failure);
                            return false;
                        });
    }

    private CompletableFuture<Boolean> raise(OffsetMarks marks, Partitions.Lookup.Led led, long offset) {
        Map<String, String> set = marks.raising(led.topic(), led.replica().partition(), offset);
        return set.isEmpty()
                ? CompletableFuture.completedFuture(true)
                : broker.quorum()
                        .propose(new MetadataCommand.AlterConfigs(
                                new ConfigResource.Topic(led.topic().name()), set, List.of()))
                        .handle((result, _) -> result instanceof CommandResult.Accepted);
    }

    private static CompletableFuture<TrimOutcome> trim(PartitionReplica replica, long offset) {
        return offset < 0 && offset != PartitionReplica.HIGH_WATERMARK
                ? CompletableFuture.completedFuture(
                        new TrimOutcome.OutOfRange(replica.offsets().highWatermark()))
                : replica.trimTo(offset).copy();
    }

    private static void fill(DeleteRecordsPartitionResult answer, TrimOutcome outcome) {
        switch (outcome) {
            case TrimOutcome.Trimmed trimmed -> fill(answer, Errors.NONE, trimmed.logStartOffset());
            case TrimOutcome.OutOfRange outside -> fill(answer, Errors.OFFSET_OUT_OF_RANGE, UNKNOWN_OFFSET);
            case TrimOutcome.Refused refused -> fill(answer, KafkaErrors.of(refused.reason()), UNKNOWN_OFFSET);
            case null -> fill(answer, Errors.REQUEST_TIMED_OUT, UNKNOWN_OFFSET);
        }
    }

    private static void fill(DeleteRecordsPartitionResult answer, Errors error, long lowWatermark) {
        answer.setErrorCode(error.code()).setLowWatermark(lowWatermark);
    }
}
