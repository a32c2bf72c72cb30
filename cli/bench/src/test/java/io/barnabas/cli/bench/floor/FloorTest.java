package io.barnabas.cli.bench.floor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The floor in this process, with stock clients. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class FloorTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int PARTITIONS = 5;
    private static final int RECORDS = 200;

    @TempDir
    private Path directory;

    private static int port(ServerSocketChannel server) throws IOException {
        return ((InetSocketAddress) server.getLocalAddress()).getPort();
    }

    private List<Long> fileSizes() {
        return Stream.of(directory.toFile().listFiles()).map(File::length).toList();
    }

    @Test
    void aBareSendfileSendsTheWholeFileAndDeletesIt() throws IOException {
        try (BareSendfile floor = new BareSendfile(directory.resolve("file"))) {
            floor.fill(2_500_000, 100_000);

            BareSendfile.Scan scan = floor.scan();

            assertThat(scan.bytes()).isEqualTo(2_500_000);
            assertThat(scan.cpu()).isPositive();
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void recordsReachThreeFilesAndAConsumerAndAreDeletedWithTheirTopic() throws Exception {
        try (ServerSocketChannel second = FloorFollower.listen(0, directory);
                ServerSocketChannel third = FloorFollower.listen(0, directory);
                FloorBroker leader = FloorBroker.leader(0, directory, List.of(port(second), port(third)))) {
            ClusterClient client = new ClusterClient(leader.address());
            try (BenchTopic topic = new BenchTopic(client, PARTITIONS, (short) 3);
                    Producer<byte[], byte[]> producer = client.producer(Map.of("linger.ms", 0));
                    Consumer<byte[], byte[]> consumer = client.consumer()) {
                List<TopicPartition> all = IntStream.range(0, PARTITIONS)
                        .mapToObj(partition -> new TopicPartition(topic.name(), partition))
                        .toList();
                consumer.assign(all);
                consumer.seekToEnd(all);
                all.forEach(consumer::position);

                List<String> expected = new ArrayList<>();
                List<String> received = new ArrayList<>();
                // The second half is read by incremental fetches. One record is larger than a connection's first
                // buffer.
                for (int half = 0; half < 2; half++) {
                    List<Future<RecordMetadata>> sent = new ArrayList<>();
                    for (int i = expected.size(); i < (half + 1) * RECORDS / 2; i++) {
                        byte[] value = new byte[i == 150 ? 300_000 : i];
                        sent.add(producer.send(new ProducerRecord<>(topic.name(), i % PARTITIONS, null, value)));
                        expected.add(i % PARTITIONS + "@" + i / PARTITIONS + ":" + value.length);
                    }
                    assertThat(sent.getLast().get().offset()).isEqualTo(expected.size() / PARTITIONS - 1);
                    while (received.size() < expected.size()) {
                        consumer.poll(Duration.ofMillis(100))
                                .forEach(record -> received.add(
                                        record.partition() + "@" + record.offset() + ":" + record.value().length));
                    }
                }

                assertThat(received).containsExactlyInAnyOrderElementsOf(expected);
                await().atMost(TIMEOUT).untilAsserted(() -> {
                    List<Long> sizes = fileSizes();
                    assertThat(sizes).hasSize(3).containsOnly(sizes.getFirst());
                    assertThat(sizes.getFirst()).isGreaterThan(300_000);
                });
            }
            await().atMost(TIMEOUT).until(() -> fileSizes().isEmpty());
        }
    }

    @Test
    void batchesAreCommittedOnlyWhenASecondNodeHasSyncedThem() throws Exception {
        BlockingQueue<SocketChannel> connections = new LinkedBlockingQueue<>();
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        Sockets.Handler silent = leader -> {
            Sockets.readLong(leader);
            Sockets.writeLong(leader, 0);
            connections.add(leader);
            done.join();
        };
        List<String> committed = new CopyOnWriteArrayList<>();
        try (ServerSocketChannel followers = Sockets.listen(0, silent);
                ReplicatedFile file = new ReplicatedFile(directory, List.of(port(followers), port(followers)), 0)) {
            file.append(List.of(ByteBuffer.allocate(10)), () -> committed.add("first"));
            file.append(List.of(ByteBuffer.allocate(5), ByteBuffer.allocate(5)), () -> committed.add("second"));
            assertThat(committed).isEmpty();

            Sockets.writeLong(connections.take(), 19);
            await().atMost(TIMEOUT).until(() -> !committed.isEmpty());
            assertThat(committed).containsExactly("first");

            Sockets.writeLong(connections.take(), 20);
            await().atMost(TIMEOUT).until(() -> committed.equals(List.of("first", "second")));
        } finally {
            done.complete(true);
        }
    }

    @Test
    void aRecycledFileIsOverwrittenFromItsStart() throws Exception {
        try (SyncedFile file = new SyncedFile(directory, 8)) {
            assertThat(fileSizes()).containsExactly(8L);
            for (String text : List.of("aaa", "bbb", "ccc")) {
                file.write(List.of(ByteBuffer.wrap(text.getBytes(UTF_8))), text.length());
            }

            assertThat(Files.readString(directory.toFile().listFiles()[0].toPath()))
                    .isEqualTo("cccbbb\0\0");
        }
    }

    @Test
    void aTopicIsRefusedIfAFollowerCannotCreateItsFile() throws Exception {
        try (ServerSocketChannel broken = FloorFollower.listen(0, directory.resolve("missing"));
                FloorBroker leader = FloorBroker.leader(0, directory, List.of(port(broken)))) {
            ClusterClient client = new ClusterClient(leader.address());

            assertThatThrownBy(() -> new BenchTopic(client, 1, (short) 3))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContaining("cannot create the topic's file");
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void theCrcCoversTheRecordsAndNotTheOffset() {
        ByteBuffer bytes = MemoryRecords.withRecords(
                        Compression.NONE, new SimpleRecord(new byte[3]), new SimpleRecord(new byte[3]))
                .buffer();
        Batch batch = new Batch(0, bytes);
        batch.setBaseOffset(40);

        assertThat(batch.hasValidCrc()).isTrue();
        assertThat(batch.endOffset()).isEqualTo(42);
        bytes.put(bytes.limit() - 2, (byte) 1);
        assertThat(batch.hasValidCrc()).isFalse();
    }
}
