package io.barnabas.net.broker.transaction;

import io.barnabas.metadata.rules.group.GroupError;
import io.barnabas.metadata.rules.group.GroupRecord.CommittedOffset;
import io.barnabas.metadata.rules.transaction.Producer;
import io.barnabas.metadata.rules.transaction.TransactionPartition;
import io.barnabas.metadata.rules.transaction.TransactionRequest;
import io.barnabas.metadata.rules.transaction.TransactionResponse;
import io.barnabas.net.proto.OffsetMessage;
import io.barnabas.net.proto.OffsetsQuestion;
import io.barnabas.net.proto.PartitionsOfTopicMessage;
import io.barnabas.net.proto.PartitionsQuestion;
import io.barnabas.net.proto.TransactionAnswer;
import io.barnabas.net.proto.TransactionQuestion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Encodes and decodes the requests about transactions that nodes send each other, and their responses. */
final class PeerRpcCodec {

    private PeerRpcCodec() {}

    /** Encodes a request. Only requests that one node sends another are known here; clients send all others themselves. */
    static TransactionQuestion encode(TransactionRequest request) {
        TransactionQuestion.Builder message =
                TransactionQuestion.newBuilder().setTransactionalId(request.transactionalId());
        switch (request) {
            case TransactionRequest.AddPartitions add ->
                name(message, add.producer())
                        .setPartitions(PartitionsQuestion.newBuilder()
                                .addAllTopics(partitions(add.partitions()))
                                .setOnlyVerify(add.onlyVerify()));
            case TransactionRequest.CommitOffsets commit ->
                name(message, commit.producer())
                        .setOffsets(OffsetsQuestion.newBuilder()
                                .setGroup(commit.group())
                                .setAddsGroup(commit.addsGroup())
                                .addAllOffsets(commit.offsets().stream()
                                        .map(PeerRpcCodec::offset)
                                        .toList()));
            default -> throw new IllegalArgumentException("no node asks another for " + request);
        }
        return message.build();
    }

    private static TransactionQuestion.Builder name(TransactionQuestion.Builder message, Producer producer) {
        return message.setProducerId(producer.id()).setProducerEpoch(producer.epoch());
    }

    static TransactionRequest decode(TransactionQuestion m) {
        String id = m.getTransactionalId();
        Producer producer = new Producer(m.getProducerId(), (short) m.getProducerEpoch());
        return switch (m.getQuestionCase()) {
            case PARTITIONS ->
                new TransactionRequest.AddPartitions(
                        id,
                        producer,
                        partitions(m.getPartitions().getTopicsList()),
                        m.getPartitions().getOnlyVerify());
            case OFFSETS -> {
                OffsetsQuestion offsets = m.getOffsets();
                yield new TransactionRequest.CommitOffsets(
                        id,
                        producer,
                        offsets.getGroup(),
                        offsets.getOffsetsList().stream()
                                .map(offset -> offset(offsets.getGroup(), offset))
                                .toList(),
                        offsets.getAddsGroup());
            }
            case QUESTION_NOT_SET -> throw new IllegalArgumentException("a request that this node does not support");
        };
    }

    private static OffsetMessage offset(CommittedOffset offset) {
        return OffsetMessage.newBuilder()
                .setTopicIdMost(offset.topicId().getMostSignificantBits())
                .setTopicIdLeast(offset.topicId().getLeastSignificantBits())
                .setTopic(offset.topic())
                .setPartition(offset.partition())
                .setOffset(offset.offset())
                .setLeaderEpoch(offset.leaderEpoch())
                .setMetadata(offset.metadata())
                .setCommittedMs(offset.committedMs())
                .build();
    }

    private static CommittedOffset offset(String group, OffsetMessage m) {
        return new CommittedOffset(
                group,
                new UUID(m.getTopicIdMost(), m.getTopicIdLeast()),
                m.getTopic(),
                m.getPartition(),
                m.getOffset(),
                m.getLeaderEpoch(),
                m.getMetadata(),
                m.getCommittedMs(),
                Optional.empty());
    }

    /** @param index the metadata index that the asking node must have applied before it uses the response */
    static TransactionAnswer encode(TransactionResponse response, long index) {
        TransactionAnswer.Builder message = TransactionAnswer.newBuilder().setIndex(index);
        switch (response) {
            case TransactionResponse.Failed failed ->
                message.setError(failed.error().name()).setMessage(failed.message());
            case TransactionResponse.Partitions added -> message.addAllMissing(partitions(added.missing()));
            case TransactionResponse.Done done -> {}
            default -> throw new IllegalArgumentException("no node is answered " + response);
        }
        return message.build();
    }

    static TransactionResponse decode(TransactionRequest asked, TransactionAnswer m) {
        if (!m.getError().isEmpty()) {
            return new TransactionResponse.Failed(GroupError.valueOf(m.getError()), m.getMessage());
        }
        return asked instanceof TransactionRequest.AddPartitions
                ? new TransactionResponse.Partitions(partitions(m.getMissingList()))
                : new TransactionResponse.Done();
    }

    static List<PartitionsOfTopicMessage> partitions(Collection<TransactionPartition> partitions) {
        Map<UUID, PartitionsOfTopicMessage.Builder> topics = new LinkedHashMap<>();
        for (TransactionPartition partition : partitions) {
            topics.computeIfAbsent(
                            partition.topicId(),
                            id -> PartitionsOfTopicMessage.newBuilder()
                                    .setTopicIdMost(id.getMostSignificantBits())
                                    .setTopicIdLeast(id.getLeastSignificantBits()))
                    .addPartitions(partition.partition());
        }
        List<PartitionsOfTopicMessage> messages = new ArrayList<>(topics.size());
        topics.values().forEach(topic -> messages.add(topic.build()));
        return messages;
    }

    static Set<TransactionPartition> partitions(List<PartitionsOfTopicMessage> messages) {
        Set<TransactionPartition> partitions = new HashSet<>();
        for (PartitionsOfTopicMessage topic : messages) {
            UUID id = new UUID(topic.getTopicIdMost(), topic.getTopicIdLeast());
            topic.getPartitionsList().forEach(number -> partitions.add(new TransactionPartition(id, number)));
        }
        return partitions;
    }
}
