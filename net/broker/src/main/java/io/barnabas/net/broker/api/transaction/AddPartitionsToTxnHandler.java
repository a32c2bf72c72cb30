package io.barnabas.net.broker.api.transaction;

import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.image.MetadataImage;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.api.HashFloodSafe;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.RequestContext;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnPartitionResult;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData.AddPartitionsToTxnTopicResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * AddPartitionsToTxn: adds partitions to a transaction, for clients from before KIP-890, which announce the partitions
 * before they write there. Higher versions of the request are for Kafka's own nodes.
 */
public final class AddPartitionsToTxnHandler
        implements ApiHandler<AddPartitionsToTxnRequestData, AddPartitionsToTxnResponseData> {

    private static final int FIRST_VERSION_WITH_FENCED = 2;

    private final Broker broker;

    public AddPartitionsToTxnHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public CompletionStage<AddPartitionsToTxnResponseData> handle(
            RequestContext context, AddPartitionsToTxnRequestData request) {
        MetadataImage image = broker.image();
        Set<TransactionPartition> partitions = new HashSet<>();
        Set<String> forbidden = request.v3AndBelowTopics().stream()
                .map(AddPartitionsToTxnTopic::name)
                .filter(topic -> !context.access().allowsTopic(Operation.WRITE, topic))
                .collect(Collectors.toSet());
        boolean allKnown = forbidden.isEmpty();
        for (AddPartitionsToTxnTopic topic : request.v3AndBelowTopics()) {
            Optional<TopicInfo> known = image.topic(topic.name());
            for (int partition : topic.partitions()) {
                if (isKnown(known, partition)) {
                    partitions.add(new TransactionPartition(known.get().id(), partition));
                } else {
                    allKnown = false;
                }
            }
        }
        if (!allKnown) {
            // As in Kafka, either all partitions are added or none.
            return CompletableFuture.completedFuture(answer(request, (topic, partition) -> {
                if (forbidden.contains(topic)) {
                    return Errors.TOPIC_AUTHORIZATION_FAILED;
                }
                return isKnown(image.topic(topic), partition)
                        ? Errors.OPERATION_NOT_ATTEMPTED
                        : Errors.UNKNOWN_TOPIC_OR_PARTITION;
            }));
        }
        Producer producer = new Producer(request.v3AndBelowProducerId(), request.v3AndBelowProducerEpoch());
        return broker.groups()
                .submit(new TransactionRequest.AddPartitions(
                        request.v3AndBelowTransactionalId(), producer, partitions, false))
                .thenApply(response -> {
                    Errors error = TransactionErrors.of(response, context.apiVersion() >= FIRST_VERSION_WITH_FENCED);
                    return answer(request, (topic, partition) -> error);
                });
    }

    private static boolean isKnown(Optional<TopicInfo> topic, int partition) {
        return topic.isPresent()
                && partition >= 0
                && partition < topic.get().partitions().size();
    }

    private interface Outcome {
        Errors of(String topic, int partition);
    }

    private static AddPartitionsToTxnResponseData answer(AddPartitionsToTxnRequestData request, Outcome outcome) {
        AddPartitionsToTxnResponseData response = new AddPartitionsToTxnResponseData();
        for (AddPartitionsToTxnTopic topic : request.v3AndBelowTopics()) {
            AddPartitionsToTxnTopicResult result = new HashFloodSafe.AddedTopic().setName(topic.name());
            response.resultsByTopicV3AndBelow().add(result);
            for (int partition : topic.partitions()) {
                AddPartitionsToTxnPartitionResult added = new HashFloodSafe.AddedPartition()
                        .setPartitionIndex(partition)
                        .setPartitionErrorCode(
                                outcome.of(topic.name(), partition).code());
                result.resultsByPartition().add(added);
            }
        }
        return response;
    }
}
