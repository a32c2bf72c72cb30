package io.barnabas.net.admin.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.metadata.rules.limit.StateLimit;
import io.barnabas.metadata.rules.limit.StateUsage;
import io.barnabas.net.admin.health.rules.Cause;
import io.barnabas.net.admin.health.rules.ClusterLayout;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.HealthRule;
import io.barnabas.net.admin.health.rules.PartitionHealth;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.health.rules.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsPartition;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsResult;
import org.apache.kafka.common.message.DescribeLogDirsResponseData.DescribeLogDirsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Surveys of one node of an earlier release, which marks no leaders. It leads "led", and has lost the files of "lost". */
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
        return new DescribeLogDirsResponseData().setResults(List.of(directory));
    }

    private static ListOffsetsTopicResponse offsets(String topic, Errors error) {
        return new ListOffsetsTopicResponse()
                .setName(topic)
                .setPartitions(List.of(new ListOffsetsPartitionResponse().setErrorCode(error.code())));
    }

    private static Verdict verdict(DescribeLogDirsResponseData logDirs, boolean answersOffsets)
            throws InterruptedException {
        ApiMessage offsets = new ListOffsetsResponseData()
                .setTopics(List.of(offsets("led", Errors.NONE), offsets("lost", Errors.NOT_LEADER_OR_FOLLOWER)));
        Survey.Transport node = (_, _, request) -> {
            if (request instanceof DescribeLogDirsRequestData) {
                return CompletableFuture.completedFuture(logDirs);
            }
            return answersOffsets
                    ? CompletableFuture.completedFuture(offsets)
                    : CompletableFuture.failedFuture(new IOException("no answer"));
        };
        return HealthRule.verdict(new Survey(() -> LAYOUT, node).observe());
    }

    @Test
    void itsLeadersAreThoseThatAnswerListOffsets() throws Exception {
        assertThat(verdict(logDirs(), true).unavailable())
                .extracting(PartitionHealth::topic, PartitionHealth::cause)
                .containsExactly(tuple("lost", Cause.REPLICAS_LOST));
    }

    @Test
    void aUserWhoMayNotSeeItsDirectoriesStillLearnsWhatIsOffline() throws Exception {
        DescribeLogDirsResponseData refused =
                new DescribeLogDirsResponseData().setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code());

        assertThat(verdict(refused, true).unavailable())
                .extracting(PartitionHealth::topic)
                .containsExactly("lost");
    }

    @Test
    void halfAnAnswerIsNoAnswer() throws Exception {
        assertThat(verdict(logDirs(), false).partitions()).isEqualTo(new Verdict.Partitions(2, 0, 0, 0, 2));
    }

    @Test
    void aSlowDiskIsAFinding() throws Exception {
        DescribeLogDirsResponseData logDirs = logDirs();
        var directory = new LogDirectoryStatus(Path.of("/data"), Optional.empty(), -1, -1);
        NodeReports.addDisk(logDirs.results().getFirst(), directory, true, 4);

        assertThat(verdict(logDirs, true).findings())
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
        assertThat(verdict(response, true).findings())
                .filteredOn(finding -> finding.kind() == Finding.Kind.NEAR_LIMIT)
                .extracting(Finding::text)
                .containsExactly(
                        "On node 1, groups use 80% of their 10.0 MB of heap. New ones are rejected at this limit.");
    }

    @Test
    void anErrorIsNoReport() throws Exception {
        var failed = new DescribeLogDirsResponseData().setErrorCode(Errors.UNKNOWN_SERVER_ERROR.code());

        assertThat(verdict(failed, true).nodes()).isEqualTo(new Verdict.Nodes(1, 0, 0, 1));
    }
}
