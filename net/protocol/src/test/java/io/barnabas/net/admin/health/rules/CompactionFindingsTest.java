package io.barnabas.net.admin.health.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.compact.CompactionBacklog;
import io.barnabas.net.admin.health.NodeReports;
import io.barnabas.net.admin.report.ReplicaCondition;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.junit.jupiter.api.Test;

class CompactionFindingsTest {

    private static final long HOUR_MS = 3_600_000;

    @Test
    void onlyRoundsOfAnHourAreReportedWithTheirTrend() {
        assertThat(text(CompactionBacklog.NONE)).isEmpty();
        assertThat(text(new CompactionBacklog(900, HOUR_MS - 1, 100, HOUR_MS - 1)))
                .isEmpty();
        assertThat(text(new CompactionBacklog(900, HOUR_MS, 100, 60_000)))
                .get()
                .asString()
                .contains("node 2", "time left unknown");
        assertThat(text(new CompactionBacklog(900, 5, 100, HOUR_MS)))
                .get()
                .asString()
                .contains("the gap is growing");
        assertThat(text(new CompactionBacklog(100, 5, 700, HOUR_MS)))
                .get()
                .asString()
                .contains("about 10 minutes left");
    }

    private static Optional<String> text(CompactionBacklog backlog) {
        DescribeLogDirsResponseData response = new DescribeLogDirsResponseData();
        NodeReports.addCompaction(response, backlog, ReplicaCondition.FIRST_VERSION);
        return CompactionFindings.behind(2, NodeReports.read(response).compaction())
                .map(Finding::text);
    }
}
