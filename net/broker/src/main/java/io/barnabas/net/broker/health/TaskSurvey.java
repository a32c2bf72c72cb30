package io.barnabas.net.broker.health;

import io.barnabas.metadata.rules.image.NodeInfo;
import io.barnabas.net.admin.AdminApis;
import io.barnabas.net.admin.health.rules.Finding;
import io.barnabas.net.admin.health.rules.Observation;
import io.barnabas.net.admin.health.rules.Severity;
import io.barnabas.net.admin.message.Nothing;
import io.barnabas.net.broker.PeerAccess;
import io.barnabas.net.common.text.Controls;
import io.barnabas.tasks.InternalErrors;
import io.barnabas.tasks.TaskProblem;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Asks the live nodes which of their background tasks keep failing or hang, and for their internal errors. */
public record TaskSurvey(PeerAccess broker) implements FindingSource {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    @Override
    public CompletableFuture<List<Finding>> find(CompletableFuture<Observation> observed) {
        List<CompletableFuture<List<Finding>>> asked = broker.image().nodes().values().stream()
                .filter(node -> !node.fenced())
                .map(this::ask)
                .toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(_ ->
                        asked.stream().flatMap(found -> found.join().stream()).toList());
    }

    /** A silent node has a finding of its own. */
    private CompletableFuture<List<Finding>> ask(NodeInfo node) {
        return broker.peers()
                .ask(node, AdminApis.TASK_PROBLEMS, Nothing.INSTANCE, TIMEOUT)
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(all -> Stream.concat(
                                all.problems().stream().map(problem -> finding(node.id(), problem)),
                                Stream.ofNullable(all.internalErrors())
                                        .filter(errors -> errors.count() > 0)
                                        .map(errors -> finding(node.id(), errors)))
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

    private static Finding finding(int node, InternalErrors.Summary errors) {
        String count = errors.count() == 1 ? "an internal error" : errors.count() + " internal errors";
        return new Finding(
                Severity.WARNING,
                Finding.Kind.INTERNAL_ERROR,
                "Node " + node + " has had " + count + " since it started, most recently "
                        + Controls.line(errors.last()) + ".",
                "This is a bug. Search the node's log for \"Internal error\", and report the stack trace."
                        + " Restarting the node clears this warning",
                List.of(node),
                List.of());
    }
}
