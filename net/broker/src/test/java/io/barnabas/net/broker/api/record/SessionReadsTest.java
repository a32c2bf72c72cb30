package io.barnabas.net.broker.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.FakeReplica;
import io.barnabas.net.broker.connection.testing.Requests;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The number of reads that the fetches of a session make, and what happens while they wait. */
class SessionReadsTest {

    private static final String TOPIC = "flights";
    private static final int BATCH_BYTES = Requests.batch(1).sizeInBytes();

    private final Queue<Runnable> disk = new ArrayDeque<>();
    private FakeBroker broker;
    private SessionConsumer consumer;

    @BeforeEach
    void start(@TempDir Path directory) {
        broker = new FakeBroker(directory);
        consumer = new SessionConsumer(broker);
    }

    @AfterEach
    void nothingIsLeftAfterTheConnection() {
        consumer.reconnect();
        try {
            assertThat(sum(FakeReplica::waiting)).as("registrations").isZero();
            assertThat(sum(FakeReplica::openSlices)).as("open slices").isZero();
        } finally {
            broker.close();
        }
    }

    private void openSession(int partitions) {
        broker.createTopic(TOPIC, partitions);
        for (int partition = 0; partition < partitions; partition++) {
            consumer.want(TOPIC, Requests.wanted(partition, 0));
        }
        assertThat(consumer.fetch()).hasSize(partitions);
    }

    private int sum(ToIntFunction<FakeReplica> count) {
        return broker.partitions().fakes().stream().mapToInt(count).sum();
    }

    private void append(int partition) {
        broker.fake(TOPIC, partition).append(Requests.batch(1).buffer(), Acks.MAJORITY);
    }

    private static TopicPartition named(int partition) {
        return new TopicPartition(TOPIC, partition);
    }

    @Test
    void oneRecordInASessionOfAThousandPartitionsCostsTwoReads() {
        openSession(1_000);
        int before = sum(FakeReplica::reads);

        CompletableFuture<FetchResponseData> waiting = consumer.send(true);
        append(500);
        assertThat(consumer.receive(waiting)).containsOnlyKeys(named(500));
        consumer.want(TOPIC, Requests.wanted(500, 1));
        assertThat(consumer.fetch()).isEmpty();
        broker.createTopic("unrelated", 1);
        assertThat(consumer.fetch()).isEmpty();

        assertThat(sum(FakeReplica::reads) - before)
                .as("one read of the record, and one at the next offset")
                .isEqualTo(2);
    }

    @Test
    void aRoundOfCommitsGivesOneResponse() {
        openSession(30);
        int before = sum(FakeReplica::reads);
        CompletableFuture<FetchResponseData> waiting = consumer.send(true);

        for (int partition = 0; partition < 30; partition++) {
            append(partition);
            append(partition);
        }

        assertThat(sum(FakeReplica::reads)).as("reads within the round").isEqualTo(before);
        assertThat(consumer.receive(waiting)).hasSize(30);
        assertThat(sum(FakeReplica::reads) - before).isEqualTo(30);
    }

    @Test
    void waitingForMinBytesReadsEachChangeOnce() {
        openSession(10);
        int before = sum(FakeReplica::reads);
        consumer.minBytes = 10 * BATCH_BYTES;
        CompletableFuture<FetchResponseData> waiting = consumer.send(true);

        for (int partition = 0; partition < 10; partition++) {
            assertThat(waiting).isNotDone();
            append(partition);
            consumer.runTasks();
        }

        assertThat(consumer.receive(waiting)).hasSize(10);
        assertThat(sum(FakeReplica::reads) - before).isEqualTo(10);
    }

    @Test
    void aBatchAboveThePartitionsLimitStaysWhenItsPartitionIsReadAgain() {
        openSession(2);
        consumer.want(TOPIC, Requests.wanted(0, 0).setPartitionMaxBytes(1));
        append(0);
        append(1);
        consumer.minBytes = 10 * BATCH_BYTES;
        CompletableFuture<FetchResponseData> waiting = consumer.send(true);

        append(0);
        consumer.runTasks();
        consumer.hurry();

        assertThat(consumer.receive(waiting).get(named(0)).records().sizeInBytes())
                .isEqualTo(BATCH_BYTES);
    }

    @Test
    void aReadFromDiskIsWaitedForBeyondTheDeadline() {
        openSession(2);
        broker.fake(TOPIC, 0).readOn(disk::add);
        append(0);
        append(1);

        CompletableFuture<FetchResponseData> answer = consumer.send(false);
        consumer.runTasks();
        assertThat(answer).isNotDone();
        disk.remove().run();

        assertThat(consumer.receive(answer)).containsOnlyKeys(named(0), named(1));
    }

    @Test
    void aFetchThatIsCancelledDuringAReadReleasesItAndLosesNothing() {
        openSession(2);
        broker.fake(TOPIC, 1).readOn(disk::add);
        append(0);
        append(1);

        consumer.send(true).cancel(false);
        disk.remove().run();
        consumer.runTasks();

        assertThat(sum(FakeReplica::openSlices)).isZero();
        broker.fake(TOPIC, 1).readOn(Runnable::run);
        assertThat(consumer.fetch()).containsOnlyKeys(named(0), named(1));
    }

    @Test
    void aFinishedDownloadWakesTheFetch() {
        openSession(1);
        broker.fake(TOPIC, 0).loading(true);
        append(0);
        CompletableFuture<FetchResponseData> waiting = consumer.send(true);
        consumer.runTasks();
        assertThat(waiting).isNotDone();

        broker.fake(TOPIC, 0).loading(false);

        assertThat(consumer.receive(waiting).get(named(0)).records().sizeInBytes())
                .isEqualTo(BATCH_BYTES);
    }

    @Test
    void theNextRequestEndsTheWaitOfAnUnansweredOne() {
        openSession(2);
        CompletableFuture<FetchResponseData> first = consumer.send(true);
        CompletableFuture<FetchResponseData> second = consumer.send(true);

        assertThat(consumer.receive(first)).isEmpty();
        assertThat(second).isNotDone();
        append(1);
        assertThat(consumer.receive(second)).containsOnlyKeys(named(1));
    }

    @Test
    void aFullResponseServesTheOtherPartitionsNext() {
        openSession(3);
        consumer.maxBytes = BATCH_BYTES;
        for (int partition = 0; partition < 3; partition++) {
            append(partition);
            append(partition);
        }

        for (int round = 0; round < 6; round++) {
            Map<TopicPartition, PartitionData> response = consumer.fetch();
            response.values().removeIf(data -> data.records().sizeInBytes() == 0);
            assertThat(response).containsOnlyKeys(named(round % 3));
            consumer.want(TOPIC, Requests.wanted(round % 3, round / 3 + 1));
        }
    }

    @Test
    void aDeletedTopicIsNoticedWhileItsReplicaStillRuns() {
        openSession(1);
        broker.partitions().keepReplicas();
        UUID id = broker.quorum().image().topic(TOPIC).orElseThrow().id();

        broker.quorum().apply(new MetadataCommand.DeleteTopic(id));

        assertThat(consumer.fetch())
                .hasEntrySatisfying(
                        named(0),
                        data -> assertThat(data.errorCode()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code()));
    }

    @Test
    void aForgottenPartitionIsNotWatched() {
        openSession(2);
        consumer.forget(named(0));
        append(0);

        assertThat(consumer.fetch()).isEmpty();
        assertThat(broker.fake(TOPIC, 0).waiting()).isZero();
    }
}
