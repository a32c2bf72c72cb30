package io.barnabas.cli.bench.floor;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;

/** Blocking sockets on the loopback, with one thread for each connection. */
final class Sockets {

    private Sockets() {}

    /** Serves one connection until it is closed. */
    @FunctionalInterface
    interface Handler {
        void serve(SocketChannel connection) throws IOException;
    }

    static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** Accepts connections until the returned socket is closed. Port 0 stands for any free port. */
    static ServerSocketChannel listen(int port, Handler handler) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open().bind(loopback(port));
        Thread.ofPlatform().daemon().name("floor-accept").start(() -> {
            try {
                while (true) {
                    serve(server.accept(), handler);
                }
            } catch (IOException e) {
                // The server was closed.
            }
        });
        return server;
    }

    static SocketChannel connect(int port) throws IOException {
        return SocketChannel.open(loopback(port)).setOption(StandardSocketOptions.TCP_NODELAY, true);
    }

    /** Runs the handler on a new thread, and closes the connection when it ends. */
    static void serve(SocketChannel connection, Handler handler) {
        Thread.ofPlatform().daemon().name("floor").start(() -> {
            try (connection) {
                handler.serve(connection.setOption(StandardSocketOptions.TCP_NODELAY, true));
            } catch (IOException e) {
                // The other side has gone, or learns of the failure from the closed connection.
            }
        });
    }

    /** Writes all buffers, and leaves their positions unchanged. */
    static void write(GatheringByteChannel channel, List<ByteBuffer> buffers) throws IOException {
        ByteBuffer[] views = new ByteBuffer[buffers.size()];
        long left = 0;
        for (int i = 0; i < views.length; i++) {
            views[i] = buffers.get(i).duplicate();
            left += views[i].remaining();
        }
        while (left > 0) {
            left -= channel.write(views);
        }
    }

    static void writeLong(SocketChannel connection, long value) throws IOException {
        write(connection, List.of(ByteBuffer.allocate(Long.BYTES).putLong(0, value)));
    }

    static long readLong(SocketChannel connection) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES);
        while (bytes.hasRemaining()) {
            if (connection.read(bytes) < 0) {
                throw new EOFException();
            }
        }
        return bytes.getLong(0);
    }
}
