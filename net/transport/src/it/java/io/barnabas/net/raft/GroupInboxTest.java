package io.barnabas.net.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order of requests for the Raft group, and the refusal of requests for any other. */
@Tag("cluster")
class GroupInboxTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicLong clockNs = new AtomicLong();
    private LocalServers servers;
    private GroupInbox inbox;

    @BeforeEach
    void start() throws Exception {
        servers = new LocalServers(
                directory, 1, raft -> {}, (id, port) -> LocalServers.transport(LocalServers.config(id, port), null));
        servers.startAll();
        inbox = new GroupInbox(servers.server("1"), threads, clockNs::get);
    }

    @AfterEach
    void stop() throws Exception {
        servers.close();
        threads.shutdownNow();
    }

    @Test
    void groupsThatDoNotRunHereLeaveNothingBehind() throws Exception {
        CountDownLatch failed = new CountDownLatch(10_000);
        for (int i = 0; i < 5_000; i++) {
            RaftGroupId unknown = RaftGroupId.randomId();
            inbox.add(unknown, new Counted(failed));
            inbox.add(unknown, new Counted(failed));
        }
        assertThat(failed.await(30, TimeUnit.SECONDS)).isTrue();
        await().atMost(TIMEOUT).until(inbox::isEmpty);
    }

    @Test
    void aRunningGroupIsAskedInOrderAndLetGoWhenItIsClosed() throws Exception {
        List<Integer> seen = new ArrayList<>();
        CountDownLatch done = new CountDownLatch(1_000);
        CountDownLatch refused = new CountDownLatch(10);
        RaftGroupId group = servers.group.getGroupId();
        for (int i = 0; i < 1_000; i++) {
            int number = i;
            inbox.add(group, new GroupInbox.Task() {
                @Override
                public boolean isQuick() {
                    return number % 3 == 0;
                }

                @Override
                public void run(RaftServer.Division division) {
                    seen.add(number);
                    done.countDown();
                }

                @Override
                public void failed(Throwable error) {
                    throw new AssertionError(error);
                }
            });
            if (number % 100 == 0) {
                inbox.add(RaftGroupId.randomId(), new Counted(refused));
            }
        }
        assertThat(done.await(30, TimeUnit.SECONDS)).isTrue();
        assertThat(seen).isEqualTo(IntStream.range(0, 1_000).boxed().toList());
        assertThat(refused.getCount())
                .as("requests for other groups that were not refused")
                .isZero();
        assertThat(inbox.isEmpty()).isFalse();

        servers.division("1").close();
        CountDownLatch afterClose = new CountDownLatch(1);
        inbox.add(group, new Counted(afterClose));
        assertThat(afterClose.await(30, TimeUnit.SECONDS)).isTrue();
        await().atMost(TIMEOUT).until(inbox::isEmpty);
    }

    @Test
    void aRequestForAnotherGroupFailsWithTheErrorOfRatis() throws Exception {
        RaftGroupId other = RaftGroupId.randomId();

        assertThat(submit(servers.group.getGroupId())).succeedsWithin(TIMEOUT).isSameAs(servers.division("1"));
        assertThat(submit(other))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withCauseInstanceOf(GroupMismatchException.class)
                .withMessageContaining(other + " not found");
    }

    @Test
    void requestsDoNotPileUpBehindOneThatHangs() {
        RaftGroupId group = servers.group.getGroupId();
        List<Runnable> held = new ArrayList<>();
        inbox = new GroupInbox(servers.server("1"), held::add, clockNs::get);
        submit(group);
        CompletableFuture<?> queued = submit(group);

        clockNs.addAndGet(TimeUnit.SECONDS.toNanos(11));
        assertThat(submit(group)).isCompletedExceptionally();

        held.removeFirst().run();
        assertThat(queued).isCompleted();
        assertThat(submit(group)).isNotDone();
    }

    /** Returns the division on which a task for the group runs. */
    private CompletableFuture<RaftServer.Division> submit(RaftGroupId group) {
        CompletableFuture<RaftServer.Division> outcome = new CompletableFuture<>();
        inbox.add(group, new GroupInbox.Task() {
            @Override
            public boolean isQuick() {
                return false;
            }

            @Override
            public void run(RaftServer.Division division) {
                outcome.complete(division);
            }

            @Override
            public void failed(Throwable error) {
                outcome.completeExceptionally(error);
            }
        });
        return outcome;
    }

    /** Counts that it was told that its group is not here. */
    private record Counted(CountDownLatch failures) implements GroupInbox.Task {

        @Override
        public boolean isQuick() {
            return false;
        }

        @Override
        public void run(RaftServer.Division division) {
            throw new AssertionError("the group does not run here");
        }

        @Override
        public void failed(Throwable error) {
            failures.countDown();
        }
    }
}
