package io.barnabas.chaos.run.load;

import io.barnabas.chaos.rules.history.Call;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** An admin client that reads the positions of groups. For one thread. */
final class GroupQuestions implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(400);

    private final Ledger ledger;
    private final List<TopicPartition> partitions;
    private final int client;
    private final Admin admin;

    GroupQuestions(Ledger ledger, String bootstrap, List<TopicPartition> partitions) {
        this.ledger = ledger;
        this.partitions = List.copyOf(partitions);
        this.client = ledger.newClient();
        this.admin = KafkaClients.ofScenario(bootstrap).admin(Map.of());
    }

    /** Reads a group's positions once, and returns false when that fails or times out. */
    boolean ask(String group) throws InterruptedException {
        Map<TopicPartition, Long> operations = new HashMap<>();
        partitions.forEach(
                partition -> operations.put(partition, ledger.invoked(client, new Call.Committed(group, partition))));
        try {
            Map<TopicPartition, OffsetAndMetadata> positions = admin.listConsumerGroupOffsets(group)
                    .partitionsToOffsetAndMetadata()
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            operations.forEach(
                    (partition, operation) -> ledger.answered(operation, Member.position(positions.get(partition))));
            return true;
        } catch (ExecutionException e) {
            operations.values().forEach(operation -> ledger.unanswered(operation, Causes.of(e)));
        } catch (TimeoutException e) {
            operations.values().forEach(operation -> ledger.unanswered(operation, e));
        }
        return false;
    }

    /**
     * Reads a group's positions, and retries until that succeeds.
     *
     * @throws IllegalStateException when that takes longer than {@code timeout}
     */
    void askUntilAnswered(String group, Duration timeout) throws InterruptedException {
        if (!Waits.INTERRUPTIBLE.until(timeout, BETWEEN_TRIES, () -> ask(group))) {
            throw new IllegalStateException("the offset of group " + group + " could not be read within " + timeout);
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
