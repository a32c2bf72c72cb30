package io.barnabas.net.topic;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.kafka.Broker;
import io.barnabas.net.kafka.Peers.Visitor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Writes records to any partition, on whichever node its leader is. A write completes when all in-sync replicas have the
 * records.
 */
public final class RecordWriter {

    private static final short BY_NAME = 12;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Broker broker;

    public RecordWriter(Broker broker) {
        this.broker = broker;
    }

    /**
     * Writes a batch.
     *
     * @param visitor the user whose permissions apply; empty for the node's own purposes
     * @return the first offset; fails with the leader's error, or an IOException when the leader does not answer
     */
    public CompletableFuture<Long> write(
            Optional<Visitor> visitor, TopicInfo topic, int partition, MemoryRecords batch) {
        Optional<NodeInfo> leader = broker.quorum()
                .image()
                .node(broker.leaderOf(topic.id(), partition).leader());
        if (leader.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new LeaderNotAvailableException(topic.name() + "-" + partition + " currently has no leader"));
        }
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs((int) TIMEOUT.toMillis());
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName(topic.name())
                        .setPartitionData(List.of(new ProduceRequestData.PartitionProduceData()
                                .setIndex(partition)
                                .setRecords(batch))));
        CompletableFuture<ApiMessage> answer = visitor.map(
                        one -> broker.peers().ask(leader.get(), one, BY_NAME, request, TIMEOUT))
                .orElseGet(() -> broker.peers().ask(leader.get(), BY_NAME, request, TIMEOUT));
        return answer.thenApply(response -> {
            var written = ((ProduceResponseData) response)
                    .responses()
                    .iterator()
                    .next()
                    .partitionResponses()
                    .getFirst();
            Errors error = Errors.forCode(written.errorCode());
            if (error != Errors.NONE) {
                throw error.exception(written.errorMessage());
            }
            return written.baseOffset();
        });
    }
}
