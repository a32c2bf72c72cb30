package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.net.raft.RaftTransportConfig.ServerKind;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class HandshakeTest {

    @TempDir
    static Path directory;

    private static LocalServers servers;

    @BeforeAll
    static void start() throws IOException {
        servers = LocalServers.started(directory, null);
    }

    @AfterAll
    static void stop() throws IOException {
        servers.close();
    }

    @Test
    void aNodeOfThisClusterIsWelcome() throws IOException {
        assertThat(answer(hello(Hello.VERSION, LocalServers.CLUSTER, "1", ServerKind.PARTITIONS)))
                .isEqualTo("WELCOME");
    }

    @Test
    void unknownPeersAreToldWhyTheyAreRefused() throws IOException {
        assertThat(answer(hello(Hello.VERSION, "another", "1", ServerKind.PARTITIONS)))
                .contains("it belongs to cluster another, but this node belongs to cluster " + LocalServers.CLUSTER);
        assertThat(answer(hello((short) 7, LocalServers.CLUSTER, "1", ServerKind.PARTITIONS)))
                .contains("it uses version 7");
        assertThat(answer(hello(Hello.VERSION, LocalServers.CLUSTER, "2", ServerKind.PARTITIONS)))
                .contains("it expects node 2, but this is node 1");
        assertThat(answer(hello(Hello.VERSION, LocalServers.CLUSTER, "1", ServerKind.METADATA)))
                .contains("it expects the Raft server of METADATA");
    }

    @Test
    void garbageEndsTheConnectionAndNothingElse() throws IOException {
        Random random = new Random(20);
        for (int i = 0; i < 20; i++) {
            byte[] garbage = new byte[200];
            random.nextBytes(garbage);
            assertThat(isClosedAfter(garbage)).isTrue();
        }
        // A length that would not fit anywhere.
        assertThat(isClosedAfter(new byte[] {0x7f, -1, -1, -1, 1})).isTrue();
        await().atMost(Duration.ofMinutes(3)).until(() -> servers.leader().isPresent());
    }

    @Test
    void garbageAfterTheHandshakeEndsTheConnection() throws IOException {
        try (Socket socket = connect()) {
            send(socket, hello(Hello.VERSION, LocalServers.CLUSTER, "1", ServerKind.PARTITIONS));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            assertThat(read(in)).isEqualTo("WELCOME");
            socket.getOutputStream().write(new byte[] {0, 0, 0, 3, FrameType.APPEND.code(), 1, 2});
            assertThat(in.read()).isEqualTo(-1);
        }
    }

    @Test
    void fieldsOfNewerReleasesAreSkipped() throws IOException {
        try (Socket socket = connect()) {
            send(socket, hello(Hello.VERSION, LocalServers.CLUSTER, "1", ServerKind.PARTITIONS));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            assertThat(read(in)).isEqualTo("WELCOME");
            socket.getOutputStream().write(new byte[] {0, 0, 0, 3, 99, 1, 2});
            byte unknownCall = 98;
            socket.getOutputStream()
                    .write(new byte[] {0, 0, 0, 10, FrameType.CALL.code(), 0, 0, 0, 0, 0, 0, 0, 5, unknownCall});
            assertThat(read(in)).contains("does not support the call 98");
        }
    }

    private static ByteBuf hello(short version, String cluster, String to, ServerKind kind) {
        return Frames.hello(
                UnpooledByteBufAllocator.DEFAULT, new Hello(version, cluster, "2", to, kind, ChannelKind.DATA));
    }

    private Socket connect() throws IOException {
        String address = servers.group.getPeers().iterator().next().getAddress();
        Socket socket = new Socket("127.0.0.1", Integer.parseInt(address.substring(address.indexOf(':') + 1)));
        socket.setSoTimeout(10_000);
        return socket;
    }

    private static void send(Socket socket, ByteBuf frame) throws IOException {
        byte[] bytes = new byte[frame.readableBytes()];
        frame.readBytes(bytes);
        frame.release();
        socket.getOutputStream().write(bytes);
    }

    private String answer(ByteBuf frame) throws IOException {
        try (Socket socket = connect()) {
            send(socket, frame);
            return read(new DataInputStream(socket.getInputStream()));
        }
    }

    private static String read(DataInputStream in) throws IOException {
        byte[] body = new byte[in.readInt()];
        in.readFully(body);
        return body[0] == FrameType.WELCOME.code()
                ? "WELCOME"
                : new String(body, 1, body.length - 1, StandardCharsets.UTF_8);
    }

    private boolean isClosedAfter(byte[] garbage) throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(garbage);
            return socket.getInputStream().read() == -1;
        } catch (SocketException e) {
            return true;
        }
    }
}
