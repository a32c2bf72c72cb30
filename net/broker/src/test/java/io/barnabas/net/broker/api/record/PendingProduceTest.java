package io.barnabas.net.broker.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.AppendOutcome;
import io.barnabas.log.AppendRefusal;
import io.barnabas.net.broker.connection.testing.FakeReplica;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PendingProduceTest {

    private static final AppendOutcome DONE = new AppendOutcome.Appended(7, 0, -1);

    /** Time stands still on its event loop until the test moves it. */
    private final EmbeddedChannel channel = new EmbeddedChannel();

    private final EventLoop timer = channel.eventLoop();
    private final PendingProduce pending = new PendingProduce(30);
    private final FakeReplica replica;
    private final CompletableFuture<AppendOutcome> quick = new CompletableFuture<>();
    private final CompletableFuture<AppendOutcome> slow = new CompletableFuture<>();
    private final PendingProduce.Append quickAppend;
    private final PendingProduce.Append slowAppend;

    PendingProduceTest(@TempDir Path directory) {
        channel.freezeTime();
        replica = new FakeReplica(new UUID(1, 1), "flights", 0, 1, directory);
        quickAppend = pending.add(replica, quick::complete);
        slowAppend = pending.add(replica, slow::complete);
    }

    @AfterEach
    void close() throws Exception {
        replica.close();
    }

    @Test
    void refusesWhatIsLateAndNothingElse() {
        CompletableFuture<Void> answered = pending.whenAnswered(timer);
        quickAppend.end(DONE);

        pass(29);
        assertThat(slow).isNotDone();
        assertThat(answered).isNotDone();
        pass(1);
        slowAppend.end(DONE);

        assertThat(answered).isCompleted();
        assertThat(quick).isCompletedWithValue(DONE);
        assertThat(slow.join()).isInstanceOfSatisfying(AppendOutcome.Refused.class, refused -> {
            assertThat(refused.reason()).isEqualTo(AppendRefusal.TIMED_OUT);
            assertThat(refused.message()).contains("30 ms").contains("no majority of the replicas responded");
        });
    }

    @Test
    void saysWhenAMajorityHasItAndMinInsyncReplicasDoNot() {
        pending.whenAnswered(timer);
        replica.delay("a majority has it, but not yet the 3 replicas");

        pass(30);

        assertThat(slow.join())
                .isInstanceOfSatisfying(
                        AppendOutcome.Refused.class,
                        refused -> assertThat(refused.message())
                                .endsWith("a majority has it, but not yet the 3 replicas"));
    }

    @Test
    void leavesNoTimerBehindWhenAllIsDone() {
        pending.whenAnswered(timer);

        quickAppend.end(DONE);
        slowAppend.end(DONE);

        assertThat(channel.runScheduledPendingTasks()).isEqualTo(-1);
    }

    @Test
    void startsNoTimerForWhatIsDoneAlready() {
        quickAppend.end(DONE);
        slowAppend.end(DONE);

        pending.whenAnswered(timer);

        assertThat(channel.runScheduledPendingTasks()).isEqualTo(-1);
    }

    private void pass(long ms) {
        channel.advanceTimeBy(ms, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
    }
}
