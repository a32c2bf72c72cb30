package io.barnabas.net.broker.http;

import io.barnabas.net.ConnectionLimit;
import io.barnabas.net.RefusalLog;
import io.barnabas.net.broker.security.login.RevocationWatch;
import io.barnabas.net.broker.security.login.Validity;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.InternalErrors;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Handles one HTTP connection: each request is answered on a virtual thread, one after the other. */
final class Exchange extends SimpleChannelInboundHandler<FullHttpRequest> {

    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);
    private static final RefusalLog REFUSALS = new RefusalLog(LOG, Level.INFO);
    private static final int PIECE_BYTES = 64 << 10;

    private final Supplier<Front> front;
    private final String prefix;
    private final ConnectionLimit limit;
    private final HttpEncryption encryption;
    private @Nullable RevocationWatch watch;

    /** The rights of the request that is being answered. */
    private volatile Validity running = Validity.ALWAYS;

    /** @param limit the limit of connections, which does not close this one while a request is answered */
    Exchange(Supplier<Front> front, String prefix, ConnectionLimit limit, HttpEncryption encryption) {
        this.encryption = encryption;
        this.prefix = prefix;
        this.front = front;
        this.limit = limit;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext channel) {
        watch = new RevocationWatch(
                channel.executor(),
                () -> channel.channel().isOpen() && !channel.channel().config().isAutoRead(),
                () -> running.revocation(),
                reason -> cutOff(channel, reason));
    }

    private static void cutOff(ChannelHandlerContext channel, String reason) {
        SocketAddress remote = channel.channel().remoteAddress();
        REFUSALS.refused(
                "HTTP requests ended because " + reason,
                remote,
                "ending an HTTP request from " + remote + ": " + reason);
        channel.close();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext channel, FullHttpRequest request) {
        // The next request is read when this one is answered.
        channel.channel().config().setAutoRead(false);
        limit.use(channel.channel());
        boolean headersOnly = request.method().equals(HttpMethod.HEAD);
        HttpVersion version = request.protocolVersion();
        Optional<Reply> refusal = unreadable(request);
        if (refusal.isPresent()) {
            // An answer of this version ends the connection.
            send(channel, refusal.get(), HttpVersion.HTTP_1_0, headersOnly);
            return;
        }
        HttpMethod method = request.method();
        String uri = prefix + request.uri();
        HttpHeaders headers = request.headers().copy();
        byte[] body = ByteBufUtil.getBytes(request.content());
        Objects.requireNonNull(watch).start();
        Thread.ofVirtual()
                .name("http-visit")
                .start(() -> send(channel, answer(channel, method, uri, headers, body), version, headersOnly));
    }

    /** Returns the refusal of a request that cannot be decoded; nothing after it can be decoded either. */
    private static Optional<Reply> unreadable(FullHttpRequest request) {
        Throwable cause = request.decoderResult().cause();
        return switch (cause) {
            case null -> Optional.empty();
            case TooLongHttpLineException e -> Optional.of(Reply.text(414, "the URL is too long"));
            case TooLongHttpHeaderException e -> Optional.of(Reply.text(431, "the headers are too long"));
            default -> Optional.of(Reply.text(400, "the request is malformed"));
        };
    }

    private Reply answer(
            ChannelHandlerContext channel, HttpMethod method, String uri, HttpHeaders headers, byte[] body) {
        InetSocketAddress remote = (InetSocketAddress) channel.channel().remoteAddress();
        try {
            QueryStringDecoder decoded = new QueryStringDecoder(uri);
            encryption.check(channel.channel(), decoded.path());
            Front asked = front.get();
            Grants grants = new Grants(asked.admit(decoded.path(), headers, remote));
            running = grants;
            return asked.answer(new PageRequest(
                    method.equals(HttpMethod.HEAD) ? HttpMethod.GET : method,
                    uri,
                    decoded.path(),
                    decoded.parameters(),
                    headers,
                    body,
                    grants,
                    remote));
        } catch (RefusedException e) {
            Reply.Whole refusal = refusal(uri, e.status(), Causes.message(e));
            return e.status() == 401 && !wantsPrompt(headers)
                    ? new Reply.WithHeaders(
                            refusal,
                            new DefaultHttpHeaders().add(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer realm=\"Barnabas\""))
                    : refusal;
        } catch (IllegalArgumentException e) {
            return refusal(uri, 400, "the request is malformed: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return refusal(uri, 503, "the node is stopping");
        } catch (IOException | RuntimeException e) {
            if (!InternalErrors.reportIfUnexpected(method + " " + uri, e)) {
                LOG.warn("{} {} of {} failed", method, uri, remote, e);
            }
            return refusal(uri, 500, "the request failed; see the node's log");
        }
    }

    /** The challenge for Basic makes a browser ask for a password itself. The console has its own page for that. */
    private static boolean wantsPrompt(HttpHeaders headers) {
        return !headers.contains("X-Requested-With") && !HttpLogins.hasToken(headers);
    }

    private static Reply.Whole refusal(String uri, int status, String message) {
        if (uri.startsWith(CatalogRoute.PATH)) {
            return CatalogRoute.refusal(status, message);
        }
        return uri.startsWith(RegistryRoute.PATH)
                ? RegistryRoute.refusal(status, message)
                : Reply.text(status, message);
    }

    private void send(ChannelHandlerContext channel, Reply reply, HttpVersion version, boolean headersOnly) {
        switch (reply) {
            case Reply.Whole whole -> sendWhole(channel, whole, EmptyHttpHeaders.INSTANCE, version, headersOnly);
            case Reply.WithHeaders(Reply.Whole whole, HttpHeaders headers) ->
                sendWhole(channel, whole, headers, version, headersOnly);
            case Reply.Moved moved -> {
                DefaultFullHttpResponse response =
                        new DefaultFullHttpResponse(version, HttpResponseStatus.MOVED_PERMANENTLY);
                response.headers().set(HttpHeaderNames.LOCATION, moved.location());
                HttpUtil.setContentLength(response, 0);
                describe(response, reply);
                finish(channel, response);
            }
            case Reply.Stream stream ->
                sendPieces(channel, reply, version, headersOnly, () -> {
                    try (Pieces out = new Pieces(channel)) {
                        stream.writer().write(out);
                    }
                });
            case Reply.Document document ->
                sendPieces(channel, reply, version, headersOnly, () -> {
                    OutputStream out = new BufferedOutputStream(
                            new DocumentBody(channel.channel(), document.turns()), PIECE_BYTES);
                    document.write(out);
                    out.flush();
                });
        }
    }

    private void sendWhole(
            ChannelHandlerContext channel,
            Reply.Whole whole,
            HttpHeaders headers,
            HttpVersion version,
            boolean headersOnly) {
        DefaultFullHttpResponse response = new DefaultFullHttpResponse(
                version,
                HttpResponseStatus.valueOf(whole.status()),
                headersOnly ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(whole.body()));
        HttpUtil.setContentLength(response, whole.body().length);
        describe(response, whole);
        headers.names().forEach(response.headers()::remove);
        response.headers().add(headers);
        finish(channel, response);
    }

    /** Sends the pieces of an answer. */
    private interface Body {
        void send() throws IOException;
    }

    private void sendPieces(
            ChannelHandlerContext channel, Reply reply, HttpVersion version, boolean headersOnly, Body body) {
        HttpResponse response = new DefaultHttpResponse(version, HttpResponseStatus.OK);
        // For a client of HTTP/1.0 the end of the connection marks the end of the answer.
        HttpUtil.setTransferEncodingChunked(response, version.isKeepAliveDefault());
        describe(response, reply);
        channel.writeAndFlush(response);
        if (headersOnly || write(channel, body)) {
            finish(channel, LastHttpContent.EMPTY_LAST_CONTENT);
        }
    }

    /**
     * Returns false when the client has gone, or when the connection has to be broken to show that the answer is not
     * complete.
     */
    private static boolean write(ChannelHandlerContext channel, Body body) {
        try {
            body.send();
            return true;
        } catch (IOException e) {
            LOG.debug("an HTTP client disconnected", e);
        } catch (RuntimeException e) {
            if (!InternalErrors.reportIfUnexpected("an HTTP response", e)) {
                LOG.warn("a response was interrupted", e);
            }
        }
        channel.close();
        return false;
    }

    /** Sets the headers that every answer has. */
    private static void describe(HttpResponse response, Reply reply) {
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, reply.type())
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set("X-Content-Type-Options", "nosniff")
                .set("Referrer-Policy", "no-referrer")
                .set("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'; base-uri 'none'");
        if (response.status().code() == 401) {
            response.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Basic realm=\"Barnabas\", charset=\"UTF-8\"");
        }
    }

    private void finish(ChannelHandlerContext channel, Object last) {
        channel.writeAndFlush(last).addListener(sent -> {
            running = Validity.ALWAYS;
            limit.rest(channel.channel());
            channel.channel().config().setAutoRead(true);
        });
    }

    /** Sends what was written at each flush, and waits until the client has taken it. */
    private final class Pieces extends ByteArrayOutputStream {
        private final ChannelHandlerContext channel;

        Pieces(ChannelHandlerContext channel) {
            this.channel = channel;
        }

        @Override
        public void flush() throws IOException {
            if (size() == 0) {
                return;
            }
            Optional<String> revocation = running.revocation();
            if (revocation.isPresent()) {
                reset();
                cutOff(channel, revocation.get());
                throw new IOException(revocation.get());
            }
            ByteBuf piece = Unpooled.wrappedBuffer(toByteArray());
            reset();
            if (!channel.writeAndFlush(new DefaultHttpContent(piece))
                    .awaitUninterruptibly()
                    .isSuccess()) {
                throw new IOException("the HTTP client has disconnected");
            }
        }

        @Override
        public void close() throws IOException {
            flush();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext channel, Object event) {
        // Nothing is read while an answer is made, which may take long; but the client has to take what is sent.
        if (event instanceof IdleStateEvent && (channel.channel().config().isAutoRead() || isStuck(channel))) {
            channel.close();
        }
    }

    private static boolean isStuck(ChannelHandlerContext channel) {
        ChannelOutboundBuffer unsent = channel.channel().unsafe().outboundBuffer();
        return unsent != null && !unsent.isEmpty();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext channel, Throwable cause) {
        LOG.debug("connection from {} broke", channel.channel().remoteAddress(), cause);
        channel.close();
    }
}
