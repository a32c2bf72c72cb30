package io.barnabas.net.broker.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultHttpContent;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Sends each write of a {@link Reply.Document} as one piece. A slow client loses its turn when other requests wait for one. */
final class DocumentBody extends OutputStream {

    /** The time for which a client may hold up its answer, in all pieces together. */
    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(3);

    private static final long POLL_MS = 100;

    private final Channel channel;
    private final Semaphore turns;
    private long delayNs;

    DocumentBody(Channel channel, Semaphore turns) {
        this.channel = channel;
        this.turns = turns;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        ChannelFuture sent =
                channel.writeAndFlush(new DefaultHttpContent(Unpooled.copiedBuffer(bytes, offset, length)));
        do {
            long beganNs = System.nanoTime();
            sent.awaitUninterruptibly(POLL_MS);
            delayNs += System.nanoTime() - beganNs;
            if (!sent.isDone() && delayNs > MAX_DELAY_NS && turns.hasQueuedThreads()) {
                throw new IOException("the HTTP client reads too slowly while others wait");
            }
        } while (!sent.isDone());
        if (!sent.isSuccess()) {
            throw new IOException("the HTTP client has disconnected");
        }
    }
}
