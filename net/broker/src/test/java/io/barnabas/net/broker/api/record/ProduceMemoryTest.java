package io.barnabas.net.broker.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.RecordValidator;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.api.Caller;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.FakeReplica;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.seeds.HeapSize;
import java.nio.file.Path;
import java.util.Collections;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProduceMemoryTest {

    private static final int VERSION = 13;
    private static final int COUNT = 100;

    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void theObjectsOfSmallBatchesThatWaitAreCounted(int batches, @TempDir Path directory) throws Exception {
        try (FakeBroker broker = new FakeBroker(directory);
                Caller caller = new Caller()) {
            TopicInfo topic = broker.createTopic("t", 1);
            FakeReplica replica = broker.fake("t", 0);
            ProduceHandler handler =
                    new ProduceHandler(broker, (_, _, _, _) -> new AppendPolicy.Append(RecordValidator.NONE));
            replica.hold();

            // The response to a request that waits for no commit shows that those before it were handled.
            caller.call(handler, VERSION, request(topic, 1, 1));
            long heapBefore = HeapSize.of(replica);
            long countedBefore = caller.heldBytes();
            for (int i = 0; i < COUNT; i++) {
                var _ = caller.send(handler, VERSION, request(topic, -1, batches));
            }
            caller.call(handler, VERSION, request(topic, 1, 1));

            assertThat(replica.held()).isEqualTo(COUNT * batches);
            assertThat(HeapSize.of(replica) - heapBefore).isPositive().isLessThan(caller.heldBytes() - countedBefore);
        }
    }

    private static ProduceRequestData request(TopicInfo topic, int acks, int batches) {
        MemoryRecords batch =
                MemoryRecords.withIdempotentRecords(Compression.NONE, 1, (short) 0, 0, new SimpleRecord(new byte[0]));
        ProduceRequestData request = Requests.produce(VERSION, topic, 0, (short) acks, batch);
        request.topicData()
                .forEach(data -> data.setPartitionData(
                        Collections.nCopies(batches, data.partitionData().getFirst())));
        return request;
    }
}
