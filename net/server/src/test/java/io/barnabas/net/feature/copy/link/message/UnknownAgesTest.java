package io.barnabas.net.feature.copy.link.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.feature.copy.link.failover.rules.FailoverReport;
import io.barnabas.net.feature.copy.link.status.rules.LinkStatus;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.junit.jupiter.api.Test;

/** Messages refuse null in their maps, except for the age of a subject that has not been synchronized yet. */
class UnknownAgesTest {

    private static final Map<String, Long> AGES = Collections.singletonMap("groups", null);

    @Test
    void reachTheCommandInAStatus() {
        assertArrives(new LinkStatus(
                "paris",
                LinkStatus.State.ACTIVE,
                1,
                "paris-1:9092",
                LinkStatus.Condition.BEHIND,
                null,
                null,
                null,
                AGES,
                List.of(),
                List.of()));
    }

    @Test
    void reachTheCommandInTheReportOfAFailover() {
        assertArrives(new FailoverReport(
                "paris",
                "paris-1:9092",
                FailoverReport.Outcome.FAILED_OVER,
                false,
                null,
                null,
                AGES,
                List.of(),
                List.of(),
                List.of()));
    }

    private static void assertArrives(Record result) {
        var response = LinkMessages.response(new ListPartitionReassignmentsResponseData(), LinkAnswer.of(result));

        Object arrived = LinkMessages.answerIn(response).orElseThrow().get(result.getClass());

        assertThat(arrived).isEqualTo(result);
    }
}
