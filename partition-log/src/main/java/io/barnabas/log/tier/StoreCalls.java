package io.barnabas.log.tier;

import io.barnabas.log.tier.rules.TransferWindow;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Calls of the store that are in flight together, and whose results are taken in order. Work that follows a stream of records uses
 * it, so that the store's latency does not limit that stream. A call for which the process has no spare thread is made by the thread
 * that takes its result. For one thread at a time.
 *
 * @param <K> the argument of a call
 * @param <T> its result
 */
public final class StoreCalls<K, T> {

    private static final Executor SPARE_THREADS = new ThreadPoolExecutor(
            0,
            32,
            30,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("remote-call-", 0).factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    /** A blocking call, for any thread. */
    public interface Call<K, T> {
        T make(K argument) throws IOException;
    }

    private final TransferWindow window;
    private final Call<K, T> call;
    private final Deque<Started> started = new ArrayDeque<>();

    private final class Started {
        private final K argument;
        private final FutureTask<T> task = new FutureTask<>(this::make);
        private volatile long elapsedNs;

        Started(K argument) {
            this.argument = argument;
        }

        private T make() throws IOException {
            long begunNs = System.nanoTime();
            try {
                return call.make(argument);
            } finally {
                elapsedNs = System.nanoTime() - begunNs;
            }
        }
    }

    public StoreCalls(TransferWindow window, Call<K, T> call) {
        this.window = window;
        this.call = call;
    }

    /** Returns the results for all arguments, or throws the first failure. */
    public static <K, T> List<T> map(List<K> arguments, TransferWindow window, Call<K, T> call) throws IOException {
        StoreCalls<K, T> calls = new StoreCalls<>(window, call);
        List<T> results = new ArrayList<>();
        while (results.size() < arguments.size()) {
            calls.startAhead(arguments.subList(results.size(), arguments.size()));
            results.add(calls.take());
        }
        return results;
    }

    /**
     * Starts as many calls as the window allows. Calls that have started in another order are abandoned.
     *
     * @param upcoming the arguments of the results that are taken next
     */
    public void startAhead(List<K> upcoming) {
        if (!started.isEmpty() && !started.getFirst().argument.equals(upcoming.getFirst())) {
            started.clear();
        }
        while (hasRoom() && started.size() < upcoming.size()) {
            start(upcoming.get(started.size()));
        }
    }

    boolean hasRoom() {
        return started.size() < window.calls();
    }

    boolean isEmpty() {
        return started.isEmpty();
    }

    void start(K argument) {
        started.addLast(new Started(argument));
        SPARE_THREADS.execute(started.getLast().task);
    }

    /** Waits for the oldest call, and returns its result. */
    public T take() throws IOException {
        Started first = started.removeFirst();
        // This does nothing if a spare thread has begun the call.
        first.task.run();
        try {
            T result = first.task.get();
            window.ended(first.elapsedNs, false);
            return result;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the store");
        } catch (ExecutionException e) {
            window.ended(first.elapsedNs, true);
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case RuntimeException cause -> throw cause;
                case Error cause -> throw cause;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }

    /** Takes the results of all calls, also of those after one that has failed. */
    void takeAll(Consumer<T> results) throws IOException {
        if (!isEmpty()) {
            try {
                results.accept(take());
            } finally {
                takeAll(results);
            }
        }
    }
}
