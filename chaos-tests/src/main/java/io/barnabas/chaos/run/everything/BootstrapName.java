package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/**
 * Stands for a DNS name that the operator switches at a failover: an address on the loopback interface that leads to a node of
 * the primary cluster. A producer that was not restarted comes back to it when it has lost all nodes.
 */
final class BootstrapName implements AutoCloseable {

    private static final int CONNECT_TIMEOUT_MS = 1_000;

    private final Clusters clusters;
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    BootstrapName(Clusters clusters) throws IOException {
        this.clusters = clusters;
        Thread.startVirtualThread(this::accept);
    }

    String address() {
        return listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
    }

    private void accept() {
        try {
            for (int count = 0; ; count++) {
                Socket client = listener.accept();
                ChaosCluster cluster = clusters.primary().cluster();
                List<Integer> nodes = List.copyOf(cluster.members());
                InetSocketAddress target = cluster.listener(nodes.get(count % nodes.size()), 0);
                Thread.startVirtualThread(() -> forward(client, target));
            }
        } catch (IOException e) {
            // The listener is closed.
        }
    }

    private static void forward(Socket client, InetSocketAddress target) {
        try (client;
                Socket node = new Socket()) {
            node.connect(target, CONNECT_TIMEOUT_MS);
            Thread.startVirtualThread(() -> copy(node, client));
            copy(client, node);
        } catch (IOException e) {
            // The node is down, and the client tries again.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has closed its connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
