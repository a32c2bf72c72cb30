package io.barnabas.net.admin.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.message.share.UnfinishedRecords;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.ReadStateResult;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.StateBatch;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

class ShareStatesTest {

    @Test
    void theHolderOfARecordSurvivesTheProtocol() {
        UnfinishedRecords held = new UnfinishedRecords(5, 7, 2, Optional.of("anna"));
        UnfinishedRecords waiting = new UnfinishedRecords(9, 9, 1, Optional.empty());
        PartitionResult sent = new PartitionResult()
                .setStateBatches(List.of(
                        ShareStates.of(held),
                        ShareStates.of(waiting),
                        new StateBatch().setDeliveryState(ShareStates.ACKNOWLEDGED)));
        ReadShareGroupStateResponseData response = new ReadShareGroupStateResponseData()
                .setResults(List.of(new ReadStateResult().setPartitions(List.of(sent))));

        ReadShareGroupStateResponseData read = new ReadShareGroupStateResponseData(
                new ByteBufferAccessor(
                        MessageUtil.toByteBufferAccessor(response, (short) 0).buffer()),
                (short) 0);

        assertThat(read.results().getFirst().partitions().getFirst().stateBatches().stream()
                        .filter(ShareStates::isUnderWay)
                        .map(ShareStates::read))
                .containsExactly(held, waiting);
    }
}
