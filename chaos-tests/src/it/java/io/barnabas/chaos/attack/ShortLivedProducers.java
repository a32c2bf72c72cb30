package io.barnabas.chaos.attack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Idempotent producers that write one record to each partition of a topic. They share a connection, since clients start slowly. */
public final class ShortLivedProducers implements AutoCloseable {

    private static final int INIT_VERSION = 4;
    private static final int PRODUCE_VERSION = 12;
    private static final int TIMEOUT_MS = 30_000;

    private final Wire wire;
    private final String topic;
    private final int partitions;

    /** Connects to the leader of all partitions. */
    public ShortLivedProducers(InetSocketAddress node, String topic, int partitions) throws IOException {
        this.wire = new Wire(node);
        this.topic = topic;
        this.partitions = partitions;
        wire.connect();
        wire.answerWithin(TIMEOUT_MS);
    }

    /** Runs some new producers at the same time, and returns their ids. */
    public List<Long> run(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            wire.request(
                    ApiKeys.INIT_PRODUCER_ID, INIT_VERSION, new InitProducerIdRequestData().setTransactionalId(null));
        }
        List<Long> ids = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            var answer = (InitProducerIdResponseData) wire.answer(ApiKeys.INIT_PRODUCER_ID, INIT_VERSION);
            assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.NONE);
            ids.add(answer.producerId());
        }
        for (long id : ids) {
            send(id);
        }
        for (int i = 0; i < count; i++) {
            offsets();
        }
        return ids;
    }

    /** Sends the same writes as {@link #run}, but from producers that are not idempotent. */
    public void runWithoutIds(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            send(MemoryRecords.withRecords(Compression.NONE, record()));
        }
        for (int i = 0; i < count; i++) {
            offsets();
        }
    }

    /** Sends a producer's request again, and returns the offset that each partition answers. */
    public List<Long> retry(long id) throws IOException {
        send(id);
        return offsets();
    }

    private void send(long id) throws IOException {
        send(MemoryRecords.withIdempotentRecords(Compression.NONE, id, (short) 0, 0, record()));
    }

    private static SimpleRecord record() {
        return new SimpleRecord(System.currentTimeMillis(), new byte[10]);
    }

    private void send(MemoryRecords batch) throws IOException {
        var data = new ProduceRequestData.TopicProduceData().setName(topic);
        for (int partition = 0; partition < partitions; partition++) {
            data.partitionData()
                    .add(new ProduceRequestData.PartitionProduceData()
                            .setIndex(partition)
                            .setRecords(batch));
        }
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        request.topicData().add(data);
        wire.request(ApiKeys.PRODUCE, PRODUCE_VERSION, request);
    }

    private List<Long> offsets() throws IOException {
        var answer = (ProduceResponseData) wire.answer(ApiKeys.PRODUCE, PRODUCE_VERSION);
        List<Long> offsets = new ArrayList<>();
        for (var partition : answer.responses().iterator().next().partitionResponses()) {
            if (partition.errorCode() != Errors.NONE.code()) {
                throw Errors.forCode(partition.errorCode()).exception(partition.errorMessage());
            }
            offsets.add(partition.baseOffset());
        }
        return offsets;
    }

    @Override
    public void close() {
        wire.close();
    }
}
