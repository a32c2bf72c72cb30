package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.ReadOutcome;
import io.barnabas.net.broker.connection.testing.FakeReplica;
import io.barnabas.net.broker.connection.testing.Requests;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.util.ReferenceCounted;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each piece of a response costs a write to the socket, and each copied byte costs memory. */
class ResponseEncoderTest {

    @ParameterizedTest(name = "{0} partitions of {1} records are {2} pieces")
    @CsvSource({"1, 1, 1", "100, 15, 1", "1, 500, 3", "10, 280, 5"})
    void smallSlicesAreCopiedUpToALimit(int partitions, int records, int expectedPieces, @TempDir Path directory) {
        try (FakeReplica replica = new FakeReplica(UUID.randomUUID(), "flights", 0, 1, directory)) {
            replica.append(Requests.batch(records).buffer(), Acks.MAJORITY);
            FetchableTopicResponse topic = new FetchableTopicResponse().setTopic("flights");
            for (int partition = 0; partition < partitions; partition++) {
                ReadOutcome.Records read = (ReadOutcome.Records) replica.read(0, 1, true);
                topic.partitions()
                        .add(new PartitionData()
                                .setPartitionIndex(partition)
                                .setRecords(new SliceRecords(read.records())));
            }

            List<ReferenceCounted> pieces = ResponseEncoder.encode(
                    UnpooledByteBufAllocator.DEFAULT,
                    ApiKeys.FETCH,
                    (short) 12,
                    1,
                    new FetchResponseData().setResponses(List.of(topic)));
            long frameBytes = Integer.BYTES + ((ByteBuf) pieces.getFirst()).getInt(0);
            long sentBytes = pieces.stream()
                    .mapToLong(piece ->
                            piece instanceof SliceRegion region ? region.count() : ((ByteBuf) piece).readableBytes())
                    .sum();
            pieces.forEach(ReferenceCounted::release);

            assertThat(pieces).hasSize(expectedPieces);
            assertThat(sentBytes).isEqualTo(frameBytes);
            assertThat(replica.openSlices()).isZero();
        }
    }
}
