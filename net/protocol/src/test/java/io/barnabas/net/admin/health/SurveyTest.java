package io.barnabas.net.admin.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.limit.StateUsage;
import io.barnabas.net.admin.field.Tags;
import io.barnabas.net.admin.health.rules.Cause;
import io.barnabas.net.admin.health.rules.ClusterLayout;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.HealthRule;
import io.barnabas.net.admin.health.rules.PartitionHealth;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.health.rules.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Surveys of one node. It leads "led", and has lost the files of "lost". */
class SurveyTest {

    private static final ClusterLayout LAYOUT = new ClusterLayout(
            new TreeSet<>(Set.of(1)),
            Set.of(),
            Set.of(),
            Set.of(1),
            true,
            ClusterLayout.Balancing.HEALING,
            List.of(topic("led", Set.of(1)), topic("lost", Set.of())));

    private static ClusterLayout.Topic topic(String name, Set<Integer> voters) {
        return ClusterLayout.Topic.of(
                name,
                Map.of(),
                Map.of(),
                List.of(new ClusterLayout.Partition(0, List.of(1), 1, 1, voters, List.of(1), 0)));
    }

    private static DescribeLogDirsResponseData logDirs() {
        DescribeLogDirsResult directory = new DescribeLogDirsResult().setLogDir("/data");
        for (String topic : List.of("led", "lost")) {
            directory
                    .topics()
                    .add(new DescribeLogDirsTopic()
                            .setName(topic)
                            .setPartitions(List.of(new DescribeLogDirsPartition())));
        }
        Tags.LEADERSHIP.put(directory.topics().getFirst().partitions().getFirst(), 0, 1, 0, 1);
        return new DescribeLogDirsResponseData().setResults(List.of(directory));
    }

    private static Verdict verdict(DescribeLogDirsResponseData logDirs) throws InterruptedException {
        Survey.Transport node = (_, _, _) -> CompletableFuture.completedFuture(logDirs);
        return HealthRule.verdict(new Survey(() -> LAYOUT, node).observe());
    }

    @Test
    void aPartitionWithoutALeaderIsUnavailable() throws Exception {
        assertThat(verdict(logDirs()).unavailable())
                .extracting(PartitionHealth::topic, PartitionHealth::cause)
                .containsExactly(tuple("lost", Cause.REPLICAS_LOST));
    }

    @Test
    void aSlowDiskIsAFinding() throws Exception {
        DescribeLogDirsResponseData logDirs = logDirs();
        var directory = new LogDirectoryStatus(Path.of("/data"), Optional.empty(), -1, -1);
        NodeReports.addDisk(logDirs.results().getFirst(), directory, true, 4);

        assertThat(verdict(logDirs).findings())
                .extracting(Finding::kind, Finding::severity)
                .contains(tuple(Finding.Kind.DISK_SLOW, Severity.DEGRADED));
    }

    @Test
    void stateNearItsLimitIsAWarning() throws Exception {
        DescribeLogDirsResponseData response = logDirs();
        NodeReports.addUsages(
                response,
                List.of(
                        new StateUsage(StateLimit.TOPICS, 7 << 20, 10 << 20),
                        new StateUsage(StateLimit.GROUPS, 8 << 20, 10 << 20)),
                4);
        assertThat(verdict(response).findings())
                .filteredOn(finding -> finding.kind() == Finding.Kind.NEAR_LIMIT)
                .extracting(Finding::text)
                .containsExactly(
                        "On node 1, groups use 80% of their 10.0 MB of heap. New ones are rejected at this limit.");
    }

    @Test
    void anErrorIsNoReport() throws Exception {
        var failed = new DescribeLogDirsResponseData().setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code());

        assertThat(verdict(failed).nodes()).isEqualTo(new Verdict.Nodes(1, 0, 0, 1));
    }
}
