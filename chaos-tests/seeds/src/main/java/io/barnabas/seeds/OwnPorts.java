package io.barnabas.seeds;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * Ports of the loopback address that this process has to itself, also while nothing listens on them: a node that stops must
 * find its port free when it comes back, whatever the tests of other processes start meanwhile. Each process claims a block
 * of ports by listening on the first. They are below those that the system gives to outgoing connections.
 */
public final class OwnPorts {

    private static final int FIRST = 10_000;
    private static final int BLOCK = 200;
    private static final int BLOCKS = 50;
    private static final ServerSocket CLAIM = claim();
    private static int taken;

    private OwnPorts() {}

    private static ServerSocket claim() {
        int some = ThreadLocalRandom.current().nextInt(BLOCKS);
        for (int i = 0; i < BLOCKS; i++) {
            try {
                return listen(FIRST + BLOCK * ((some + i) % BLOCKS));
            } catch (IOException e) {
                // Another process has this block.
            }
        }
        throw new IllegalStateException("all blocks of ports are taken");
    }

    /** Returns free ports. They are given to others again when all of the block were. */
    public static synchronized List<Integer> take(int count) {
        return IntStream.generate(() -> CLAIM.getLocalPort() + 1 + taken++ % (BLOCK - 1))
                .limit(BLOCK)
                .filter(OwnPorts::isFree)
                .limit(count)
                .boxed()
                .toList();
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = listen(port)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }
}
