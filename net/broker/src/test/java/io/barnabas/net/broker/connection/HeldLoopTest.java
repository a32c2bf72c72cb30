package io.barnabas.net.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.ConnectionLimit;
import io.barnabas.net.OpenFiles;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.KafkaSocket;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.net.broker.connection.testing.ServedBroker;
import io.barnabas.net.broker.connection.testing.TestLanes;
import io.barnabas.net.frame.FrameMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeldLoopTest {

    @TempDir
    private Path directory;

    @Test
    void newClientsGetInWhileAnEventLoopIsHeld() throws Exception {
        CountDownLatch released = new CountDownLatch(1);
        try (FakeBroker broker = new FakeBroker(directory);
                TestLanes lanes = new TestLanes(2);
                KafkaEventLoops loops = new KafkaEventLoops(lanes.all());
                KafkaListener listener = new KafkaListener(
                        loops,
                        new FrameMemory("tests", 16 << 20, 1 << 20),
                        new KafkaListenerConfig(
                                FakeBroker.LISTENER,
                                "127.0.0.1",
                                0,
                                1 << 20,
                                new ConnectionLimit("max.connections", 10, OpenFiles.forNodes()),
                                Duration.ofMinutes(1),
                                ListenerSecurity.NONE),
                        ServedBroker.apis(broker, Runnable::run))) {
            listener.bind();
            listener.open();
            // The first of the loops: where a listener would be that takes turns with its clients.
            loops.group().iterator().next().execute(() -> {
                try {
                    released.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
            // Clients take turns on the loops: of two, one is on the other.
            try (KafkaSocket one = new KafkaSocket(listener.port());
                    KafkaSocket other = new KafkaSocket(listener.port())) {
                one.send(ApiKeys.API_VERSIONS, 3, Requests.typical(ApiKeys.API_VERSIONS, 3, null));
                int id = other.send(ApiKeys.API_VERSIONS, 3, Requests.typical(ApiKeys.API_VERSIONS, 3, null));
                assertThat(other.receive(ApiKeys.API_VERSIONS, 3, id, ApiVersionsResponseData.class)
                                .errorCode())
                        .isZero();
            } finally {
                released.countDown();
            }
        }
    }
}
