package io.barnabas.cli.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.internals.KafkaFutureImpl;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class PartitionResultsTest {

    private static final List<TopicPartition> PARTITIONS = IntStream.range(0, 10_000)
            .mapToObj(number -> new TopicPartition("wide", number))
            .toList();

    private final List<Integer> batches = new ArrayList<>();
    private ClusterClient cluster;

    @BeforeEach
    void aClusterThatDoesNotListen() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            cluster = new ClusterClient("127.0.0.1:" + free.getLocalPort());
        }
    }

    private List<TopicPartition> send(PartitionResults results, IntPredicate fails, RuntimeException failure) {
        return results.send(
                cluster,
                PARTITIONS,
                batch -> {
                    batches.add(batch.size());
                    Map<TopicPartition, KafkaFuture<Void>> answers = new HashMap<>();
                    for (TopicPartition partition : batch) {
                        KafkaFutureImpl<Void> answer = new KafkaFutureImpl<>();
                        if (fails.test(partition.partition())) {
                            answer.completeExceptionally(failure);
                        } else {
                            answer.complete(null);
                        }
                        answers.put(partition, answer);
                    }
                    return answers;
                },
                "was not moved");
    }

    @Test
    void eachFailureIsReportedAndTheOthersGoOn() {
        PartitionResults results = new PartitionResults(false);
        StringWriter err = new StringWriter();
        CommandLine command = new CommandLine(CommandSpec.create()).setErr(new PrintWriter(err, true));

        assertThat(send(results, number -> number % 5_000 == 7, new InvalidReplicaAssignmentException("no")))
                .hasSize(9_998);

        assertThat(batches).hasSize(50).containsOnly(200);
        assertThatThrownBy(() -> results.requireNoFailures(command, count -> count + " failed"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage("2 failed");
        assertThat(err.toString().lines())
                .containsExactly("barnabas: wide:7 was not moved: no", "barnabas: wide:5007 was not moved: no");
    }

    @Test
    void noBatchFollowsOneThatWasNotAnswered() {
        PartitionResults results = new PartitionResults(false);

        assertThat(send(results, number -> number >= 300, new TimeoutException()))
                .hasSize(300);

        assertThat(batches).hasSize(3);
        assertThat(results.failures()).hasSize(9_700).last().asString().contains("did not answer earlier requests");
    }

    @Test
    void theFailureOfANamedPartitionIsThatOfTheCommand() {
        assertThatThrownBy(
                        () -> send(new PartitionResults(true), _ -> true, new InvalidReplicaAssignmentException("no")))
                .hasMessage("no");
    }
}
