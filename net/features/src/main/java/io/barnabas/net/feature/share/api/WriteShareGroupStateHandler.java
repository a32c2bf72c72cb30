package io.barnabas.net.feature.share.api;

import io.barnabas.metadata.rules.group.GroupRecord;
import io.barnabas.metadata.rules.group.GroupRecord.ChangedRun;
import io.barnabas.metadata.rules.group.GroupRecord.ShareProgress;
import io.barnabas.metadata.rules.group.GroupRecord.ShareRun;
import io.barnabas.metadata.rules.group.GroupRequest;
import io.barnabas.metadata.rules.group.GroupResponse;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.report.ShareStates;
import io.barnabas.net.broker.BrokerView;
import io.barnabas.net.broker.KafkaErrors;
import io.barnabas.net.broker.api.group.Coordination;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.common.kafkaclient.TopicIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.PartitionData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.StateBatch;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.WriteStateData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData.WriteStateResult;
import org.apache.kafka.common.protocol.Errors;

/** WriteShareGroupState: stores a share group's state in a partition, as the partition's leader sends it. */
public final class WriteShareGroupStateHandler
        implements ApiHandler<WriteShareGroupStateRequestData, WriteShareGroupStateResponseData> {

    private final BrokerView broker;
    private final Coordination coordination;

    public WriteShareGroupStateHandler(BrokerView broker, Coordination coordination) {
        this.broker = broker;
        this.coordination = coordination;
    }

    @Override
    public CompletionStage<WriteShareGroupStateResponseData> handle(
            RequestContext context, WriteShareGroupStateRequestData request) {
        List<CompletableFuture<WriteStateResult>> topics = request.topics().stream()
                .map(topic -> write(request.groupId(), topic))
                .toList();
        return Coordination.all(topics).thenApply(done -> new WriteShareGroupStateResponseData().setResults(done));
    }

    private CompletableFuture<WriteStateResult> write(String group, WriteStateData data) {
        Optional<TopicInfo> topic = broker.image().topic(TopicIds.toJava(data.topicId()));
        List<CompletableFuture<PartitionResult>> partitions = data.partitions().stream()
                .map(partition -> topic.isEmpty()
                        ? refused(partition, Errors.UNKNOWN_TOPIC_OR_PARTITION)
                        : write(group, topic.get().name(), partition))
                .toList();
        return Coordination.all(partitions)
                .thenApply(done ->
                        new WriteStateResult().setTopicId(data.topicId()).setPartitions(done));
    }

    private CompletableFuture<PartitionResult> write(String group, String topic, PartitionData partition) {
        Optional<GroupRecord.ShareWrite> progress = Tags.SHARE_CHANGES.isIn(partition)
                ? changes(partition)
                        .map(runs -> new GroupRecord.ShareChanges(group, topic, partition.partition(), runs))
                : runs(partition)
                        .map(runs ->
                                new ShareProgress(group, topic, partition.partition(), partition.startOffset(), runs));
        if (progress.isEmpty()) {
            return refused(partition, Errors.INVALID_REQUEST);
        }
        return coordination.ask(
                new GroupRequest.WriteShare(progress.get(), partition.stateEpoch(), partition.leaderEpoch()),
                GroupResponse.Done.class,
                done -> new PartitionResult().setPartition(partition.partition()),
                failed -> new PartitionResult()
                        .setPartition(partition.partition())
                        .setErrorCode(KafkaErrors.of(failed.error()).code())
                        .setErrorMessage(failed.message()));
    }

    private static CompletableFuture<PartitionResult> refused(PartitionData partition, Errors error) {
        return CompletableFuture.completedFuture(
                new PartitionResult().setPartition(partition.partition()).setErrorCode(error.code()));
    }

    /** Returns the batches as changes; empty when one is invalid. */
    private Optional<List<ChangedRun>> changes(PartitionData partition) {
        List<ChangedRun> runs = new ArrayList<>();
        for (StateBatch batch : partition.stateBatches()) {
            if (batch.firstOffset() < 0
                    || batch.lastOffset() < batch.firstOffset()
                    || batch.lastOffset() == Long.MAX_VALUE) {
                return Optional.empty();
            }
            runs.add(new ChangedRun(
                    batch.firstOffset(),
                    batch.lastOffset(),
                    batch.deliveryCount(),
                    batch.deliveryState() != ShareStates.AVAILABLE));
        }
        return Optional.of(runs);
    }

    /** Returns the runs of the batches; empty when the batches do not follow each other from the start offset on. */
    private static Optional<List<ShareRun>> runs(PartitionData partition) {
        List<ShareRun> runs = new ArrayList<>();
        long next = partition.startOffset();
        for (StateBatch batch : partition.stateBatches()) {
            if (batch.firstOffset() != next || batch.lastOffset() < next) {
                return Optional.empty();
            }
            runs.add(ShareRun.of(
                    batch.lastOffset() - next + 1,
                    batch.deliveryCount(),
                    batch.deliveryState() != ShareStates.AVAILABLE));
            next = batch.lastOffset() + 1;
        }
        return next < 0 ? Optional.empty() : Optional.of(runs);
    }
}
