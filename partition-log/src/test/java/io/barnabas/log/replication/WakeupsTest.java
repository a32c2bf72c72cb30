package io.barnabas.log.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.metrics.LogMetrics;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Three lanes, on event loops that run when the test says so. */
class WakeupsTest {

    private final Wakeups wakeups = new Wakeups();
    private final ManualLoop first = new ManualLoop();
    private final ManualLoop second = new ManualLoop();
    private final ManualLoop third = new ManualLoop();
    private final List<String> ran = new ArrayList<>();
    private final List<Runnable> disk = List.of(() -> ran.add("disk"));

    @Test
    void aLoopWakesAnotherLaneOnceWhenItHasReadAll() {
        first.read(() -> {
            second.lane.execute(() -> ran.add("one"));
            second.lane.execute(() -> ran.add("two"));
        });
        assertThat(second.tasks).isEmpty();

        first.step();
        second.step();

        assertThat(ran).containsExactly("one", "two");
        assertThat(List.of(first, second, third)).allMatch(loop -> loop.tasks.isEmpty());
    }

    @Test
    void aTaskAtTheEndOfARoundStillWakesAnotherLane() {
        first.lane.execute(() -> first.lane.atEndOfRound(() -> second.lane.execute(() -> ran.add("task"))));
        first.step();
        second.step();

        assertThat(ran).containsExactly("task");
    }

    @Test
    void aDiskIsWokenAtOnceWhileTheOtherLanesAreIdle() {
        assertThat(wakeups.roundEnded(first.lane, disk)).isEqualTo(disk);
    }

    @Test
    void aDiskWaitsForOneRoundOfEachLaneThatIsDue() {
        second.lane.execute(() -> ran.add("second"));
        third.lane.execute(() -> ran.add("third"));
        assertThat(wakeups.roundEnded(first.lane, disk)).isEmpty();

        second.step();
        second.lane.execute(() -> ran.add("second again"));
        first.lane.execute(() -> ran.add("first again"));
        third.step();

        assertThat(ran).containsExactly("second", "third", "disk");
    }

    @Test
    void aLaneThatIsHeldUpDelaysADiskOnceAndUntilTheNextTick() {
        second.lane.execute(() -> {});
        assertThat(wakeups.roundEnded(first.lane, disk)).isEmpty();

        wakeups.tick();
        assertThat(ran).containsExactly("disk");
        assertThat(wakeups.roundEnded(first.lane, disk)).isEqualTo(disk);

        second.step();
        second.lane.execute(() -> {});
        assertThat(wakeups.roundEnded(first.lane, disk)).isEmpty();
    }

    private final class ManualLoop implements ReplicaNetwork.Loop {

        private final Deque<Runnable> tasks = new ArrayDeque<>();
        private final Lane lane = wakeups.newLane(this, new Outbox(this, new LogMetrics()));
        private boolean isCurrent;

        /** Runs code as the handler of a socket does. */
        void read(Runnable handler) {
            isCurrent = true;
            handler.run();
            isCurrent = false;
        }

        void step() {
            read(tasks.remove());
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public boolean isCurrent() {
            return isCurrent;
        }

        @Override
        public void executeAfterReads(Runnable task) {
            tasks.add(task);
        }

        @Override
        public void tell(int node, List<ByteBuffer> frame) {}

        @Override
        public void stream(int node, List<ByteBuffer> frame) {}

        @Override
        public void flush() {}

        @Override
        public boolean isReady(int node) {
            return true;
        }

        @Override
        public boolean isJammed() {
            return false;
        }
    }
}
