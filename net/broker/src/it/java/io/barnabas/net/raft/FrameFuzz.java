package io.barnabas.net.raft;

import io.barnabas.net.frame.ArrivedFrame;
import io.barnabas.net.frame.FrameMemory;
import io.barnabas.net.frame.FrameReader;
import io.barnabas.net.raft.RaftTransportConfig.ServerKind;
import io.barnabas.net.testing.Cost;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;

/** Whatever arrives at a Raft port is a frame or garbage, and an announced length alone costs little. */
public final class FrameFuzz {

    private static final int LARGEST = 10 << 20;

    /** One megabyte more than for other decoders: the reader allocates that much for a large frame before its bytes arrive. */
    private static final Cost ALLOWANCE = new Cost(2 << 20, Duration.ofSeconds(1));

    private FrameFuzz() {}

    public static Stream<byte[]> seeds() {
        ByteBufAllocator heap = ByteBufAllocator.DEFAULT;
        AppendEntriesRequestProto request = AppendEntriesRequestProto.getDefaultInstance();
        return Stream.of(
                        Frames.hello(
                                heap,
                                new Hello(Hello.VERSION, "cluster", "1", "2", ServerKind.METADATA, ChannelKind.DATA)),
                        Frames.append(heap, 1, request),
                        Frames.heartbeats(heap, List.of(new Frames.Heartbeat(1, request))),
                        Frames.replies(heap, List.of(new Frames.AppendAnswer.Failed(1, 2, false, "no"))),
                        // A length with nothing behind it.
                        Unpooled.buffer().writeInt(LARGEST))
                .map(FrameFuzz::bytes);
    }

    private static byte[] bytes(ByteBuf frame) {
        try {
            return ByteBufUtil.getBytes(frame);
        } finally {
            frame.release();
        }
    }

    /** Jazzer calls it first: classes are loaded then, which costs more than any frame. */
    public static void fuzzerInitialize() throws Exception {
        for (byte[] seed : seeds().toList()) {
            arrive(seed);
        }
    }

    /** Jazzer calls it for each input. */
    public static void fuzzerTestOneInput(byte[] input) throws Exception {
        Cost.isBounded(input, ALLOWANCE, FrameFuzz::arrive);
    }

    private static void arrive(byte[] input) throws Exception {
        EmbeddedChannel channel = new EmbeddedChannel(new FrameReader(new FrameMemory("fuzzing", 1, LARGEST), LARGEST));
        try {
            channel.writeInbound(Unpooled.wrappedBuffer(input));
            for (ArrivedFrame frame = channel.readInbound(); frame != null; frame = channel.readInbound()) {
                read(new Frame(frame));
            }
        } catch (IOException e) {
            // Garbage: the connection ends.
        } finally {
            channel.close();
        }
    }

    private static void read(Frame frame) throws GarbageException {
        switch (frame.type()) {
            case HELLO -> Hello.read(frame);
            case APPEND_REPLIES -> {
                while (frame.hasMore()) {
                    Frames.readReply(frame);
                }
            }
            case APPEND, HEARTBEATS -> {
                frame.number8();
                Frame.parse(AppendEntriesRequestProto.parser(), frame.part(), false);
            }
            default -> frame.rest();
        }
    }
}
