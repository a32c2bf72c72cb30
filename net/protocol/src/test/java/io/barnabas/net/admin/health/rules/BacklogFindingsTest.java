package io.barnabas.net.admin.health.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.admin.health.NodeReports;
import io.barnabas.net.common.text.CatchUp.Trend;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.junit.jupiter.api.Test;

class BacklogFindingsTest {

    private static final long MB = 1 << 20;
    private static final Optional<Finding> UNDER_REPLICATED = Optional.of(new Finding(
            Severity.DEGRADED, Finding.Kind.UNDER_REPLICATED, "Not in sync.", "Wait", List.of(3), List.of("t:0")));

    private static NodeReport report(int follower, Trend trend) {
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        NodeReports.addBacklogs(response, Map.of(follower, trend), 4);
        return NodeReports.read(response);
    }

    @Test
    void theTimeLeftComesFromAllLeaders() {
        List<NodeReport> reports = List.of(
                report(3, new Trend(100 * MB, 30 * MB, 30_000)), report(3, new Trend(20 * MB, 10 * MB, 10_000)));

        assertThat(BacklogFindings.of(UNDER_REPLICATED, reports))
                .extracting(Finding::line)
                .containsExactly("Not in sync. Node 3 is 120.0 MB behind: about 60 seconds left. Wait");
    }

    @Test
    void aGrowingGapIsNamedAndChangesTheAdvice() {
        assertThat(BacklogFindings.of(UNDER_REPLICATED, List.of(report(3, new Trend(87 * MB, -MB, 30_000)))))
                .singleElement()
                .extracting(Finding::line)
                .asString()
                .contains("87.0 MB behind: the gap is growing. The replicas on node 3 cannot store");
    }

    @Test
    void aMoveThatGainsIsANoteWithTheTimeLeft() {
        assertThat(BacklogFindings.of(Optional.empty(), List.of(report(4, new Trend(60 * MB, 30 * MB, 30_000)))))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.severity()).isEqualTo(Severity.OK);
                    assertThat(finding.line()).endsWith("Node 4 is 60.0 MB behind: about 60 seconds left.");
                });
    }

    @Test
    void onlyAMoveThatFallsBehindIsAWarning() {
        List<NodeReport> reports = List.of(
                report(4, new Trend(87 * MB, MB, 30_000)),
                report(5, new Trend(87 * MB, -MB, 30_000)),
                report(6, new Trend(100, -50, 30_000)));

        assertThat(BacklogFindings.of(Optional.empty(), reports))
                .singleElement()
                .satisfies(finding -> {
                    assertThat(finding.kind()).isEqualTo(Finding.Kind.MOVE_BEHIND);
                    assertThat(finding.nodes()).containsExactly(5);
                });
    }
}
