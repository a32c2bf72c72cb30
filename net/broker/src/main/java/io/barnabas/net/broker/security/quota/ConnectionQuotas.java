package io.barnabas.net.broker.security.quota;

import io.barnabas.net.RefusalLog;
import io.netty.channel.socket.SocketChannel;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Limits the connections of each client address, and the rate at which a node accepts new ones (KIP-308, KIP-612). */
public final class ConnectionQuotas {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionQuotas.class);
    private static final RefusalLog REFUSALS = new RefusalLog(LOG, Level.WARN);

    private final Map<InetAddress, Integer> open = new ConcurrentHashMap<>();
    private final Allowance accepted = new Allowance(1, System.nanoTime());
    private volatile Limits limits = new Limits(Integer.MAX_VALUE, Map.of(), Integer.MAX_VALUE);

    private record Limits(int perAddress, Map<InetAddress, Integer> overrides, int perSecond) {}

    /**
     * Sets the limits; open connections stay. Blocks while host names are looked up.
     *
     * @param overrides limits of single hosts, each as {@code host:number}
     */
    public void configure(int perAddress, List<String> overrides, int perSecond) {
        Map<InetAddress, Integer> resolved = new HashMap<>();
        for (String override : overrides) {
            int colon = override.lastIndexOf(':');
            try {
                for (InetAddress address :
                        InetAddress.getAllByName(override.substring(0, colon).strip())) {
                    resolved.put(
                            address,
                            Integer.valueOf(override.substring(colon + 1).strip()));
                }
            } catch (UnknownHostException e) {
                LOG.warn("{} in max.connections.per.ip.overrides is ignored: the host is unknown", override);
            }
        }
        limits = new Limits(perAddress, resolved, Math.max(1, perSecond));
    }

    /** Counts an accepted connection, and returns for how many nanoseconds the listener is to accept no other. */
    public long pauseAfterAccept() {
        return accepted.use(1, limits.perSecond(), System.nanoTime());
    }

    /** Counts a connection until it ends; closes it and returns false when its address has too many. */
    public boolean admit(SocketChannel connection) {
        InetAddress address = connection.remoteAddress().getAddress();
        int most = limits.overrides().getOrDefault(address, limits.perAddress());
        int count = open.merge(address, 1, Integer::sum);
        connection
                .closeFuture()
                .addListener(closed -> open.computeIfPresent(address, (same, left) -> left == 1 ? null : left - 1));
        if (count > most) {
            REFUSALS.refused(
                    "connections above max.connections.per.ip",
                    connection.remoteAddress(),
                    "closing the connection from " + connection.remoteAddress() + ": max.connections.per.ip allows "
                            + most + " for this address");
            connection.close();
        }
        return count <= most;
    }
}
