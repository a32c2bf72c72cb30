package io.barnabas.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.seeds.PlantsInternalError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@PlantsInternalError("planted")
class InternalErrorsTest {

    private final TaskRunner node = new TaskRunner();

    private static void bug() {
        throw new NullPointerException("planted");
    }

    @Test
    void failuresThatCorrectCodeMeetsAreNotCounted() {
        assertThat(List.of(
                        new IOException(),
                        new UncheckedIOException(new IOException()),
                        new CompletionException(new TimeoutException()),
                        new IllegalStateException(new InterruptedException()),
                        new RejectedExecutionException(),
                        new CancellationException(),
                        new ExecutionException(new NotAvailableException("stopping"))))
                .noneMatch(failure -> InternalErrors.reportIfUnexpected("a test", failure));
        assertThat(node.internalErrors().count()).isZero();
    }

    @Test
    void bugsAreCountedAlsoInsideWrappersButNotForALaterNode() {
        assertThat(List.of(
                        new IllegalStateException("planted"),
                        new NoClassDefFoundError("planted").initCause(new ClassNotFoundException()),
                        new ExecutionException(new ArithmeticException("planted"))))
                .allMatch(failure -> InternalErrors.reportIfUnexpected("a test", failure));
        assertThat(node.internalErrors().count()).isEqualTo(3);
        assertThat(node.internalErrors().last())
                .matches("java.lang.ArithmeticException at InternalErrorsTest.java:\\d+");
        assertThat(new TaskRunner().internalErrors().count()).isZero();
    }

    @Test
    void threadsExecutorsAndTasksReportTheirBugs() throws InterruptedException {
        Thread.ofVirtual().start(InternalErrorsTest::bug).join();
        assertThat(node.internalErrors().count()).isOne();
        try (ScheduledExecutorService thread = TaskRunner.newThreads("test", 1)) {
            thread.execute(InternalErrorsTest::bug);
            await().until(() -> node.internalErrors().count() == 2);
            node.start(new Task("failing", Duration.ofDays(1), InternalErrorsTest::bug), thread);
            await().until(() -> node.internalErrors().count() >= 3);
        }
    }

    @Test
    void callbacksReportTheirBugsAlsoAfterAnExpectedFailure() {
        CompletableFuture<String> failed = CompletableFuture.failedFuture(new IOException());
        Callbacks.watch(failed);
        assertThat(node.internalErrors().count()).isZero();

        Callbacks.whenComplete(failed, (_, _) -> bug());
        Callbacks.whenCompleteAsync(failed, (_, _) -> bug(), Runnable::run);
        Callbacks.watch(CompletableFuture.runAsync(InternalErrorsTest::bug, Runnable::run));
        assertThat(node.internalErrors().count()).isEqualTo(3);
    }

    @Test
    void theLogIsBoundedAndTheCountIsNot() {
        long nowNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        assertThat(IntStream.range(0, 100).filter(_ -> InternalErrors.record("same", nowNs)))
                .hasSize(1);
        assertThat(IntStream.range(0, 100).filter(i -> InternalErrors.record("place " + i, nowNs)))
                .hasSize(19);
        assertThat(InternalErrors.record("same", nowNs + TimeUnit.MINUTES.toNanos(1)))
                .isTrue();
        assertThat(node.internalErrors().count()).isEqualTo(201);
    }
}
