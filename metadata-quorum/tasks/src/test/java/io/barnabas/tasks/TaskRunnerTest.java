package io.barnabas.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.seeds.PlantsInternalError;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@PlantsInternalError({"deep", "no pause", "no condition"})
class TaskRunnerTest {

    private static final Duration SHORT = Duration.ofMillis(1);
    private static final Duration LONG = Duration.ofDays(1);

    private final AtomicLong skippedNs = new AtomicLong();
    private final TaskRunner runner = new TaskRunner(() -> System.nanoTime() + skippedNs.get());
    private final ScheduledExecutorService threads = TaskRunner.newThreads("test", 2);
    private final AtomicInteger runs = new AtomicInteger();
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore gate = new Semaphore(0);

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private void blockingStep() throws InterruptedException {
        begun.release();
        gate.acquire();
        runs.incrementAndGet();
    }

    @Test
    void aTaskThatKeepsFailingIsRepeatedAndReportedUntilItSucceeds() {
        AtomicBoolean fails = new AtomicBoolean(true);
        runner.start(
                new Task("writing checkpoints", SHORT, () -> {
                    runs.incrementAndGet();
                    if (fails.get()) {
                        throw new StackOverflowError("deep");
                    }
                }),
                threads);
        await().until(() -> runs.get() > 5);
        assertThat(runner.problems()).as("after a moment").isEmpty();

        skippedNs.set(TimeUnit.SECONDS.toNanos(31));
        assertThat(runner.problems())
                .singleElement()
                .returns("writing checkpoints", TaskProblem::task)
                .returns("java.lang.StackOverflowError: deep", TaskProblem::error);

        fails.set(false);
        await().until(() -> runner.problems().isEmpty());
    }

    @Test
    void aFailingConditionOrPauseDoesNotEndATask() {
        Supplier<Duration> pause = () -> {
            throw new IllegalStateException("no pause");
        };
        RunningTask task = runner.start(
                new Task("a", pause, () -> {}).onlyWhile(() -> {
                    runs.incrementAndGet();
                    throw new IllegalStateException("no condition");
                }),
                threads);

        for (int i = 0; i < 3; i++) {
            assertThat(task.runNow()).failsWithin(Duration.ofSeconds(30)).withThrowableOfType(ExecutionException.class);
        }
        assertThat(runs).hasValueGreaterThanOrEqualTo(3);
    }

    @Test
    void aRunThatHangsIsReportedAndSoIsATaskThatWaitsForItsThread() throws Exception {
        ScheduledExecutorService one = TaskRunner.newThreads("one", 1);
        runner.start(new Task("a", LONG, this::blockingStep), one);
        begun.acquire();
        runner.start(new Task("b", LONG, () -> {}), one);
        runner.start(new Task("not due", LONG, () -> {}).delayed(), one);
        runner.start(new Task("may be slow", LONG, () -> {}).hangsAfter(Duration.ofHours(1)), one);

        skippedNs.set(TimeUnit.MINUTES.toNanos(3));
        assertThat(runner.problems()).extracting(TaskProblem::task).containsExactly("a", "b");

        gate.release();
        await().until(() -> runner.problems().isEmpty());
        one.shutdown();
    }

    @Test
    void theOtherStepRunsWhileTheConditionIsFalse() throws Exception {
        AtomicBoolean leads = new AtomicBoolean();
        AtomicInteger released = new AtomicInteger();
        RunningTask task = runner.start(
                new Task("a", LONG, runs::incrementAndGet).delayed().onlyWhile(leads::get, released::incrementAndGet),
                threads);

        task.runNow().get();
        assertThat(List.of(runs.get(), released.get())).containsExactly(0, 1);
        leads.set(true);
        task.runNow().get();
        assertThat(List.of(runs.get(), released.get())).containsExactly(1, 1);
    }

    @Test
    void aRequestIsNotServedByARunThatHasBegunBeforeIt() throws Exception {
        RunningTask task = runner.start(new Task("a", LONG, this::blockingStep), threads);
        begun.acquire();

        CompletableFuture<Void> request = task.runNow();
        gate.release();
        begun.acquire();
        assertThat(request).isNotDone();

        gate.release();
        request.get();
        assertThat(runs).hasValue(2);
    }

    @Test
    void runsNeverOverlapHoweverTheyAreRequested() {
        AtomicInteger inside = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        RunningTask task = runner.start(
                new Task("a", Duration.ofNanos(1), () -> {
                    most.accumulateAndGet(inside.incrementAndGet(), Math::max);
                    Thread.yield();
                    inside.decrementAndGet();
                }),
                threads);

        IntStream.range(0, 5_000).parallel().forEach(_ -> task.runNow().join());

        assertThat(most).hasValue(1);
    }

    @Test
    void stoppingWaitsForThePresentRunAndFailsAllRequests() throws Exception {
        RunningTask task = runner.start(new Task("a", LONG, this::blockingStep).delayed(), "own");
        CompletableFuture<Void> served = task.runNow();
        begun.acquire();
        CompletableFuture<Void> waiting = task.runNow();

        CompletableFuture<Void> stopped = task.stop();
        assertThat(stopped).isNotDone();
        task.interrupt().get();

        assertThat(stopped).succeedsWithin(Duration.ofSeconds(30));
        assertThat(List.of(served, waiting, task.runNow()))
                .allSatisfy(request -> assertThat(request)
                        .failsWithin(Duration.ofSeconds(30))
                        .withThrowableOfType(ExecutionException.class));
        assertThat(runs).hasValue(0);
    }
}
