package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Answer;
import io.barnabas.chaos.rules.history.Call;
import io.barnabas.chaos.rules.history.Records;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopicCollection;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopicCollection;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.requests.ShareAcknowledgeRequest;
import org.apache.kafka.common.requests.ShareAcknowledgeResponse;
import org.apache.kafka.common.requests.ShareFetchRequest;
import org.apache.kafka.common.requests.ShareFetchResponse;

/**
 * A member of a share group that sends single requests to the leader of one partition, so that the time of each fetch
 * is known. Kafka's share consumer fetches in the background. For one thread.
 */
final class QueueMember implements AutoCloseable {

    private static final int MAX_WAIT_MS = 200;
    private static final int MAX_BYTES = 1 << 16;
    private static final byte STRICTLY = 1;
    private static final byte ACCEPT = 1;
    private static final byte RELEASE = 2;

    private final Ledger ledger;
    private final String group;
    private final TopicPartition partition;
    private final String member = Uuid.randomUuid().toString();
    private final int client;
    private final TopicLeaders leaders;
    private TopicLeaders.Leader leader = new TopicLeaders.Leader(-1, -1);
    private int sessionEpoch;

    QueueMember(Ledger ledger, String bootstrap, String group, TopicPartition partition) {
        this.ledger = ledger;
        this.group = group;
        this.partition = partition;
        this.client = ledger.newClient();
        this.leaders = new TopicLeaders(bootstrap, partition.topic(), client);
    }

    /**
     * Fetches records, if there are any.
     *
     * @param most the maximum number of records
     * @throws IOException when the leader does not respond, or refuses; the next call looks up the leader again
     */
    List<Long> take(int most) throws IOException {
        if (sessionEpoch == 0) {
            leaders.learn();
            TopicLeaders.Leader known = leaders.known().get(partition);
            if (known == null) {
                throw new IOException(partition + " has no leader");
            }
            leader = known;
        }
        FetchTopic topic = new FetchTopic().setTopicId(leaders.topicId());
        topic.partitions().add(new FetchPartition().setPartitionIndex(partition.partition()));
        ShareFetchRequestData request = new ShareFetchRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(sessionEpoch)
                .setMaxWaitMs(MAX_WAIT_MS)
                .setMaxBytes(MAX_BYTES)
                .setMaxRecords(most)
                .setBatchSize(most)
                .setShareAcquireMode(STRICTLY)
                .setTopics(new FetchTopicCollection(List.of(topic).iterator()));
        long operation = ledger.invoked(client, new Call.Take(group, partition));
        try {
            ShareFetchResponseData response = leaders.connection(leader.node())
                    .ask(new ShareFetchRequest.Builder(request), ShareFetchResponse.class)
                    .data();
            Answer.Taken taken = read(response);
            sessionEpoch++;
            ledger.answered(operation, taken);
            return offsets(taken.records());
        } catch (IOException e) {
            sessionEpoch = 0;
            ledger.unanswered(operation, e);
            throw e;
        }
    }

    private static List<Long> offsets(Records records) {
        List<Long> offsets = new ArrayList<>();
        for (int i = 0; i < records.size(); i++) {
            offsets.add(records.offset(i));
        }
        return offsets;
    }

    private Answer.Taken read(ShareFetchResponseData response) throws IOException {
        refuse(response.errorCode());
        List<Record> records = new ArrayList<>();
        List<Integer> deliveries = new ArrayList<>();
        for (ShareFetchResponseData.ShareFetchableTopicResponse topic : response.responses()) {
            for (ShareFetchResponseData.PartitionData answer : topic.partitions()) {
                refuse(answer.errorCode());
                for (Record record : ShareFetchResponse.recordsOrFail(answer).records()) {
                    for (AcquiredRecords run : answer.acquiredRecords()) {
                        if (run.firstOffset() <= record.offset() && record.offset() <= run.lastOffset()) {
                            records.add(record);
                            deliveries.add((int) run.deliveryCount());
                        }
                    }
                }
            }
        }
        return new Answer.Taken(
                leader.node(),
                new Records(
                        records.stream().mapToLong(Record::offset).toArray(),
                        records.stream()
                                .mapToLong(record -> record.value().getLong())
                                .toArray(),
                        records.stream().mapToLong(Record::timestamp).toArray()),
                deliveries);
    }

    private static void refuse(short error) throws IOException {
        if (error != Errors.NONE.code()) {
            throw new IOException(Errors.forCode(error).name());
        }
    }

    /**
     * Acknowledges records.
     *
     * @param offsets in ascending order
     * @param accepts false to release them for another delivery
     */
    void finish(List<Long> offsets, boolean accepts) {
        AcknowledgePartition finished = new AcknowledgePartition().setPartitionIndex(partition.partition());
        for (long offset : offsets) {
            finished.acknowledgementBatches()
                    .add(new ShareAcknowledgeRequestData.AcknowledgementBatch()
                            .setFirstOffset(offset)
                            .setLastOffset(offset)
                            .setAcknowledgeTypes(List.of(accepts ? ACCEPT : RELEASE)));
        }
        AcknowledgeTopic topic = new AcknowledgeTopic().setTopicId(leaders.topicId());
        topic.partitions().add(finished);
        ShareAcknowledgeRequestData request = new ShareAcknowledgeRequestData()
                .setGroupId(group)
                .setMemberId(member)
                .setShareSessionEpoch(sessionEpoch)
                .setTopics(new AcknowledgeTopicCollection(List.of(topic).iterator()));
        long operation = ledger.invoked(client, new Call.Finish(group, partition, offsets, accepts));
        try {
            ShareAcknowledgeResponse response = leaders.connection(leader.node())
                    .ask(new ShareAcknowledgeRequest.Builder(request), ShareAcknowledgeResponse.class);
            sessionEpoch++;
            if (response.errorCounts().containsKey(Errors.INVALID_RECORD_STATE)) {
                // The member no longer holds the records, so they are delivered again.
                ledger.failed(operation, Errors.INVALID_RECORD_STATE.name());
                return;
            }
            for (Errors error : response.errorCounts().keySet()) {
                refuse(error.code());
            }
            ledger.acknowledged(operation, new Answer.Done());
        } catch (IOException e) {
            sessionEpoch = 0;
            ledger.givenUp(operation, e);
        }
    }

    /** Disconnects without leaving the group. */
    @Override
    public void close() {
        leaders.close();
    }
}
