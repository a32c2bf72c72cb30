package io.barnabas.net.feature.delay;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.NodeReport;
import io.barnabas.net.admin.report.ScheduleCondition;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ScheduleFindingsTest {

    private static List<Finding> findings(ScheduleCondition condition) {
        return ScheduleFindings.of(Map.of(2, new NodeReport(List.of(), Map.of(), Map.of("later.orders", condition))));
    }

    @Test
    void aBacklogIsReportedSoonerThanSingleRecords() {
        assertThat(findings(new ScheduleCondition(5_000, 0, 9, 12_000, 1_000, false, "")))
                .extracting(Finding::text)
                .containsExactly(
                        "The delivery of scheduled records to topic orders is 12 s behind, with at least 1000 records overdue.");
    }

    @Test
    void aShortDelayIsNoFinding() {
        assertThat(findings(new ScheduleCondition(5, 0, 9, 29_999, 999, false, "the leader loads the schedule")))
                .isEmpty();
    }

    @Test
    void overdueAndRefusedRecordsAreReportedWithTheirTopicAndCause() {
        assertThat(findings(new ScheduleCondition(5, 2, 9, 45_000, 0, false, "a transaction is open")))
                .extracting(Finding::text)
                .containsExactly(
                        "The delivery of scheduled records to topic orders is 45 s behind: a transaction is open.",
                        "Topic orders has rejected 2 scheduled records.");
        assertThat(findings(ScheduleCondition.failed(9, "the index has failed")))
                .extracting(Finding::text)
                .containsExactly(
                        "The delivery of scheduled records to topic orders has stopped: the index has failed.");
    }
}
