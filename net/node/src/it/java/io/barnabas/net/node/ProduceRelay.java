package io.barnabas.net.node;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.ApiKeys;

/** The advertised address of a node. It can leave a connection without responses from its next Produce request on. */
final class ProduceRelay implements Closeable {

    enum Loss {
        NONE,
        REQUESTS,
        RESPONSES
    }

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final ServerSocket server = new ServerSocket(0, 50, LOOPBACK);
    private final Set<Socket> muted = ConcurrentHashMap.newKeySet();
    private final AtomicInteger unanswered = new AtomicInteger();
    private volatile Loss loss = Loss.NONE;

    /** Creates the relay of a node that has not started yet. */
    ProduceRelay(TestCluster nodes, int node) throws Exception {
        nodes.change(node, Map.of("advertised.listeners", "PLAINTEXT://127.0.0.1:" + server.getLocalPort()));
        int port = nodes.config(node).listeners().getFirst().address().port();
        Thread.startVirtualThread(() -> accept(port));
    }

    void lose(Loss what) {
        loss = what;
    }

    /** The number of Produce requests that were lost, or whose responses were. */
    int unanswered() {
        return unanswered.get();
    }

    /** Closes the connections that wait for responses, and loses nothing more. */
    void disconnect() throws IOException {
        loss = Loss.NONE;
        for (Socket client : muted) {
            client.close();
        }
    }

    private void accept(int port) {
        try {
            while (true) {
                Socket client = server.accept();
                Thread.startVirtualThread(() -> forward(client, port));
            }
        } catch (IOException e) {
            // The relay is closed.
        }
    }

    private void forward(Socket client, int port) {
        try (client;
                Socket node = new Socket(LOOPBACK, port)) {
            while (true) {
                ByteBuffer request = readFrame(client);
                Loss lost = request.getShort(Integer.BYTES) == ApiKeys.PRODUCE.id ? loss : Loss.NONE;
                if (lost != Loss.NONE) {
                    muted.add(client);
                }
                if (lost != Loss.REQUESTS) {
                    node.getOutputStream().write(request.array());
                    ByteBuffer response = readFrame(node);
                    if (!muted.contains(client)) {
                        client.getOutputStream().write(response.array());
                    }
                }
                unanswered.addAndGet(lost == Loss.NONE ? 0 : 1);
            }
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    private static ByteBuffer readFrame(Socket from) throws IOException {
        DataInputStream in = new DataInputStream(from.getInputStream());
        int size = in.readInt();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + size).putInt(size);
        in.readFully(frame.array(), Integer.BYTES, size);
        return frame;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
