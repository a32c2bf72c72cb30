package io.barnabas.net.common.kafkaclient;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.ClientRequest;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;

/**
 * A connection to one node that sends one request at a time, on the calling thread. It is for requests that Java's
 * {@code Admin} has no method for; all others are better sent through that.
 */
public final class KafkaConnection implements Closeable {

    private static final long POLL_MS = 100;

    private final Node node;
    private final int timeoutMs;
    private final Metrics metrics = new Metrics();
    private final NetworkClient client;
    private final Deque<ClientResponse> responses = new ArrayDeque<>();

    /**
     * Connects to a node.
     *
     * @param settings settings of Kafka's clients, as for an {@code Admin}, including those of the login
     * @param timeout the timeout of the connect and of each answer
     */
    public KafkaConnection(Node node, Map<String, Object> settings, Duration timeout) throws IOException {
        this.node = node;
        this.timeoutMs = Math.toIntExact(timeout.toMillis());
        Map<String, Object> own = BoundedClients.withSystemBuffers(settings);
        own.put(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, node.host() + ":" + node.port());
        AdminClientConfig config = new AdminClientConfig(own);
        this.client = BoundedClients.network(config, new ManualMetadataUpdater(List.of(node)), metrics, timeoutMs);
        try {
            if (!NetworkClientUtils.awaitReady(client, node, MonotonicTime.INSTANCE, timeoutMs)) {
                throw new IOException(node.host() + ":" + node.port() + " does not respond");
            }
        } catch (IOException | KafkaException e) {
            close();
            throw e instanceof IOException failed ? failed : new IOException(e.getMessage(), e);
        }
    }

    /**
     * Sends a request, and waits for the answer.
     *
     * @param version a version that the node serves
     * @throws IOException when the connection fails or no answer comes in time; the connection is of no more use then
     */
    public <A extends ApiMessage> A call(ApiKeys key, short version, ApiMessage request, Class<A> answer)
            throws IOException {
        awaitTurn();
        ClientRequest sent = client.newClientRequest(
                node.idString(), builder(key, version, request), MonotonicTime.INSTANCE.milliseconds(), true);
        try {
            ClientResponse response = NetworkClientUtils.sendAndReceive(client, sent, MonotonicTime.INSTANCE);
            return answer.cast(response.responseBody().data());
        } catch (KafkaException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Sends a request in the newest version that both sides know. It must be followed by {@link #receive}. */
    public void send(AbstractRequest.Builder<?> request) throws IOException {
        awaitTurn();
        long nowMs = MonotonicTime.INSTANCE.milliseconds();
        client.send(client.newClientRequest(node.idString(), request, nowMs, true), nowMs);
        poll(0);
    }

    /**
     * Waits for the response to {@link #send}.
     *
     * @throws IOException as {@link #call} does, and when the thread is interrupted
     */
    public ClientResponse receive() throws IOException {
        while (responses.isEmpty()) {
            poll(POLL_MS);
        }
        ClientResponse response = responses.remove();
        if (response.versionMismatch() != null) {
            throw new IOException(response.versionMismatch().getMessage(), response.versionMismatch());
        }
        if (!response.hasResponse()) {
            throw response.wasTimedOut() ? new IOException("no response within " + timeoutMs + " ms") : disconnected();
        }
        return response;
    }

    /** Whether the node has asked for a pause because of a quota (KIP-219), for which the next request waits. */
    public boolean isThrottled() {
        return client.throttleDelayMs(node, MonotonicTime.INSTANCE.milliseconds()) > 0;
    }

    /** Waits until a request can be sent without delay. */
    public void awaitTurn() throws IOException {
        while (!client.isReady(node, MonotonicTime.INSTANCE.milliseconds())) {
            if (client.connectionFailed(node)) {
                throw disconnected();
            }
            poll(Math.clamp(client.throttleDelayMs(node, MonotonicTime.INSTANCE.milliseconds()), 1, POLL_MS));
        }
    }

    private void poll(long waitMs) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted");
        }
        responses.addAll(client.poll(waitMs, MonotonicTime.INSTANCE.milliseconds()));
    }

    private IOException disconnected() {
        AuthenticationException refused = client.authenticationException(node);
        return refused == null
                ? new IOException("the connection was closed")
                : new IOException(refused.getMessage(), refused);
    }

    private static AbstractRequest.Builder<AbstractRequest> builder(ApiKeys key, short version, ApiMessage request) {
        return new AbstractRequest.Builder<>(key, version) {
            @Override
            public AbstractRequest build(short wanted) {
                return AbstractRequest.parseRequest(
                                key,
                                wanted,
                                new ByteBufferAccessor(MessageUtil.toByteBufferAccessor(request, wanted)
                                        .buffer()))
                        .request;
            }
        };
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
    }
}
