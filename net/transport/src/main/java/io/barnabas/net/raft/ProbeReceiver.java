package io.barnabas.net.raft;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.Optional;

/** Handles the connection of another node's {@link ProbeLink}. */
final class ProbeReceiver extends ChannelInboundHandlerAdapter {

    private final RaftTransport transport;
    private final int from;

    ProbeReceiver(RaftTransport transport, int from) {
        this.transport = transport;
        this.from = from;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object msg) throws GarbageException {
        Optional<Frame> known = Frame.ofNeighbour(ctx.channel(), msg);
        if (known.isEmpty()) {
            return;
        }
        Frame frame = known.get();
        frame.handled();
        if (frame.type() != FrameType.PROBE) {
            throw new GarbageException(frame.type() + " is not a probe");
        }
        long id = frame.number8();
        if (ctx.channel().isWritable()) {
            transport
                    .probes()
                    .answer(from, frame.rest())
                    .ifPresent(answer -> ctx.writeAndFlush(Frames.answer(ctx.alloc(), id, answer), ctx.voidPromise()));
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        RequestReceiver.close(ctx.channel(), cause);
    }
}
