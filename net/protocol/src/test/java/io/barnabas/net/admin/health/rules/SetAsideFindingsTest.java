package io.barnabas.net.admin.health.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.compact.CompactionBacklog;
import io.barnabas.net.admin.report.SetAsideSummary;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.junit.jupiter.api.Test;

class SetAsideFindingsTest {

    private static List<Finding> findings(String pausedCopies) {
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        new SetAsideSummary(2, 1 << 20, "orders:0, users:1", pausedCopies).addTo(response, 4);
        SetAsideSummary received = SetAsideSummary.in(response);
        return SetAsideFindings.of(Map.of(
                2,
                new NodeReport(
                        List.of(),
                        Map.of(),
                        Map.of(),
                        received,
                        CompactionBacklog.NONE,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Map.of())));
    }

    @Test
    void aPausedCopyIsReportedBeforeTheFilesThatHoldItUp() {
        assertThat(findings("")).hasSize(1);

        assertThat(findings("users:1")).hasSize(2).first().satisfies(finding -> {
            assertThat(finding.text()).startsWith("Node 2 has paused copying users:1,");
            assertThat(finding.advice()).contains("Free space", "only second copy");
        });
    }
}
