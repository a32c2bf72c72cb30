package io.barnabas.cli.bench.load;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ByteBufferSend;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Connections to nodes that one thread serves, with the cluster's TLS and login. Unlike a Kafka client, a connection costs
 * one file descriptor and no thread, so there can be thousands, each with several requests in flight. Not safe for
 * several threads.
 */
final class PlainConnections implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long POLL_MS = 100;
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    /** Below the length of a broker's queue of connections that it has not accepted yet. */
    private static final int MAX_OPENING = 32;

    private final Metrics metrics = new Metrics();
    private final Selector selector;
    private final Map<String, Connection> connections = new HashMap<>();
    private final Set<Connection> opening = new HashSet<>();
    private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::dueNanos));

    private int nextId;

    private record Timer(long dueNanos, Runnable task) {}

    private record Request(RequestHeader header, long sentNanos, Consumer<ApiMessage> onResponse) {}

    /** One connection. Its responses arrive in the order of its requests. */
    final class Connection {

        private final String id = Integer.toString(nextId++);
        private final InetSocketAddress address;
        private final Queue<ByteBuffer> unsent = new ArrayDeque<>();
        private final Queue<Request> unanswered = new ArrayDeque<>();
        private int correlationId;

        private Connection(Node node) {
            this.address = new InetSocketAddress(node.host(), node.port());
        }

        /** Sends a request, which the caller may change afterwards. {@link #runWhile} passes on the response. */
        <R extends ApiMessage> void send(ApiMessage request, short version, Class<R> response, Consumer<R> onResponse) {
            RequestHeader header =
                    new RequestHeader(ApiKeys.forId(request.apiKey()), version, "barnabas-cli", correlationId++);
            ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), request, version);
            // With TLS, a buffer of its own for the size would be a TLS record of its own.
            unsent.add(ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                    .putInt(bytes.remaining())
                    .put(bytes)
                    .flip());
            unanswered.add(new Request(header, System.nanoTime(), answer -> onResponse.accept(response.cast(answer))));
            flush();
        }

        /** Closes a connection that waits for no response. Not to be called while its response is being passed on. */
        void close() {
            connections.remove(id);
            selector.close(id);
        }

        private void flush() {
            if (!unsent.isEmpty()
                    && selector.isChannelReady(id)
                    && selector.channel(id).isConnected()
                    && !selector.channel(id).hasSend()) {
                selector.send(new NetworkSend(id, new ByteBufferSend(unsent.remove())));
            }
        }

        private void receive(ByteBuffer bytes) {
            Request request = unanswered.remove();
            request.onResponse()
                    .accept(AbstractResponse.parseResponse(bytes, request.header())
                            .data());
        }

        private String name() {
            return address.getHostString() + ":" + address.getPort();
        }
    }

    PlainConnections(ClusterClient cluster) {
        LogContext log = new LogContext();
        this.selector = new Selector(
                MAX_RESPONSE_BYTES,
                Selector.NO_IDLE_TIMEOUT_MS,
                metrics,
                Time.SYSTEM,
                "bench",
                Map.of(),
                false,
                ClientUtils.createChannelBuilder(new AdminClientConfig(cluster.settings()), Time.SYSTEM, log),
                log);
    }

    /** Opens a connection for each element, and returns them in that order when each has had a response. */
    List<Connection> open(List<Node> nodes) throws IOException {
        List<Connection> opened = new ArrayList<>();
        for (Node node : nodes) {
            runWhile(() -> opening.size() >= MAX_OPENING);
            opened.add(connect(node));
        }
        runWhile(() -> !opening.isEmpty());
        return opened;
    }

    /** Begins to open a connection. Its requests leave once it is open. */
    Connection connect(Node node) throws IOException {
        Connection connection = new Connection(node);
        try {
            selector.connect(
                    connection.id,
                    connection.address,
                    Selectable.USE_DEFAULT_BUFFER_SIZE,
                    Selectable.USE_DEFAULT_BUFFER_SIZE);
        } catch (IOException e) {
            throw new IOException("cannot open connection " + (connections.size() + 1) + " to " + connection.name()
                    + ": " + Failures.line(e));
        }
        connections.put(connection.id, connection);
        opening.add(connection);
        connection.send(new ApiVersionsRequestData(), (short) 0, ApiMessage.class, _ -> opening.remove(connection));
        return connection;
    }

    /** Runs a task within {@link #runWhile}, at that {@link System#nanoTime} or up to a millisecond later. */
    void at(long dueNanos, Runnable task) {
        timers.add(new Timer(dueNanos, task));
    }

    /** Sends requests and passes on responses. Fails when a connection is closed or a response is overdue. */
    void runWhile(BooleanSupplier condition) throws IOException {
        long checked = System.nanoTime();
        while (condition.getAsBoolean()) {
            selector.poll(runTimers());
            selector.completedSends()
                    .forEach(sent -> connection(sent.destinationId()).flush());
            selector.completedReceives()
                    .forEach(received -> connection(received.source()).receive(received.payload()));
            requireNoneClosed();
            opening.forEach(Connection::flush);
            if (System.nanoTime() - checked > CHECK_NANOS) {
                checked = System.nanoTime();
                requireNoneOverdue(checked);
            }
        }
    }

    /** Runs the tasks that are due, and returns how many milliseconds the next poll may wait. */
    private long runTimers() {
        while (!timers.isEmpty()) {
            long left = timers.element().dueNanos() - System.nanoTime();
            if (left > 0) {
                return Math.min(POLL_MS, TimeUnit.NANOSECONDS.toMillis(left) + 1);
            }
            timers.remove().task().run();
        }
        return POLL_MS;
    }

    private Connection connection(String id) {
        return Objects.requireNonNull(connections.get(id));
    }

    private void requireNoneClosed() throws IOException {
        for (Map.Entry<String, ChannelState> closed : selector.disconnected().entrySet()) {
            Exception refused = closed.getValue().exception();
            throw new IOException(
                    "the connection to " + connection(closed.getKey()).name() + ", one of "
                            + connections.size() + ", was closed: "
                            + (refused == null
                                    ? "check that the node runs, and that its max.connections allows that many"
                                    : Failures.line(refused)));
        }
    }

    private void requireNoneOverdue(long now) throws IOException {
        for (Connection connection : connections.values()) {
            Request oldest = connection.unanswered.peek();
            if (oldest != null && now - oldest.sentNanos() > TIMEOUT.toNanos()) {
                throw new IOException(connection.name() + " did not respond within " + TIMEOUT.toSeconds() + " s");
            }
        }
    }

    @Override
    public void close() {
        selector.close();
        metrics.close();
    }
}
