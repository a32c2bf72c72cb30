package io.barnabas.net.frame;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.MemoryShare;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class FrameReaderTest {

    private static final int MEGABYTE = 1 << 20;

    private final FrameMemory memory = new FrameMemory("tests", 8 * MEGABYTE, 4 * MEGABYTE);

    /** Remembers what went wrong and closes, as every protocol here does. */
    private static final class Last extends ChannelInboundHandlerAdapter {
        private final List<Throwable> faults = new ArrayList<>();

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            faults.add(cause);
            ctx.close();
        }
    }

    private final Last last = new Last();
    private final FrameReader reader = new FrameReader(memory, 4 * MEGABYTE);
    private final EmbeddedChannel channel = new EmbeddedChannel(reader, last);

    private static ByteBuf frame(int length, int sent) {
        return Unpooled.buffer(4 + sent).writeInt(length).writeZero(sent);
    }

    private static EmbeddedChannel connect(FrameMemory memory) {
        return new EmbeddedChannel(new FrameReader(memory, 4 * MEGABYTE), new Last());
    }

    private long taken() {
        return memory.lanes().stream().mapToLong(MemoryShare::taken).sum();
    }

    @Test
    void framesArriveWholeHoweverTheyAreCut() {
        SplittableRandom random = new SplittableRandom(1);
        ByteBuf all = Unpooled.buffer();
        List<byte[]> sent = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            byte[] bytes = new byte[1 + random.nextInt(300)];
            random.nextBytes(bytes);
            sent.add(bytes);
            all.writeInt(bytes.length).writeBytes(bytes);
        }
        while (all.isReadable()) {
            channel.writeInbound(all.readBytes(Math.min(all.readableBytes(), 1 + random.nextInt(700))));
        }
        for (byte[] bytes : sent) {
            ArrivedFrame frame = channel.readInbound();
            assertThat(frame.bytes()).isEqualTo(bytes);
            frame.memory().giveBack();
        }
        assertThat(taken()).isZero();
    }

    @Test
    void lengthsThatNoFrameMayHaveEndTheConnectionWithoutMemory() {
        for (int length : new int[] {0, -1, Integer.MIN_VALUE, 4 * MEGABYTE + 1, Integer.MAX_VALUE}) {
            EmbeddedChannel other = connect(memory);
            other.writeInbound(frame(length, 10));
            assertThat(other.isOpen()).isFalse();
        }
        assertThat(taken()).isZero();
    }

    @Test
    @SuppressWarnings("cast") // The cast chooses the overload.
    void aFrameForWhichThereIsNoMemoryWaitsAndNothingIsReadMeanwhile() {
        List<EmbeddedChannel> others = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            EmbeddedChannel other = connect(memory);
            other.writeInbound(frame(MEGABYTE, MEGABYTE));
            others.add(other);
        }
        channel.writeInbound(frame(MEGABYTE, MEGABYTE));
        assertThat((Object) channel.readInbound()).isNull();
        assertThat(channel.config().isAutoRead()).isFalse();

        // Small ones have a lane of their own.
        EmbeddedChannel small = connect(memory);
        small.writeInbound(frame(100, 100));
        assertThat((Object) small.readInbound()).isNotNull();

        others.getFirst().<ArrivedFrame>readInbound().memory().giveBack();
        channel.runPendingTasks();
        assertThat((Object) channel.readInbound()).isNotNull();
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void aClosedConnectionHoldsNoMemory() {
        channel.writeInbound(frame(MEGABYTE, 5));
        assertThat(taken()).isEqualTo(MEGABYTE);
        channel.close();
        assertThat(taken()).isZero();

        List<EmbeddedChannel> full = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            full.add(connect(memory));
            full.getLast().writeInbound(frame(MEGABYTE, 5));
        }
        EmbeddedChannel waiting = connect(memory);
        waiting.writeInbound(frame(MEGABYTE, MEGABYTE));
        waiting.close();
        full.forEach(EmbeddedChannel::close);
        waiting.runPendingTasks();
        assertThat(taken()).isZero();
    }

    @Test
    @SuppressWarnings("cast") // The cast chooses the overload.
    void aStalledConnectionThatHoldsMemoryIsClosedWhenOthersWait() {
        List<EmbeddedChannel> halves = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            halves.add(connect(memory));
            halves.getLast().writeInbound(frame(MEGABYTE, 5));
        }
        channel.writeInbound(frame(MEGABYTE, MEGABYTE));
        MemoryShare lane = memory.laneFor(MEGABYTE);
        memory.dropStalled(lane, System.nanoTime());
        halves.forEach(EmbeddedChannel::runPendingTasks);
        assertThat(halves).allMatch(EmbeddedChannel::isOpen);

        memory.dropStalled(lane, System.nanoTime() + 1_100_000_000L);
        halves.forEach(EmbeddedChannel::runPendingTasks);
        assertThat(halves).noneMatch(EmbeddedChannel::isOpen);
        channel.runPendingTasks();
        assertThat((Object) channel.readInbound()).isNotNull();
    }

    @Test
    @SuppressWarnings("cast") // The cast chooses the overload.
    void theSearchForStalledSendersEndsWithTheWaitItIsFor() {
        channel.freezeTime();
        MemoryShare lane = memory.laneFor(MEGABYTE);
        lane.take(lane.size());
        channel.writeInbound(frame(MEGABYTE, MEGABYTE));
        lane.give(MEGABYTE);
        channel.runPendingTasks();
        assertThat((Object) channel.readInbound()).isNotNull();

        channel.advanceTimeBy(100, TimeUnit.MILLISECONDS);
        channel.writeInbound(frame(MEGABYTE, MEGABYTE));
        channel.advanceTimeBy(150, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        channel.advanceTimeBy(100, TimeUnit.MILLISECONDS);
        // Only the second frame still waits: its next look is a whole pause away.
        assertThat(channel.runScheduledPendingTasks()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(250));
    }

    @Test
    @SuppressWarnings("cast") // The cast chooses the overload.
    void aPausedReaderEndsItsFrameAndBeginsNoOther() {
        channel.writeInbound(frame(10, 5));
        reader.pause();
        assertThat(channel.config().isAutoRead()).isTrue();
        channel.writeInbound(Unpooled.buffer().writeZero(5).writeBytes(frame(7, 7)));
        assertThat(channel.<ArrivedFrame>readInbound().bytes()).hasSize(10);
        assertThat((Object) channel.readInbound()).isNull();
        assertThat(channel.config().isAutoRead()).isFalse();
        reader.resume();
        assertThat(channel.<ArrivedFrame>readInbound().bytes()).hasSize(7);
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void slowSendersEarnTheirTime() {
        long second = 1_000_000_000L;
        assertThat(FrameMemory.isStalled(second / 2, 0)).isFalse();
        assertThat(FrameMemory.isStalled(2 * second, 0)).isTrue();
        assertThat(FrameMemory.isStalled(2 * second, 300 << 10)).isFalse();
        assertThat(FrameMemory.isStalled(20 * second, 300 << 10)).isTrue();
    }

    @Test
    void anUnsentAnswerHoldsMemoryUntilItHasLeft() throws Exception {
        var sent = channel.newPromise().addListener(memory.unsent(channel, MEGABYTE));
        assertThat(taken()).isEqualTo(MEGABYTE);
        sent.setSuccess();
        channel.runPendingTasks();
        assertThat(taken()).isZero();
    }
}
