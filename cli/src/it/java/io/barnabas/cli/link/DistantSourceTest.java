package io.barnabas.cli.link;

import static org.awaitility.Awaitility.await;

import io.barnabas.cli.ClusterFixture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A link and {@code barnabas follow} begin far behind a source whose responses are delayed, and which stays busy. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("cluster")
class DistantSourceTest {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private static final int DELAY_MS = 40;
    private static final int RECORD_BYTES = 500_000;
    private static final int BACKLOG = 40;

    @RegisterExtension
    static final ClusterFixture SOURCE = ClusterFixture.ofOneNode();

    @RegisterExtension
    static final ClusterFixture STANDBY = ClusterFixture.ofOneNode();

    @Test
    void recordsAndOffsetsCatchUpWhileTheLoadContinues() throws Exception {
        TopicPartition linked = new TopicPartition("linked", 0);
        TopicPartition followed = new TopicPartition("followed", 0);
        SOURCE.create(linked.topic(), 1);
        SOURCE.create(followed.topic(), 1);
        try (ServerSocket relay = new ServerSocket(0, 50, LOOPBACK)) {
            String address = "127.0.0.1:" + relay.getLocalPort();
            int port = SOURCE.nodes().config(1).listeners().getFirst().address().port();
            Thread.startVirtualThread(() -> accept(relay, port));
            SOURCE.nodes().stopAll();
            SOURCE.nodes().change(1, Map.of("advertised.listeners", "PLAINTEXT://" + address));
            SOURCE.nodes().startAll();
            try (var producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", address), new ByteArraySerializer(), new ByteArraySerializer())) {
                for (int i = 0; i < 2 * BACKLOG; i++) {
                    var _ = producer.send(record(i % 2 == 0 ? linked : followed));
                }
                producer.flush();
                STANDBY.succeed("link create far --topic linked --from " + address);
                Thread follow = Thread.startVirtualThread(() -> STANDBY.run("follow " + address + " --topic followed"));
                try {
                    await().atMost(Duration.ofMinutes(2)).ignoreExceptions().until(() -> {
                        long linkedEnd = producer.send(record(linked)).get().offset();
                        long followedEnd = producer.send(record(followed)).get().offset();
                        SOURCE.admin()
                                .alterConsumerGroupOffsets("billing", Map.of(linked, new OffsetAndMetadata(linkedEnd)))
                                .all()
                                .get();
                        return end(linked) >= linkedEnd
                                && end(followed) >= followedEnd
                                && committed(linked) >= Math.max(BACKLOG + 1, linkedEnd - BACKLOG / 2);
                    });
                } finally {
                    follow.interrupt();
                    follow.join();
                    STANDBY.run("link delete far");
                }
            }
        }
    }

    private static ProducerRecord<byte[], byte[]> record(TopicPartition partition) {
        return new ProducerRecord<>(partition.topic(), new byte[RECORD_BYTES]);
    }

    private static long end(TopicPartition partition) throws Exception {
        return STANDBY.admin()
                .listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static long committed(TopicPartition partition) throws Exception {
        return STANDBY.admin()
                .listConsumerGroupOffsets("billing")
                .partitionsToOffsetAndMetadata()
                .get()
                .get(partition)
                .offset();
    }

    private static void accept(ServerSocket relay, int port) {
        while (!relay.isClosed()) {
            try {
                Socket client = relay.accept();
                Thread.startVirtualThread(() -> forward(client, port));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private static void forward(Socket client, int port) {
        try (client;
                Socket node = new Socket(LOOPBACK, port)) {
            Thread.startVirtualThread(() -> copy(client, node, 0));
            copy(node, client, DELAY_MS);
        } catch (IOException down) {
            // The client connects again.
        }
    }

    private static void copy(Socket from, Socket to, int delayMs) {
        try (to;
                ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor()) {
            byte[] buffer = new byte[1 << 16];
            for (int read; (read = from.getInputStream().read(buffer)) > 0; ) {
                byte[] piece = Arrays.copyOf(buffer, read);
                var _ = later.schedule(
                        () -> {
                            to.getOutputStream().write(piece);
                            return piece;
                        },
                        delayMs,
                        TimeUnit.MILLISECONDS);
            }
        } catch (IOException closed) {
            // The other direction ends with the sockets.
        }
    }
}
