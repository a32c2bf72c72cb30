package io.barnabas.tasks;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Ends chains of futures. The exception of a callback goes into the future that its stage returns, so dropping that future
 * would hide an {@linkplain InternalErrors internal error}.
 */
public final class Callbacks {
    private static final String WHERE = "a callback";

    private Callbacks() {}

    /** Reports an unexpected failure of a stage that no caller awaits. */
    public static void watch(CompletionStage<?> stage) {
        var _ = stage.whenComplete((_, failure) -> InternalErrors.reportIfUnexpected(WHERE, failure));
    }

    /** As {@link CompletionStage#whenComplete}. The stage's own failure is the action's to handle. */
    public static <T extends @Nullable Object> void whenComplete(
            CompletionStage<T> stage, BiConsumer<? super T, ? super Throwable> action) {
        var _ = stage.whenComplete((value, failure) -> run(action, value, failure));
    }

    /** As {@link #whenComplete}, on the common pool. */
    public static <T extends @Nullable Object> void whenCompleteAsync(
            CompletionStage<T> stage, BiConsumer<? super T, ? super Throwable> action) {
        var _ = stage.whenCompleteAsync((value, failure) -> run(action, value, failure));
    }

    /** As {@link #whenComplete}, on an executor. */
    public static <T extends @Nullable Object> void whenCompleteAsync(
            CompletionStage<T> stage, BiConsumer<? super T, ? super Throwable> action, Executor executor) {
        var _ = stage.whenCompleteAsync((value, failure) -> run(action, value, failure), executor);
    }

    private static <T extends @Nullable Object> void run(
            BiConsumer<? super T, ? super Throwable> action, T value, Throwable failure) {
        try {
            action.accept(value, failure);
        } catch (RuntimeException | Error e) {
            InternalErrors.reportIfUnexpected(WHERE, e);
        }
    }
}
