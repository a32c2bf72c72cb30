package io.barnabas.net.broker.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.NoPeers;
import io.barnabas.tasks.TaskProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskSurveyTest {

    @Test
    void namesTheProblemsOfTheNodesThatReportThemAndIgnoresTheOthers(@TempDir Path directory) {
        TaskProblem.All problems = new TaskProblem.All(
                List.of(
                        new TaskProblem("balancing", 45_000, "java.lang.Error: a\nb"),
                        new TaskProblem("syncing the logs", 130_000, null)),
                null);
        try (FakeBroker broker = new FakeBroker(directory)) {
            broker.peers(new NoPeers() {
                @Override
                public CompletableFuture<ApiMessage> ask(
                        NodeInfo node, short version, ApiMessage request, Duration timeout) {
                    ApiMessage ofEarlierRelease = AdminApis.TASK_PROBLEMS.emptyResponse();
                    return switch (node.id()) {
                        case 1 -> CompletableFuture.completedFuture(ofEarlierRelease);
                        case 2 ->
                            CompletableFuture.completedFuture(
                                    AdminApis.TASK_PROBLEMS.withAnswer(ofEarlierRelease, problems));
                        default -> CompletableFuture.failedFuture(new IOException("silent"));
                    };
                }
            });

            assertThat(new TaskSurvey(broker).find(new CompletableFuture<>()).join())
                    .allMatch(finding -> finding.kind() == Finding.Kind.TASK_FAILING
                            && finding.nodes().equals(List.of(2)))
                    .extracting(Finding::text)
                    .containsExactly(
                            "The background task 'balancing' on node 2 has been failing for 45 s: java.lang.Error: a\\nb.",
                            "The background task 'syncing the logs' on node 2 has been stuck for 130 s.");
        }
    }
}
