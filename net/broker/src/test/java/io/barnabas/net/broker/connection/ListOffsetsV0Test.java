package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.junit.jupiter.api.Test;

class ListOffsetsV0Test {

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replaceAll("\\s", "")));
    }

    private static ListOffsetsRequestData read(String hex) {
        return ListOffsetsV0.read(new RequestMeter(bytes(hex), 1 << 20, false));
    }

    @Test
    void onlyTheStartAndTheEndCanBeAskedFor() {
        ListOffsetsRequestData request = read("""
                ffffffff 00000001 0001 74 00000003
                00000000 ffffffffffffffff 00000001
                00000001 fffffffffffffffe 00000001
                00000002 00000000000003e8 00000001""");

        assertThat(request.topics().getFirst().name()).isEqualTo("t");
        assertThat(request.topics().getFirst().partitions())
                .extracting(partition -> partition.timestamp())
                .containsExactly(-1L, -2L, Long.MIN_VALUE);
    }

    @Test
    void aRequestThatEndsEarlyIsRefused() {
        assertThatThrownBy(() -> read("ffffffff 7fffffff 0001 74 7fffffff 00000000"))
                .isInstanceOf(RuntimeException.class);
        assertThatThrownBy(() -> read("ffffffff 00000001 ffff")).isInstanceOf(RuntimeException.class);
    }

    @Test
    void aPartitionHasOneOffsetOrAnError() {
        ListOffsetsResponseData response = new ListOffsetsResponseData()
                .setThrottleTimeMs(5)
                .setTopics(List.of(new ListOffsetsTopicResponse()
                        .setName("t")
                        .setPartitions(List.of(
                                new ListOffsetsPartitionResponse().setOffset(8),
                                new ListOffsetsPartitionResponse()
                                        .setPartitionIndex(1)
                                        .setErrorCode((short) 6)))));

        assertThat(WrittenMessage.of(response, (short) 0, 0).bytes())
                .isEqualTo(bytes(
                        "00000001 0001 74 00000002 00000000 0000 00000001 0000000000000008 00000001 0006 00000000"));
    }
}
