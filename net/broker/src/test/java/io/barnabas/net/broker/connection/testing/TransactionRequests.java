package io.barnabas.net.broker.connection.testing;

import io.barnabas.metadata.rules.image.TopicInfo;
import java.util.List;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Requests about transactions, as a client of a given version writes them. */
final class TransactionRequests {

    private static final String ID = "writer";
    private static final long PRODUCER = 7;

    private TransactionRequests() {}

    /** A plain request of any API of transactions, by a producer that nobody knows. */
    static ApiMessage typical(ApiKeys key, int version, TopicInfo topic) {
        return switch (key) {
            case ADD_PARTITIONS_TO_TXN -> {
                var topics = new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopicCollection();
                topics.add(new AddPartitionsToTxnRequestData.AddPartitionsToTxnTopic()
                        .setName(topic.name())
                        .setPartitions(List.of(0)));
                yield new AddPartitionsToTxnRequestData()
                        .setV3AndBelowTransactionalId(ID)
                        .setV3AndBelowProducerId(PRODUCER)
                        .setV3AndBelowTopics(topics);
            }
            case ADD_OFFSETS_TO_TXN ->
                new AddOffsetsToTxnRequestData()
                        .setTransactionalId(ID)
                        .setProducerId(PRODUCER)
                        .setGroupId("group");
            case TXN_OFFSET_COMMIT ->
                new TxnOffsetCommitRequestData()
                        .setTransactionalId(ID)
                        .setProducerId(PRODUCER)
                        .setGroupId("group")
                        .setTopics(List.of(offsets(version, topic)));
            case END_TXN -> new EndTxnRequestData().setTransactionalId(ID).setProducerId(PRODUCER);
            case WRITE_TXN_MARKERS ->
                new WriteTxnMarkersRequestData()
                        .setMarkers(List.of(new WriteTxnMarkersRequestData.WritableTxnMarker()
                                .setProducerId(PRODUCER)
                                .setTopics(List.of(new WriteTxnMarkersRequestData.WritableTxnMarkerTopic()
                                        .setName(topic.name())
                                        .setPartitionIndexes(List.of(0))))));
            default -> throw new IllegalArgumentException("no typical request of " + key + " is known");
        };
    }

    private static TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic offsets(int version, TopicInfo topic) {
        var offsets = new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic()
                .setPartitions(List.of(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition()
                        .setPartitionIndex(0)
                        .setCommittedOffset(5)));
        return version < 6 ? offsets.setName(topic.name()) : offsets.setTopicId(Requests.id(topic));
    }
}
