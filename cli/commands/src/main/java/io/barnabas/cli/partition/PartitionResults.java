package io.barnabas.cli.partition;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Output;
import io.barnabas.cli.shared.PartitionRef;
import io.barnabas.net.common.text.Controls;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The outcome of a command for each of its partitions. A failure of one does not end the work on the others. */
final class PartitionResults {

    /** The partitions in one request. Each needs a write to a log, and all have to be done within the request's timeout. */
    private static final int BATCH = 200;

    private static final String OUTCOME = "outcome";
    private static final String ERROR = "error";

    private final boolean isSingle;
    private final List<String> columns;
    private final Map<TopicPartition, Map<String, Object>> rows = new TreeMap<>(PartitionRef.ORDER);

    /**
     * @param isSingle whether the user has named one partition, whose failure is then thrown at once
     * @param columns the fields of each partition beside its name, outcome and error; null until they are put
     */
    PartitionResults(boolean isSingle, String... columns) {

        this.isSingle = isSingle;
        this.columns = List.of(columns);
    }

    boolean isSingle() {
        return isSingle;
    }

    void put(TopicPartition partition, String column, @Nullable Object value) {
        rows.computeIfAbsent(partition, this::emptyRow).put(column, value);
    }

    private Map<String, Object> emptyRow(TopicPartition partition) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("partition", PartitionRef.name(partition));
        row.put(OUTCOME, "unchanged");
        columns.forEach(column -> row.put(column, null));
        row.put(ERROR, null);
        return row;
    }

    void set(Collection<TopicPartition> partitions, String outcome) {
        partitions.forEach(partition -> put(partition, OUTCOME, outcome));
    }

    /** @param reason a sentence that names the partition */
    void fail(TopicPartition partition, String reason) {
        if (isSingle) {
            throw new CommandFailedException(reason);
        }
        put(partition, OUTCOME, "failed");
        put(partition, ERROR, reason);
    }

    List<String> failures() {
        return rows.values().stream()
                .flatMap(row -> Optional.ofNullable((String) row.get(ERROR)).stream())
                .toList();
    }

    /**
     * Sends a request for the partitions in batches, and returns those for which it has succeeded, in order. After a batch that the cluster
     * did not answer, no more are sent: each would wait for its timeout.
     *
     * @param notDone the words after the name of a partition that fails, such as "was not moved"
     */
    List<TopicPartition> send(
            ClusterClient cluster,
            Collection<TopicPartition> partitions,
            Function<List<TopicPartition>, Map<TopicPartition, ? extends KafkaFuture<?>>> request,
            String notDone) {
        List<TopicPartition> done = new ArrayList<>();
        boolean isAnswering = true;
        for (List<TopicPartition> batch : partitions.stream()
                .sorted(PartitionRef.ORDER)
                .gather(Gatherers.windowFixed(BATCH))
                .toList()) {
            if (isAnswering) {
                isAnswering = await(cluster, batch, request.apply(batch), done, notDone);
            } else {
                batch.forEach(partition -> fail(
                        partition,
                        PartitionRef.name(partition) + " " + notDone
                                + ": the cluster did not answer earlier requests"));
            }
        }
        return done;
    }

    /** Returns whether the cluster has answered for any partition. */
    private boolean await(
            ClusterClient cluster,
            List<TopicPartition> batch,
            Map<TopicPartition, ? extends KafkaFuture<?>> answers,
            List<TopicPartition> done,
            String notDone) {
        int unanswered = 0;
        CommandFailedException timeout = null;
        for (TopicPartition partition : batch) {
            KafkaFuture<?> answer = Objects.requireNonNull(answers.get(partition));
            try {
                // Explaining a timeout connects to the nodes, so that is done once.
                if (timeout != null && hasTimedOut(answer)) {
                    throw timeout;
                }
                cluster.get(answer);
                done.add(partition);
            } catch (CommandFailedException e) {
                if (isSingle) {
                    throw e;
                }
                if (hasTimedOut(answer)) {
                    timeout = e;
                    unanswered++;
                }
                fail(partition, PartitionRef.name(partition) + " " + notDone + ": " + e.getMessage());
            }
        }
        return unanswered < batch.size();
    }

    private static boolean hasTimedOut(KafkaFuture<?> answer) {
        CompletableFuture<?> result = answer.toCompletionStage().toCompletableFuture();
        return result.isCompletedExceptionally() && Failures.cause(result.exceptionNow()) instanceof TimeoutException;
    }

    /** Prints the outcomes if the user has asked for JSON. */
    void print(CommandLine command, Output output) {
        command.getOut().flush();
        if (output.isJson()) {
            output.rows(command.getOut(), List.copyOf(rows.values()));
        }
    }

    /**
     * Prints each failure and fails the command, if there is any.
     *
     * @param summary returns the last line for the number of failures
     */
    void requireNoFailures(CommandLine command, IntFunction<String> summary) {
        List<String> failures = failures();
        if (!failures.isEmpty()) {
            failures.forEach(failure -> command.getErr().println("barnabas: " + Controls.shown(failure)));
            throw new CommandFailedException(summary.apply(failures.size()));
        }
    }
}
