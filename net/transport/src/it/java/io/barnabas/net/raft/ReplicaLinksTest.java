package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.replication.ReplicaNetwork;
import io.barnabas.net.common.config.NodeKeys;
import io.barnabas.net.raft.RaftTransportConfig.ServerKind;
import io.barnabas.seeds.OwnPorts;
import io.barnabas.seeds.PlantsInternalError;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
@PlantsInternalError("a fault of the answerer")
class ReplicaLinksTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    /** The tests' nodes take no more in one piece. */
    private static final int TOO_MUCH = 4 << 20;

    static final class Listener implements ReplicaNetwork.Receiver {

        private final AtomicInteger broken = new AtomicInteger();

        @Override
        public void connected(int node) {}

        @Override
        public void disconnected(int node) {
            broken.incrementAndGet();
        }

        @Override
        public void died(int node) {}

        @Override
        public void ready(int node, int loop) {}

        @Override
        public void received(int from, ByteBuffer frame, Runnable release) {
            release.run();
        }
    }

    /** The replicas of both nodes share the connection. */
    @Test
    void anOversizedMessageIsRefusedAndClosesNoConnection() throws Exception {
        List<Integer> ports = OwnPorts.take(2);
        Listener listener = new Listener();
        try (ReplicaLinks one = links("1", ports.get(0));
                ReplicaLinks other = links("2", ports.get(1))) {
            one.start(new Listener());
            other.start(listener);
            other.answer((from, question) -> {
                int length = question.getInt();
                if (length < 0) {
                    throw new IllegalStateException("a fault of the answerer");
                }
                return CompletableFuture.completedFuture(ByteBuffer.allocate(length));
            });
            String address = "127.0.0.1:" + ports.get(1);
            assertThat(one.ask(2, address, number(7), TIMEOUT).get().remaining())
                    .isEqualTo(7);
            assertThatThrownBy(
                            () -> one.ask(2, address, number(TOO_MUCH), TIMEOUT).get())
                    .hasRootCauseInstanceOf(IOException.class)
                    .hasMessageContaining("the answer has 4194304 bytes");
            assertThatThrownBy(() -> one.ask(2, address, ByteBuffer.allocate(TOO_MUCH), TIMEOUT)
                            .get())
                    .hasMessageContaining("the question has 4194304 bytes");
            assertThatThrownBy(() -> one.ask(2, address, number(-1), TIMEOUT).get())
                    .hasMessageContaining("a fault of the answerer");
            assertThat(one.ask(2, address, number(8), TIMEOUT).get().remaining())
                    .isEqualTo(8);
            assertThat(listener.broken).hasValue(0);
        }
    }

    /** 62 nodes with 32 lanes have 4,154 connections to this one. */
    @Test
    void theLimitOfConnectionsGrowsWithTheCluster() throws Exception {
        int nodes = 62;
        int port = OwnPorts.take(1).getFirst();
        RegisteredPeers policy = new RegisteredPeers("one:1", _ -> Optional.empty(), () -> nodes);
        List<Socket> sockets = new ArrayList<>();
        try (ReplicaLinks one = new ReplicaLinks(new RaftTransport(LocalServers.config("1", port), policy))) {
            one.start(new Listener());
            Hello hello = new Hello(
                    Hello.VERSION, LocalServers.CLUSTER, "2", "1", ServerKind.PARTITIONS, ChannelKind.CONTROL);
            ByteBuf frame = Frames.hello(UnpooledByteBufAllocator.DEFAULT, hello);
            byte[] greeting = ByteBufUtil.getBytes(frame);
            frame.release();
            for (int i = 0; i < nodes * (2 * NodeKeys.MOST_LANES + 3); i++) {
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                sockets.add(socket);
                socket.getOutputStream().write(greeting);
                assertThat(socket.getInputStream().read())
                        .as("the answer to connection %d", i)
                        .isNotNegative();
            }
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    private static ReplicaLinks links(String id, int port) {
        return new ReplicaLinks(LocalServers.transport(LocalServers.config(id, port), null));
    }

    private static ByteBuffer number(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(0, number);
    }
}
