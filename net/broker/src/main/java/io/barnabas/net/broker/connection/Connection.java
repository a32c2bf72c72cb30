package io.barnabas.net.broker.connection;

import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.net.ConnectionLimit;
import io.barnabas.net.RefusalLog;
import io.barnabas.net.broker.clients.ClientActivity;
import io.barnabas.net.broker.events.EventLog;
import io.barnabas.net.broker.security.access.Access;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Login;
import io.barnabas.net.broker.security.login.RevocationWatch;
import io.barnabas.net.broker.security.quota.ClientQuotas;
import io.barnabas.net.common.text.Causes;
import io.barnabas.net.frame.ArrivedFrame;
import io.barnabas.net.frame.FrameMemory;
import io.barnabas.net.frame.FrameReader;
import io.barnabas.net.frame.RefusedFrameException;
import io.barnabas.tasks.Callbacks;
import io.barnabas.tasks.InternalErrors;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * One client's connection: reads requests and writes responses in the same order. An error here ends this connection and
 * affects no other.
 */
final class Connection extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);
    private static final RefusalLog REFUSALS = new RefusalLog(LOG, Level.INFO);

    /** Reading pauses while more requests than this wait for their answers; clients pipeline far fewer. */
    private static final int MAX_PENDING_REQUESTS = 64;

    private static final int MAX_SOFTWARE_CHARS = 256;

    private static final AccessControl DENY_ALL =
            new AccessControl(new AccessControl.Settings(true, Set.of(), false), () -> AccessRules.NONE);

    private final String listener;
    private final ConnectionLimit limit;
    private final AccessControl control;
    private final Login login;
    private final int largestFrame;
    private final FrameMemory memory;
    private final FrameReader frames;
    private final RequestDecoder decoder;
    private final RequestLatencies latencies;
    private final EventLog events;
    private final OffsetResets resets = new OffsetResets();
    private final ResponseOrderer<Outgoing> orderer = new ResponseOrderer<>();
    /** The responses that handlers have not completed yet. */
    private final IdentityHashMap<CompletableFuture<?>, DecodedRequest> waiting = new IdentityHashMap<>();

    private @Nullable RevocationWatch watch;

    private final Throttle throttle;
    private final ClientMeter meter;
    private final ClientQuotas quotas;
    private final RequestSequencer turns;
    private final Set<ApiKeys> asked = EnumSet.noneOf(ApiKeys.class);

    private ClientInformation software = ClientInformation.EMPTY;
    private long pendingBytes;
    /** Until when the client is throttled; 0 when it is not. */
    private long silentUntilNs;

    /**
     * Whether the client has sent a request after its login, if it needs one. When there are too many connections, used ones
     * are kept.
     */
    private boolean isUsed;

    private final Departure departure = new Departure();
    private boolean ended;

    /** A response that is not encoded yet. */
    private record Outgoing(DecodedRequest request, long arrivedNs, ApiMessage body) {}

    /**
     * Creates the state of a connection.
     *
     * @param frames reads the frames, and is paused while too many requests wait for their responses
     * @param longWork threads for requests that would hold up the event loop
     */
    Connection(
            KafkaListenerConfig config,
            Login login,
            ApiTable apis,
            FrameMemory memory,
            FrameReader frames,
            Executor longWork) {
        this.listener = config.name();
        this.limit = config.limit();
        this.control = config.security().control();
        this.login = login;
        this.largestFrame = largestFrame(config, memory);
        this.memory = memory;
        this.frames = frames;
        this.decoder = new RequestDecoder(apis, memory.forOneRequest());
        this.latencies = apis.latencies();
        this.events = apis.events();
        this.throttle = new Throttle(config.security().quotas(), login);
        this.meter = new ClientMeter(apis.clients(), listener, login);
        this.quotas = config.security().quotas();
        this.turns = new RequestSequencer(longWork, this::count);
    }

    /** Returns the longest request that an authenticated client may send. */
    static int largestFrame(KafkaListenerConfig config, FrameMemory memory) {
        return Math.min(config.maxRequestBytes(), memory.largestFrame());
    }

    @Override
    public void handlerAdded(ChannelHandlerContext channel) {
        watch = new RevocationWatch(
                channel.executor(), () -> !waiting.isEmpty(), () -> checkWaiting(channel), reason -> {
                    refused("connections closed because " + reason, channel, reason + " (" + login.principal() + ")");
                    end(channel);
                });
    }

    /** Returns why the waiting requests must end. Their handlers check the permissions for single topics. */
    private Optional<String> checkWaiting(ChannelHandlerContext channel) {
        if (login.refusal(ApiKeys.FETCH).isPresent()) {
            // A client may wait for its fetch before it authenticates again.
            departure.leaving();
        }
        Access access = access(control, channel);
        return login.revocation()
                .or(() -> waiting.values().stream()
                        .filter(request -> request.api().refusal(access, request.message()) != Errors.NONE)
                        .findAny()
                        .map(_ -> "a permission was revoked"));
    }

    private Access access(AccessControl rules, ChannelHandlerContext channel) {
        return rules.of(login.identity(), (InetSocketAddress) channel.channel().remoteAddress());
    }

    @Override
    public void channelRead(ChannelHandlerContext channel, Object message) {
        ArrivedFrame frame = (ArrivedFrame) message;
        if (ended) {
            // The frame arrived together with the one that ended the connection.
            frame.memory().giveBack();
            return;
        }
        long arrivedNs = System.nanoTime();
        DecodedRequest request;
        try {
            request = login.takesBareTokens() ? decoder.token(frame) : decoder.decode(frame);
        } catch (RequestDecoder.BadRequestException e) {
            refused("unreadable requests", channel, Causes.message(e));
            frame.memory().giveBack();
            end(channel);
            return;
        }
        ResponseOrderer.Slot<Outgoing> slot = orderer.arrived();
        pendingBytes += request.sizeInBytes();
        regulate(channel);
        dispatch(channel, request, arrivedNs, slot);
    }

    @SuppressWarnings("CollectionUndefinedEquality") // Futures are equal by identity.
    private void dispatch(
            ChannelHandlerContext channel,
            DecodedRequest request,
            long arrivedNs,
            ResponseOrderer.Slot<Outgoing> slot) {
        if (request.message() instanceof ApiVersionsRequestData hello
                && hello.clientSoftwareName().length()
                                + hello.clientSoftwareVersion().length()
                        <= MAX_SOFTWARE_CHARS) {
            software = new ClientInformation(hello.clientSoftwareName(), hello.clientSoftwareVersion());
        }
        ApiKeys key = request.api().key();
        Optional<String> refusal = login.refusal(key);
        // A removed user cannot log in again, so its producers and consumers get the error of a missing ACL.
        boolean isDenied =
                refusal.isPresent() && (key == ApiKeys.PRODUCE || key == ApiKeys.FETCH) && login.isOfRemovedUser();
        RequestContext context = new RequestContext(
                request.version(),
                request.correlationId(),
                request.clientId(),
                software,
                asked.add(key),
                listener,
                (InetSocketAddress) channel.channel().remoteAddress(),
                login,
                access(isDenied ? DENY_ALL : control, channel),
                throttle.mutations(),
                channel.channel().eventLoop(),
                departure,
                request.memory(),
                meter.of(
                        request.clientId(),
                        software,
                        (InetSocketAddress) channel.channel().remoteAddress(),
                        arrivedNs));
        CompletionStage<? extends ApiMessage> answer;
        try {
            if (refusal.isPresent() && !isDenied) {
                throw new DropConnectionException(refusal.get());
            }
            if (key == ApiKeys.SASL_HANDSHAKE) {
                // A waiting fetch must not keep the groups of the earlier token.
                departure.leaving();
            }
            if (!isUsed && login.isKnown()) {
                admitUser(channel, context.client());
                isUsed = true;
                limit.use(channel.channel());
            }
            answer = turns.isFreeFor(request)
                    ? handle(request, context)
                    : turns.take(request, context.eventLoop(), () -> handle(request, context));
        } catch (RuntimeException e) {
            request.memory().giveBack();
            fail(channel, request, e);
            return;
        }
        if (answer == null) {
            request.memory().giveBack();
            answered(channel, slot, request, arrivedNs, null);
            return;
        }
        CompletableFuture<? extends ApiMessage> future = answer.toCompletableFuture();
        waiting.put(future, request);
        if (!future.isDone()) {
            Objects.requireNonNull(watch).start();
        }
        Callbacks.whenComplete(future, (body, error) -> {
            request.memory().giveBack();
            onEventLoop(channel, body, () -> {
                waiting.remove(future);
                if (error == null) {
                    answered(channel, slot, request, arrivedNs, body);
                } else {
                    fail(channel, request, error);
                }
            });
        });
    }

    private void admitUser(ChannelHandlerContext channel, ClientActivity client) {
        Optional<String> refusal = quotas.admitConnection(login.principal(), channel.channel());
        if (refusal.isPresent()) {
            client.rejected("a connection", Optional.empty(), Errors.POLICY_VIOLATION, refusal.get());
            throw new DropConnectionException(refusal.get());
        }
    }

    private static void onEventLoop(ChannelHandlerContext channel, ApiMessage body, Runnable task) {
        if (channel.executor().inEventLoop()) {
            task.run();
            return;
        }
        try {
            channel.executor().execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("a response came after the listener's end", e);
            SliceRecords.releaseAll(body);
        }
    }

    @SuppressWarnings("unchecked") // the table pairs each handler with the messages of its API
    private CompletionStage<? extends ApiMessage> handle(DecodedRequest request, RequestContext context) {
        ApiKeys key = request.api().key();
        Errors refusal = request.api().refusal(context.access(), request.message());
        if (refusal != Errors.NONE) {
            ChangeLog.denied(context, key, refusal, events);
            return CompletableFuture.completedFuture(
                    ErrorResponses.of(key, request.version(), request.message(), refusal));
        }
        ApiHandler<ApiMessage, ApiMessage> handler =
                (ApiHandler<ApiMessage, ApiMessage>) request.api().handler();
        long sinceNs = System.nanoTime();
        try {
            return ChangeLog.follow(
                    handler,
                    context,
                    request.message(),
                    () -> handler.handle(context, request.message()),
                    events,
                    resets);
        } finally {
            throttle.worked(sinceNs);
            latencies.of(key).local().recordSince(sinceNs);
        }
    }

    private void answered(
            ChannelHandlerContext channel,
            ResponseOrderer.Slot<Outgoing> slot,
            DecodedRequest request,
            long arrivedNs,
            @Nullable ApiMessage body) {
        if (ended) {
            if (body != null) {
                SliceRecords.releaseAll(body);
            }
            return;
        }
        pendingBytes -= request.sizeInBytes();
        int silentMs = body instanceof WrittenMessage written ? written.throttleMs() : count(request, body);
        if (silentMs > 0) {
            silence(channel, silentMs);
        }
        if (login.isKnown()) {
            frames.limit(largestFrame);
        }
        if (body == null) {
            recordLatency(request, arrivedNs);
        }
        List<Outgoing> leaving = orderer.ready(slot, body == null ? null : new Outgoing(request, arrivedNs, body));
        for (Outgoing outgoing : leaving) {
            write(channel, outgoing);
            recordLatency(outgoing.request(), outgoing.arrivedNs());
        }
        if (login.isRefused()) {
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(done -> end(channel));
        } else if (!leaving.isEmpty()) {
            channel.flush();
        }
        regulate(channel);
    }

    /** Counts a request that is answered, and returns for how many milliseconds its client is throttled. */
    private int count(DecodedRequest request, @Nullable ApiMessage body) {
        int throttleMs = throttle.answered(request, body);
        meter.answered(request.api().key(), body, throttleMs);
        return throttleMs;
    }

    private void recordLatency(DecodedRequest request, long arrivedNs) {
        latencies.of(request.api().key()).total().recordSince(arrivedNs);
    }

    private void silence(ChannelHandlerContext channel, int silentMs) {
        silentUntilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(silentMs);
        channel.executor().schedule(() -> regulate(channel), silentMs + 1L, TimeUnit.MILLISECONDS);
    }

    private boolean isSilent() {
        return silentUntilNs != 0 && System.nanoTime() - silentUntilNs < 0;
    }

    @SuppressWarnings("ReferenceEquality") // The same instance is meant.
    private void write(ChannelHandlerContext channel, Outgoing outgoing) {
        if (ended) {
            // The previous response could not be encoded.
            SliceRecords.releaseAll(outgoing.body());
            return;
        }
        DecodedRequest request = outgoing.request();
        if (request.bare()) {
            writeToken(channel, (SaslAuthenticateResponseData) outgoing.body());
            return;
        }
        List<ReferenceCounted> pieces;
        try {
            // ApiVersions of an unknown version is answered in version 0.
            short version = request.api().serves(request.version()) ? request.version() : 0;
            ApiMessage body = ListOffsetsV0.is(request.api().key().id, version)
                    ? WrittenMessage.of(outgoing.body(), version, 0)
                    : outgoing.body();
            pieces = ResponseEncoder.encode(
                    channel.alloc(), request.api().key(), version, request.correlationId(), body);
        } catch (RuntimeException e) {
            SliceRecords.releaseAll(outgoing.body());
            fail(channel, request, e);
            return;
        }
        ReferenceCounted last = pieces.getLast();
        for (ReferenceCounted piece : pieces) {
            channel.write(piece, piece == last ? promise(channel, pieces) : channel.voidPromise());
        }
    }

    /** Answers a bare SASL token with a bare token. For a refusal there is none: the client only sees the connection end. */
    private static void writeToken(ChannelHandlerContext channel, SaslAuthenticateResponseData answer) {
        if (answer.errorCode() == Errors.NONE.code()) {
            byte[] token = answer.authBytes();
            channel.write(
                    channel.alloc()
                            .buffer(Integer.BYTES + token.length)
                            .writeInt(token.length)
                            .writeBytes(token),
                    channel.voidPromise());
        }
    }

    /**
     * Returns the promise for a response's last piece. A long response counts as held memory until the client has received
     * it.
     */
    private ChannelPromise promise(ChannelHandlerContext channel, List<ReferenceCounted> pieces) {
        int bytes = 0;
        for (ReferenceCounted piece : pieces) {
            bytes += piece instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
        }
        return bytes <= FrameMemory.SMALL
                ? channel.voidPromise()
                : channel.newPromise().addListener(memory.unsent(channel.channel(), bytes));
    }

    private void fail(ChannelHandlerContext channel, DecodedRequest request, Throwable error) {
        if (ended) {
            return;
        }
        Throwable cause = Causes.of(error);
        ApiKeys key = request.api().key();
        if (cause instanceof DropConnectionException) {
            refused("connections closed after " + key, channel, Causes.message(cause));
        } else if (!InternalErrors.reportIfUnexpected(key + " version " + request.version(), cause)) {
            REFUSALS.failed(
                    key + " fails with " + cause.getClass().getName(),
                    key + " version " + request.version() + " from "
                            + channel.channel().remoteAddress() + " failed; closing the connection",
                    cause);
        }
        end(channel);
    }

    private static void refused(String kind, ChannelHandlerContext channel, String reason) {
        SocketAddress remote = channel.channel().remoteAddress();
        REFUSALS.refused(kind, remote, "closing the connection from " + remote + ": " + reason);
    }

    /** Ends the connection: drops all requests and responses that are under way. */
    private void end(ChannelHandlerContext channel) {
        if (ended) {
            return;
        }
        ended = true;
        meter.end(System.nanoTime());
        orderer.drop().forEach(outgoing -> SliceRecords.releaseAll(outgoing.body()));
        List<CompletableFuture<?>> unanswered = List.copyOf(waiting.keySet());
        waiting.clear();
        unanswered.forEach(future -> future.cancel(false));
        channel.close();
        departure.end().complete(null);
    }

    @Override
    public void channelInactive(ChannelHandlerContext channel) {
        end(channel);
        channel.fireChannelInactive();
    }

    private void regulate(ChannelHandlerContext channel) {
        // A bare token of GSSAPI may be empty, and only its outcome tells whether the next frame is a token or a
        // request.
        boolean bare = login.takesBareTokens();
        frames.allowEmpty(bare);
        if (!isSilent()
                && orderer.pending() < (bare ? 1 : MAX_PENDING_REQUESTS)
                && pendingBytes < memory.forOneConnection()
                && channel.channel().isWritable()) {
            frames.resume();
        } else {
            frames.pause();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext channel) {
        regulate(channel);
        channel.fireChannelWritabilityChanged();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext channel, Object event) {
        if (event instanceof IdleStateEvent && orderer.pending() == 0) {
            end(channel);
        } else {
            channel.fireUserEventTriggered(event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext channel, Throwable cause) {
        if (cause instanceof RefusedFrameException) {
            refused("rejected frames", channel, Causes.message(cause));
        } else if (cause.getCause() instanceof SSLException wrong) {
            refused("connections with a failed TLS handshake", channel, Causes.message(Causes.root(wrong)));
        } else if (cause instanceof IOException) {
            LOG.debug("connection from {} broke", channel.channel().remoteAddress(), cause);
        } else if (!InternalErrors.reportIfUnexpected("a client connection", cause)) {
            REFUSALS.failed(
                    "connections fail with " + cause.getClass().getName(),
                    "connection from " + channel.channel().remoteAddress() + " failed",
                    cause);
        }
        end(channel);
    }
}
