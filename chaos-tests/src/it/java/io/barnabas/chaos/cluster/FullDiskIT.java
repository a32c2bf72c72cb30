package io.barnabas.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.cli.conditions.HostRights;
import io.barnabas.cli.shared.ClusterClient;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Fills the disks of three node processes by producing. Each disk is a small file system that also has the node's metadata. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
class FullDiskIT {

    private static final int DISK_MB = 100;
    private static final int CLICK_BYTES = 200_000;
    private static final int CLICKS_IN_FLIGHT = 10;
    private static final int PAYMENTS = 100;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);
    private static final TopicPartition PAID = new TopicPartition("payments", 0);

    /** Kept, with the logs, when the test fails. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final AtomicLong leastFree = new AtomicLong(Long.MAX_VALUE);
    private ChaosCluster cluster;
    private ClusterClient clients;

    @Test
    @SuppressWarnings("ClosingStandardOutputStreams") // Only the cluster is closed.
    void producersWaitForRoomAndEverythingElseGoesOn() throws Exception {
        assumeTrue(HostRights.isRoot(), "this user may mount a file system");
        ChaosCluster.Options options = new ChaosCluster.Options(
                Path.of(System.getProperty("barnabas.home")),
                directory,
                3,
                0,
                false,
                DISK_MB,
                Map.of(),
                Optional.empty(),
                node -> Map.of(),
                Optional.empty());
        try (ChaosCluster started = ChaosCluster.start(options, System.out::println);
                Admin admin = started.admin()) {
            cluster = started;
            clients = new ClusterClient(cluster.bootstrap());
            await().atMost(TIMEOUT)
                    .until(() -> admin.describeCluster().nodes().get().size() == 3);
            admin.createTopics(List.of(
                            new NewTopic(CLICKS.topic(), 1, (short) 3), new NewTopic(PAID.topic(), 1, (short) 3)))
                    .all()
                    .get();
            fillAndRelieve(admin);
            assertThat(cluster.members()).allMatch(id -> cluster.node(id).isRunning());
            assertThat(leastFree.get()).as("free bytes at the worst moment").isGreaterThan(2 << 20);
        }
    }

    private void fillAndRelieve(Admin admin) throws Exception {
        try (Producer<byte[], byte[]> transactional =
                        clients.producer(Map.of("transactional.id", "payer", "transaction.timeout.ms", 600_000));
                Producer<byte[], byte[]> idempotent =
                        clients.producer(Map.of("batch.size", 100, "delivery.timeout.ms", 600_000));
                Consumer<byte[], byte[]> consumer = clients.consumer(
                        Map.of("group.id", "readers", "isolation.level", "read_committed", "fetch.max.wait.ms", 10))) {
            transactional.initTransactions();
            transactional.beginTransaction();
            transactional.send(record(PAID, 0, Integer.BYTES)).get();

            Set<Integer> clicks = ConcurrentHashMap.newKeySet();
            assertThat(floodUntilRefused(clicks)).hasMessageContaining("is full. Largest topics: clicks (");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThatThrownBy(() -> cluster.command(TIMEOUT, "status"))
                            .hasMessageContainingAll(
                                    "is full",
                                    "Largest topics: clicks (",
                                    "Writes to clicks:0, payments:0",
                                    "Writes resume automatically"));
            List<Future<RecordMetadata>> waiting = IntStream.range(1, PAYMENTS)
                    .mapToObj(number -> idempotent.send(record(PAID, number, Integer.BYTES)))
                    .toList();

            transactional.commitTransaction();
            assertThat(read(consumer, CLICKS, 0)).containsAll(clicks).hasSizeGreaterThan(100);
            assertThat(read(consumer, PAID, 1)).containsExactly(0);
            consumer.commitSync(Map.of(PAID, new OffsetAndMetadata(1)));
            assertThat(consumer.committed(Set.of(PAID)).get(PAID).offset()).isOne();
            assertThat(waiting).noneMatch(Future::isDone);
            noteFreeSpace();

            long begunNs = System.nanoTime();
            admin.deleteTopics(List.of(CLICKS.topic())).all().get();
            waiting.getFirst().get();
            System.out.printf(
                    Locale.ROOT,
                    "%d MB were written, %.1f MB were free at the worst moment, writes resumed %d ms after the deletion began%n",
                    (long) clicks.size() * CLICK_BYTES >> 20,
                    leastFree.get() / (double) (1 << 20),
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begunNs));
            for (Future<RecordMetadata> sent : waiting) {
                sent.get();
            }
            assertThat(read(consumer, PAID, PAYMENTS))
                    .isEqualTo(IntStream.range(0, PAYMENTS).boxed().toList());
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> cluster.command(TIMEOUT, "status"), text -> !text.contains("full"));
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.command(TIMEOUT, "events", "--kind", "disk"))
                            .containsSubsequence(" is full", " has enough room again"));
        }
    }

    /**
     * Writes as fast as the nodes accept it, until a write is refused although the nodes have measured their disks since the last
     * one was accepted. Returns that refusal.
     */
    private Exception floodUntilRefused(Set<Integer> acknowledged) {
        AtomicReference<Exception> refusal = new AtomicReference<>();
        AtomicLong acceptedNs = new AtomicLong(System.nanoTime());
        Semaphore inFlight = new Semaphore(CLICKS_IN_FLIGHT);
        try (Producer<byte[], byte[]> producer =
                clients.producer(Map.of("enable.idempotence", false, "retries", 0, "compression.type", "none"))) {
            long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
            for (int next = 0; refusal.get() == null; next++) {
                assertThat(deadlineNs - System.nanoTime())
                        .as("time until the disks are full")
                        .isPositive();
                int number = next;
                inFlight.acquireUninterruptibly();
                producer.send(record(CLICKS, number, CLICK_BYTES), (stored, error) -> {
                    if (error == null) {
                        acknowledged.add(number);
                        acceptedNs.set(System.nanoTime());
                    } else if (error instanceof KafkaStorageException && isLongAgo(acceptedNs.get())) {
                        refusal.set(error);
                    }
                    noteFreeSpace();
                    inFlight.release();
                });
            }
        }
        return refusal.get();
    }

    private static boolean isLongAgo(long timeNs) {
        return System.nanoTime() - timeNs > TimeUnit.MILLISECONDS.toNanos(500);
    }

    private void noteFreeSpace() {
        cluster.members()
                .forEach(id -> leastFree.accumulateAndGet(cluster.node(id).freeBytes(), Math::min));
    }

    private static ProducerRecord<byte[], byte[]> record(TopicPartition partition, int number, int size) {
        return new ProducerRecord<>(
                partition.topic(),
                partition.partition(),
                null,
                ByteBuffer.allocate(size).putInt(number).array());
    }

    /** Returns the numbers of all records, once there are at least so many. */
    private static List<Integer> read(Consumer<byte[], byte[]> consumer, TopicPartition partition, int least) {
        List<Integer> numbers = new ArrayList<>();
        consumer.assign(List.of(partition));
        consumer.seekToBeginning(List.of(partition));
        long end = consumer.endOffsets(List.of(partition)).get(partition);
        await().atMost(TIMEOUT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    consumer.poll(Duration.ofMillis(100))
                            .forEach(record ->
                                    numbers.add(ByteBuffer.wrap(record.value()).getInt()));
                    return consumer.position(partition) >= end && numbers.size() >= least;
                });
        return numbers;
    }
}
