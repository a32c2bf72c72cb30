package io.barnabas.tasks;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Pauses, polls and retries on the calling thread. A time limit is checked after each attempt, so there is always one.
 *
 * @param <X> what the caller gets when its thread is interrupted
 */
public final class Waits<X extends Exception> {

    public static final Waits<InterruptedException> INTERRUPTIBLE = new Waits<>(e -> e);

    public static final Waits<IOException> IO = failingWith(_ -> new InterruptedIOException("the node is stopping"));

    public static final Waits<IllegalStateException> UNCHECKED =
            failingWith(e -> new IllegalStateException("interrupted", e));

    private final Function<InterruptedException, X> interrupted;

    private Waits(Function<InterruptedException, X> interrupted) {
        this.interrupted = interrupted;
    }

    /** Returns waits that leave the thread interrupted, and throw another exception. */
    public static <X extends Exception> Waits<X> failingWith(Function<InterruptedException, X> failure) {
        return new Waits<>(e -> {
            Thread.currentThread().interrupt();
            return failure.apply(e);
        });
    }

    @FunctionalInterface
    public interface Attempt<T, Y extends Exception> {
        T run() throws Y;
    }

    /** Decides whether a failed attempt is repeated. */
    @FunctionalInterface
    public interface Backoff {

        /**
         * Returns the pause before the next attempt; empty to give up.
         *
         * @param attempts those that have failed, from 1
         */
        Optional<Duration> after(Exception failure, int attempts, Duration failingFor);

        /** Repeats the attempts that fail with a type of exception, at a steady pace. */
        static Backoff on(Class<? extends Exception> type, Duration limit, Duration pause) {
            return (failure, _, failingFor) ->
                    Optional.of(pause).filter(_ -> type.isInstance(failure) && failingFor.compareTo(limit) <= 0);
        }
    }

    public void pause(Duration time) throws X {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Returns the exception for a wait of the caller's own that was interrupted. */
    public X interrupted(InterruptedException e) {
        return interrupted.apply(e);
    }

    /** Returns whether a condition has held within the limit. */
    public <Y extends Exception> boolean until(Duration limit, Duration pause, Attempt<Boolean, Y> condition)
            throws X, Y {
        return poll(limit, pause, condition, Boolean::booleanValue);
    }

    /** Returns the first result that is final, or the last one within the limit. */
    public <T, Y extends Exception> T poll(Duration limit, Duration pause, Attempt<T, Y> attempt, Predicate<T> isFinal)
            throws X, Y {
        long beginNs = System.nanoTime();
        while (true) {
            T result = attempt.run();
            if (isFinal.test(result) || since(beginNs).compareTo(limit) >= 0) {
                return result;
            }
            pause(pause);
        }
    }

    /** Returns the result of the first attempt that succeeds, or throws the failure of the last one. */
    public <T, Y extends Exception> T retry(Backoff backoff, Attempt<T, Y> attempt) throws X, Y {
        long beginNs = System.nanoTime();
        for (int attempts = 1; ; attempts++) {
            try {
                return attempt.run();
            } catch (Exception e) {
                Optional<Duration> pause = backoff.after(e, attempts, since(beginNs));
                if (pause.isEmpty()) {
                    throw e;
                }
                pause(pause.get());
            }
        }
    }

    /** @param failure gets the {@link ExecutionException} */
    public <T> T get(Future<T> result, Function<Exception, X> failure) throws X {
        return get(result, Duration.ofNanos(Long.MAX_VALUE), failure);
    }

    /** @param failure gets the {@link ExecutionException} or the {@link TimeoutException} */
    public <T> T get(Future<T> result, Duration limit, Function<Exception, X> failure) throws X {
        try {
            return result.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw failure.apply(e);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static Duration since(long beginNs) {
        return Duration.ofNanos(System.nanoTime() - beginNs);
    }
}
