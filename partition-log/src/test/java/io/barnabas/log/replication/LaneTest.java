package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.log.metrics.LogMetrics;
import io.barnabas.seeds.PlantsInternalError;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A lane and its outbox, on an event loop that runs when the test says so. */
@PlantsInternalError("expected by the test")
class LaneTest {

    private record Sent(int node, boolean hasRecords, ByteBuffer frame) {}

    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Deque<Runnable> afterReads = new ArrayDeque<>();
    private final List<Sent> sent = new ArrayList<>();
    private final List<Integer> ran = new ArrayList<>();
    private boolean isOnLoop;
    private boolean isReady = true;
    private boolean isEnded;

    private boolean hasMemory = true;
    private int flushes;

    private final ReplicaNetwork.Loop loop = new ReplicaNetwork.Loop() {
        @Override
        public void execute(Runnable task) {
            if (isEnded) {
                throw new RejectedExecutionException();
            }
            tasks.add(task);
        }

        @Override
        public boolean isCurrent() {
            return isOnLoop;
        }

        @Override
        public void executeAfterReads(Runnable task) {
            afterReads.add(task);
        }

        @Override
        public void tell(int node, List<ByteBuffer> frame) {
            sent.add(new Sent(node, false, joined(frame)));
        }

        @Override
        public void stream(int node, List<ByteBuffer> frame) {
            sent.add(new Sent(node, true, joined(frame)));
        }

        @Override
        public void flush() {
            flushes++;
            if (!hasMemory) {
                throw new OutOfMemoryError("expected by the test");
            }
        }

        @Override
        public boolean isReady(int node) {
            return isReady;
        }

        @Override
        public boolean isJammed() {
            return false;
        }
    };

    private final Outbox outbox = new Outbox(loop, new LogMetrics());
    private final Lane lane = new Wakeups().newLane(loop, outbox);

    @Test
    void aRoundSendsOneFrameOfEachKindToEachNode() {
        isOnLoop = true;
        for (int partition = 0; partition < 100; partition++) {
            ByteBuffer message = number(partition);
            lane.execute(() -> {
                outbox.stream(2, message, List.of(number(7)));
                outbox.stream(3, message, List.of(number(7)));
                outbox.send(2, message);
            });
        }
        assertThat(sent).isEmpty();
        runLoop();

        assertThat(sent).extracting(Sent::node).containsExactly(2, 3, 2);
        assertThat(flushes).isEqualTo(1);
        List<ByteBuffer> records = MessageCodec.messagesOf(sent.getFirst().frame());
        assertThat(records).hasSize(100);
        assertThat(records.get(42)).isEqualTo(joined(List.of(number(42), number(7))));
    }

    @Test
    void aFrameGrowsBeyondItsLimitOnlyForOneLargeMessage() {
        int limit = Outbox.FRAME_BYTES;
        lane.execute(() -> List.of(limit / 3, limit / 3, limit / 2, 3 * limit, 10)
                .forEach(size -> outbox.stream(2, number(0), List.of(ByteBuffer.allocate(size)))));
        runLoop();

        assertThat(sent)
                .extracting(each -> MessageCodec.messagesOf(each.frame()).size())
                .containsExactly(2, 1, 1, 1);
    }

    @Test
    void aFrameWhoseSizesDoNotAddUpIsRefused() {
        ByteBuffer frame = joined(List.of(MessageCodec.roundPrefix(true, 5), number(1)));
        assertThatThrownBy(() -> MessageCodec.messagesOf(frame)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aTaskOfTheLoopRunsAtOnceButNeverBeforeAnEarlierOneOrWithinAnother() {
        isOnLoop = true;
        lane.execute(() -> {
            lane.execute(() -> ran.add(2));
            ran.add(1);
        });
        assertThat(ran).containsExactly(1);
        lane.execute(() -> ran.add(3));
        runLoop();
        assertThat(ran).containsExactly(1, 2, 3);
    }

    @Test
    void manyTasksLetTheLoopReadInBetweenAndOneThatFailsStopsNoOther() {
        lane.post(() -> {
            throw new IllegalStateException("expected by the test");
        });
        for (int i = 0; i < 1_500; i++) {
            lane.post(() -> ran.add(0));
        }
        assertThat(tasks).isEmpty();
        lane.wake();
        runLoop();
        assertThat(ran).hasSize(999);
        afterReads.remove().run();
        assertThat(ran).hasSize(1_500);
    }

    /** The JVM does not exit when it is direct memory that has run out, and the node goes on sending heartbeats. */
    @Test
    void aLaneGoesOnAfterAnError() {
        hasMemory = false;
        lane.execute(() -> outbox.send(2, number(1)));
        runLoop();
        lane.execute(() -> {
            throw new StackOverflowError("expected by the test");
        });
        runLoop();
        lane.execute(() -> ran.add(1));
        runLoop();
        assertThat(ran).containsExactly(1);
    }

    @Test
    void blockedStreamsGoOnInTurnWhileTheNodeTakesRecords() {
        isReady = false;
        Runnable ended = () -> ran.add(0);
        assertThat(outbox.isReady(2, ended)).isFalse();
        outbox.isReady(2, () -> isReady = !ran.add(1));
        outbox.isReady(2, () -> ran.add(2));
        outbox.cancel(2, ended);

        isReady = true;
        outbox.ready(2);
        assertThat(ran).containsExactly(1);
        isReady = true;
        outbox.ready(2);
        assertThat(ran).containsExactly(1, 2);
    }

    @Test
    void tasksStillRunWhenTheLoopHasEnded() {
        isEnded = true;
        lane.execute(() -> ran.add(1));
        assertThat(ran).containsExactly(1);
    }

    @Test
    void aFrameIsReleasedOnceWhenNoMessageHoldsIt() {
        AtomicInteger released = new AtomicInteger();
        FrameHolders holders = new FrameHolders(released::incrementAndGet);
        Runnable one = holders.hold();
        Runnable other = holders.hold();
        one.run();
        one.run();
        assertThat(released).hasValue(0);
        other.run();
        other.run();
        assertThat(released).hasValue(1);
    }

    private void runLoop() {
        while (!tasks.isEmpty()) {
            // As an event loop, which logs what a task throws and goes on.
            new FutureTask<>(tasks.remove(), null).run();
        }
    }

    private static ByteBuffer number(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(0, value);
    }

    static ByteBuffer joined(List<ByteBuffer> pieces) {
        ByteBuffer whole = ByteBuffer.allocate(
                pieces.stream().mapToInt(ByteBuffer::remaining).sum());
        pieces.forEach(piece -> whole.put(piece.duplicate()));
        return whole.flip();
    }
}
