package io.barnabas.net.raft;

import io.barnabas.net.common.text.Causes;
import io.barnabas.net.frame.ArrivedFrame;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.ScheduledFuture;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Begins a connection to another node: sends the hello, and waits for the welcome. */
final class Greeting extends ChannelInboundHandlerAdapter {

    private static final int TIMEOUT_MS = 2_000;

    private final Hello hello;
    private final RecoveryCheck recovery;
    private final ReleaseCheck releases;
    private final Outcome outcome;
    private @Nullable ScheduledFuture<?> timer;
    private @Nullable IOException failure;

    Greeting(Hello hello, RaftTransport transport, Outcome outcome) {
        this.recovery = transport.recovery();
        this.releases = transport.releases();
        this.hello = hello;
        this.outcome = outcome;
    }

    /** Handles the outcome of a greeting, on the connection's event loop. */
    interface Outcome {

        /**
         * The other node has accepted the hello. The implementation puts another handler into the pipeline in place of this
         * one.
         */
        void welcomed(ChannelHandlerContext greeting, Welcome welcome);

        /** The other node has refused the hello; the connection will be closed. */
        void refused(HelloRefusal refusal);

        /** An error occurred that {@link #failed} will not name. The connection will be closed. */
        void broke(Throwable cause);

        /** The connection closed before there was a welcome. */
        void failed(Throwable cause);
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        ctx.writeAndFlush(Frames.hello(ctx.alloc(), hello));
        timer = ctx.executor()
                .schedule(
                        () -> {
                            failure = UnansweredException.of("does not respond to the handshake");
                            ctx.close();
                        },
                        TIMEOUT_MS,
                        TimeUnit.MILLISECONDS);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object msg) throws GarbageException {
        Frame frame = new Frame((ArrivedFrame) msg);
        frame.handled();
        if (frame.type() == FrameType.REFUSED) {
            HelloRefusal refusal = HelloRefusal.read(recovery.refused(hello.to(), Frame.text(frame.rest())));
            failure = refusal.failure();
            outcome.refused(refusal);
            ctx.close();
            return;
        }
        if (frame.type() != FrameType.WELCOME) {
            throw new GarbageException(frame.type() + " instead of a welcome");
        }
        Welcome welcome = Welcome.read(frame);
        Optional<String> otherEpoch = recovery.refusal(hello.to(), welcome);
        if (otherEpoch.isPresent()) {
            failure = new IOException(otherEpoch.get());
            ctx.close();
            return;
        }
        Optional<String> tooOld = releases.refusal(hello.to(), welcome.newestLevel());
        if (tooOld.isPresent()) {
            failure = UnansweredException.of(tooOld.get());
            ctx.close();
            return;
        }
        stopTimer();
        outcome.welcomed(ctx, welcome);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        stopTimer();
        outcome.failed(failure == null ? UnansweredException.of("then closes it") : failure);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause.getCause() instanceof SSLException tls) {
            failure = UnansweredException.of("the TLS handshake failed: " + Causes.message(Causes.root(tls))
                    + ". If one of the nodes has missed a replacement of the CA, renew its certificate");
        } else if (GarbageException.arrived(cause)) {
            failure = UnansweredException.of("its response cannot be read: " + cause.getMessage());
        } else {
            outcome.broke(cause);
        }
        ctx.close();
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }
}
