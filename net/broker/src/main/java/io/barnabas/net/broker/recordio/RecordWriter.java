package io.barnabas.net.broker.recordio;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.broker.Peers.ForwardedUser;
import io.barnabas.net.common.config.TopicConfigs;
import io.barnabas.net.common.text.Causes;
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

    /** The memory that a write takes for each byte of its records: they are copied into a batch, a request and a frame. */
    public static final int COPIES = 4;

    private static final short BY_NAME = 12;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final PeerAccess broker;

    public RecordWriter(PeerAccess broker) {
        this.broker = broker;
    }

    /** Returns an empty batch within the topic's {@code max.message.bytes}. */
    public OutgoingBatch batchFor(TopicInfo topic) {
        return new OutgoingBatch(
                TopicConfigs.resolve(topic.configs(), broker.nodeSettings().inForce())
                        .maxMessageBytes());
    }

    /** Whether a write has failed because of its records, so that the same records would fail again. */
    public static boolean isRefusal(Throwable failure) {
        return switch (Errors.forException(Causes.of(failure))) {
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_RECORD, INVALID_TIMESTAMP -> true;
            default -> false;
        };
    }

    /**
     * Writes a batch.
     *
     * @param user the user whose permissions apply; empty for the node's own purposes
     * @return the first offset; fails with the leader's error, or an IOException when the leader does not answer
     */
    public CompletableFuture<Long> write(
            Optional<ForwardedUser> user, TopicInfo topic, int partition, MemoryRecords batch) {
        Optional<NodeInfo> leader =
                broker.image().node(broker.leaderOf(topic.id(), partition).leader());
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
        CompletableFuture<ApiMessage> answer = user.map(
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
