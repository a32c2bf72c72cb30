package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class OffsetResetsTest {

    private final OffsetResets resets = new OffsetResets();

    @Test
    void aMembersCommitIsNoReset() {
        resets.mayBeReset(new DescribeGroupsRequestData());

        assertThat(isReset("a", 3, Errors.NONE)).isFalse();
    }

    @Test
    void consumersWithoutMembershipAreLoggedOnceForEachGroup() {
        assertThat(logged("a", "b", "c", "a", "b", "c", "a")).containsExactly("a", "b", "c");
    }

    @Test
    void eachCommitOfAClientThatDescribesGroupsIsAReset() {
        assertThat(logged("a", "a")).containsExactly("a");

        resets.mayBeReset(new DescribeGroupsRequestData());

        assertThat(logged("a", "a")).containsExactly("a", "a");
        assertThat(isReset("a", -1, Errors.UNKNOWN_MEMBER_ID)).isTrue();
    }

    @Test
    void aResetIsLoggedAlthoughItsFirstAttemptsWereRejected() {
        assertThat(isReset("a", -1, Errors.COORDINATOR_LOAD_IN_PROGRESS)).isFalse();
        assertThat(isReset("a", -1, Errors.UNKNOWN_MEMBER_ID)).isFalse();

        assertThat(logged("a")).containsExactly("a");
    }

    private List<String> logged(String... groups) {
        return Stream.of(groups)
                .filter(group -> isReset(group, -1, Errors.NONE))
                .toList();
    }

    private boolean isReset(String group, int generation, Errors outcome) {
        var request = new OffsetCommitRequestData().setGroupId(group).setGenerationIdOrMemberEpoch(generation);
        var partition = new OffsetCommitResponsePartition().setErrorCode(outcome.code());
        var response = new OffsetCommitResponseData()
                .setTopics(List.of(new OffsetCommitResponseTopic().setPartitions(List.of(partition))));
        return resets.mayBeReset(request) && resets.isReset(request, response);
    }
}
