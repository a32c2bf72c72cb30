package io.barnabas.net.broker.api;

import io.barnabas.log.MemoryShare;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.connection.ApiHandler;
import io.barnabas.net.broker.connection.Departure;
import io.barnabas.net.broker.connection.RequestContext;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.broker.security.quota.MutationQuota;
import io.barnabas.net.frame.HeldMemory;
import io.barnabas.net.tls.ListenerTls;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;

/**
 * Calls a handler as a client of one version would: request and response go through bytes, so that a field that the
 * version lacks is lost on the way, and one that it must have and has not fails the test.
 */
public final class Caller implements AutoCloseable {

    private final EventLoop loop = new DefaultEventLoop();
    private final String listener;
    private final Set<ApiKeys> asked = ConcurrentHashMap.newKeySet();

    /** A client that came in by that listener. */
    private final MemoryShare memory = new MemoryShare("tests", 1);

    private Access access = Access.OPEN;
    private String principal = ListenerTls.ANONYMOUS;

    public Caller(String listener) {
        this.listener = listener;
    }

    /** From now on it may do no more than that. */
    public void mayOnly(Access allowed) {
        access = allowed;
    }

    /** Sets the client's principal. */
    public void logIn(String name) {
        principal = name;
    }

    /** The memory that handlers have counted for the requests. */
    public long heldBytes() {
        return memory.taken();
    }

    public Caller() {
        this("INTERNAL");
    }

    /** The response, or a failure of the test when it does not come soon. */
    public <Q extends ApiMessage, A extends ApiMessage> A call(ApiHandler<Q, A> handler, int version, Q request)
            throws Exception {
        return send(handler, version, request).get(60, TimeUnit.SECONDS);
    }

    /** The response, in time. */
    @SuppressWarnings("unchecked") // a message is read back as what it was written as
    public <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> send(
            ApiHandler<Q, A> handler, int version, Q request) {
        short wire = (short) version;
        ApiKeys key = ApiKeys.forId(request.apiKey());
        Q arrived = (Q) reread(request, key.messageType.newRequest(), wire);
        RequestContext context = new RequestContext(
                wire,
                1,
                "test",
                ClientInformation.EMPTY,
                asked.add(key),
                listener,
                new InetSocketAddress("127.0.0.1", 1),
                Login.known(() -> principal),
                access,
                new MutationQuota(ClientQuotas.NONE),
                loop,
                new Departure(),
                new HeldMemory(memory, 0),
                ClientActivity.NONE);
        return CompletableFuture.supplyAsync(() -> handler.handle(context, arrived), loop)
                .thenCompose(answer -> answer)
                .thenApply(answer -> (A) reread(answer, key.messageType.newResponse(), wire));
    }

    private static ApiMessage reread(ApiMessage from, ApiMessage to, short version) {
        ByteBuffer bytes = MessageUtil.toByteBufferAccessor(from, version).buffer();
        to.read(new ByteBufferAccessor(bytes), version);
        return to;
    }

    /** The versions of an API that the protocol library knows. */
    public static IntStream versions(ApiKeys key) {
        return IntStream.rangeClosed(key.oldestVersion(), key.latestVersion());
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
