package io.barnabas.net.broker.health;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.broker.Broker;
import io.barnabas.net.broker.health.rules.Finding;
import io.barnabas.net.broker.health.rules.Observation;
import io.barnabas.net.broker.health.rules.Severity;
import io.barnabas.net.common.text.Controls;
import io.barnabas.tasks.TaskProblem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks the live nodes which of their background tasks keep failing or hang. */
public record TaskSurvey(Broker broker) implements FindingSource {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Override
    public CompletableFuture<List<Finding>> find(CompletableFuture<Observation> observed) {
        List<CompletableFuture<List<Finding>>> asked = broker.quorum().image().nodes().values().stream()
                .filter(node -> !node.fenced())
                .map(this::ask)
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(_ ->
                        asked.stream().flatMap(found -> found.join().stream()).toList());
    }

    /** A silent node has a finding of its own, and an earlier release does not watch its tasks. */
    private CompletableFuture<List<Finding>> ask(NodeInfo node) {
        return broker.peers()
                .ask(node, AdminApis.TASK_PROBLEMS, Nothing.INSTANCE, TIMEOUT)
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(all -> all.problems().stream()
                        .map(problem -> finding(node.id(), problem))
                        .toList())
                .exceptionally(_ -> List.of());
    }

    private static Finding finding(int node, TaskProblem problem) {
        String error = problem.error();
        String task = "The background task '" + problem.task() + "' on node " + node;
        String duration = TimeUnit.MILLISECONDS.toSeconds(problem.durationMs()) + " s";
        return new Finding(
                Severity.WARNING,
                Finding.Kind.TASK_FAILING,
                error == null
                        ? task + " has been stuck for " + duration + "."
                        : task + " has been failing for " + duration + ": " + Controls.line(error) + ".",
                error == null
                        ? "Check the node's disks and network, and restart it if the task does not continue"
                        : "It is retried. The node's log has the details",
                List.of(node),
                List.of());
    }
}
