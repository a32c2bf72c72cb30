package io.barnabas.net;

import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Limits the number of connections. When there are too many, or no open files for more, unused ones are closed first: a
 * client that connects and sends nothing keeps no other client out.
 */
public final class ConnectionLimit {

    private static final RefusalLog REFUSALS =
            new RefusalLog(LoggerFactory.getLogger(ConnectionLimit.class), Level.WARN);

    /** Of this many unused connections one is closed at a time to make room. */
    private static final int SHARE = 8;

    private final String name;
    private final IntSupplier limit;
    private final OpenFiles files;
    private final Set<Channel> used = new HashSet<>();
    /** Unused connections, the one that has been unused for the longest time first. */
    private final Set<Channel> unused = new LinkedHashSet<>();

    /**
     * Creates a limit for all listeners that share it.
     *
     * @param name the name of the limit, such as a setting
     */
    public ConnectionLimit(String name, int most, OpenFiles files) {
        this(name, () -> most, files);
    }

    /** Creates a limit that may change. Connections in use stay open when it is lowered. */
    public ConnectionLimit(String name, IntSupplier limit, OpenFiles files) {
        this.name = name;
        this.limit = limit;
        this.files = files;
    }

    /** Counts a new connection as an unused one until it ends; closes it and returns false when there is no room. */
    public boolean admit(Channel connection) {
        boolean noFile = files.isKeptBack(connection);
        int most = limit.getAsInt();
        boolean admitted;
        List<Channel> leaving = new ArrayList<>();
        synchronized (this) {
            if (noFile || used.size() + unused.size() >= most) {
                Iterator<Channel> eldest = unused.iterator();
                for (int left = (unused.size() + SHARE - 1) / SHARE; left > 0; left--) {
                    leaving.add(eldest.next());
                    eldest.remove();
                }
            }
            // A connection never gets a file number that is kept back, even if others are closed: the next client finds
            // a lower one.
            admitted = !noFile && used.size() + unused.size() < most;
            if (admitted) {
                unused.add(connection);
            }
        }
        String reason = noFile
                ? "the open file limit (" + files.limit() + ") allows no more connections"
                : name + "=" + most + " are open";
        if (!leaving.isEmpty()) {
            REFUSALS.refused(
                    "unused connections closed to make room for new connections",
                    leaving.getFirst().remoteAddress(),
                    "closing " + leaving.size() + " unused connections, for example from "
                            + leaving.getFirst().remoteAddress() + ": " + reason);
            leaving.forEach(Channel::close);
        }
        if (admitted) {
            connection.closeFuture().addListener(closed -> left(connection));
        } else {
            REFUSALS.refused(
                    "connections above the limit",
                    connection.remoteAddress(),
                    "closing the connection from " + connection.remoteAddress() + ": " + reason);
            connection.close();
        }
        return admitted;
    }

    /** Marks a connection as used: it serves a request, and is not closed for others. */
    public synchronized void use(Channel connection) {
        if (unused.remove(connection)) {
            used.add(connection);
        }
    }

    /** Marks a connection as unused until it is used again. */
    public synchronized void rest(Channel connection) {
        if (used.remove(connection)) {
            unused.add(connection);
        }
    }

    private synchronized void left(Channel connection) {
        used.remove(connection);
        unused.remove(connection);
    }
}
