package io.barnabas.log.tier;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** The timeout of calls that wait for the same threads. A call fails only after a period in which none has succeeded. */
final class SharedTimeout {
    private final Executor afterPeriod;
    private final AtomicLong successes = new AtomicLong();

    /** @param afterPeriod runs each task one period later */
    SharedTimeout(Executor afterPeriod) {
        this.afterPeriod = afterPeriod;
    }

    /** Returns the call's result, or a {@link TimeoutException}. */
    <T> CompletableFuture<T> limit(CompletableFuture<T> call) {
        CompletableFuture<T> limited = call.thenApply(value -> {
            successes.incrementAndGet();
            return value;
        });
        watch(limited, successes.get());
        return limited;
    }

    private void watch(CompletableFuture<?> limited, long before) {
        afterPeriod.execute(() -> {
            long now = successes.get();
            if (now == before) {
                limited.completeExceptionally(new TimeoutException());
            } else if (!limited.isDone()) {
                watch(limited, now);
            }
        });
    }
}
