package io.barnabas.net.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The Java share consumer reports a connection that ends during {@code commitSync} as {@link UnknownServerException}: it looks up an
 * error code for its own {@code DisconnectException}, which has none. The manual says so; this test fails when a client no longer does.
 */
@Tag("cluster")
class LostAcknowledgementTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final AtomicBoolean hasCut = new AtomicBoolean();

    @Test
    @Timeout(600)
    void anAcknowledgementThatNoNodeHasSeenFailsAsUnknownAndItsRecordComesAgain(@TempDir Path directory)
            throws Exception {
        try (ServerSocket relay = new ServerSocket(0, 50, LOOPBACK);
                TestCluster nodes = new TestCluster(
                        directory,
                        1,
                        Map.of(
                                "advertised.listeners", "PLAINTEXT://127.0.0.1:" + relay.getLocalPort(),
                                "create.topics", "jobs:1:1",
                                "group.share.heartbeat.interval.ms", "500"))) {
            nodes.startAll();
            int port = nodes.config(1).listeners().getFirst().address().port();
            inBackground(() -> accept(relay, port));
            beginAtTheFirstRecord(nodes);
            TestRecords.produce(nodes, new TopicPartition("jobs", 0), 0, 1);

            try (KafkaShareConsumer<String, String> consumer = new KafkaShareConsumer<>(
                    Map.of(
                            "bootstrap.servers", nodes.bootstrap(),
                            "group.id", "workers",
                            "share.acknowledgement.mode", "explicit"),
                    new StringDeserializer(),
                    new StringDeserializer())) {
                consumer.subscribe(List.of("jobs"));
                consumer.acknowledge(next(consumer));
                assertThat(commit(consumer)).containsInstanceOf(UnknownServerException.class);
                assertThat(hasCut).isTrue();

                ConsumerRecord<String, String> again = next(consumer);
                assertThat(again.deliveryCount()).contains((short) 2);
                consumer.acknowledge(again);
                assertThat(commit(consumer)).isEmpty();
            }
        }
    }

    private static void beginAtTheFirstRecord(TestCluster nodes) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            AlterConfigOp earliest =
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "workers"), List.of(earliest)))
                    .all()
                    .get();
        }
    }

    private static ConsumerRecord<String, String> next(KafkaShareConsumer<String, String> consumer) {
        return await().atMost(TIMEOUT)
                .pollInSameThread()
                .until(() -> consumer.poll(Duration.ofMillis(200)), records -> !records.isEmpty())
                .iterator()
                .next();
    }

    private static Optional<KafkaException> commit(KafkaShareConsumer<String, String> consumer) {
        return consumer.commitSync(TIMEOUT).values().iterator().next();
    }

    private void accept(ServerSocket relay, int port) throws IOException {
        while (!relay.isClosed()) {
            Socket client = relay.accept();
            inBackground(() -> forward(client, port));
        }
    }

    /** Forwards requests, but ends the connection in place of the first ShareAcknowledge. */
    private void forward(Socket client, int port) throws IOException {
        try (client;
                Socket node = new Socket(LOOPBACK, port)) {
            inBackground(() -> node.getInputStream().transferTo(client.getOutputStream()));
            DataInputStream in = new DataInputStream(client.getInputStream());
            DataOutputStream out = new DataOutputStream(node.getOutputStream());
            while (true) {
                byte[] request = new byte[in.readInt()];
                in.readFully(request);
                if (ByteBuffer.wrap(request).getShort() == ApiKeys.SHARE_ACKNOWLEDGE.id && !hasCut.getAndSet(true)) {
                    return;
                }
                out.writeInt(request.length);
                out.write(request);
            }
        }
    }

    private interface SocketWork {
        void run() throws IOException;
    }

    private static void inBackground(SocketWork work) {
        Thread.ofVirtual().start(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // A closed socket ends the work.
            }
        });
    }
}
