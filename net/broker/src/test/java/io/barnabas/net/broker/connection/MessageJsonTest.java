package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.junit.jupiter.api.Test;

class MessageJsonTest {

    private static OffsetCommitRequestData read(String partition) throws JsonProcessingException {
        ObjectNode json = (ObjectNode) new ObjectMapper().readTree("""
                        {"groupId": "g", "topics": [{"name": "t", "partitions": [%s]}]}
                        """.formatted(partition));
        Class<OffsetCommitRequestData> type = OffsetCommitRequestData.class;
        return (OffsetCommitRequestData) MessageJson.read(type, MessageJson.complete(type, json, (short) 9), (short) 9);
    }

    @Test
    void fieldsWithADefaultMayBeOmitted() throws Exception {
        var partition = read("{\"partitionIndex\": 2, \"committedOffset\": 7}")
                .topics()
                .getFirst()
                .partitions()
                .getFirst();
        assertThat(partition.committedOffset()).isEqualTo(7);
        assertThat(partition.committedLeaderEpoch()).isEqualTo(-1);
    }

    @Test
    void aFloatingPointNumberMayBeWrittenAsAWholeOne() throws Exception {
        ObjectNode json = (ObjectNode)
                new ObjectMapper().readTree("{\"entries\": [{\"ops\": [{\"key\": \"k\", \"value\": 5}]}]}");
        Class<AlterClientQuotasRequestData> type = AlterClientQuotasRequestData.class;
        var request = type.cast(MessageJson.read(type, MessageJson.complete(type, json, (short) 1), (short) 1));
        assertThat(request.entries().getFirst().ops().getFirst().value()).isEqualTo(5.0);
    }

    @Test
    void anOffsetIsNotGuessed() {
        assertThatThrownBy(() -> read("{\"partitionIndex\": 2}")).hasMessageContaining("committedOffset");
    }
}
