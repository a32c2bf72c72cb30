package io.barnabas.log.tier;

import io.barnabas.log.tier.rules.TransferWindow;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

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
    private final IntSupplier mostCalls;
    private final Executor threads;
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

    /** Creates the calls of a node, which adapt their number to the link and share its spare threads. */
    public StoreCalls(TransferWindow window, Call<K, T> call) {
        this(window, window::calls, SPARE_THREADS, call);
    }

    /** Creates the calls of a command, whose store limits the requests of all callers and resumes those that are slow. */
    public StoreCalls(int mostCalls, Call<K, T> call) {
        this(new TransferWindow(), () -> mostCalls, Thread::startVirtualThread, call);
    }

    private StoreCalls(TransferWindow window, IntSupplier mostCalls, Executor threads, Call<K, T> call) {
        this.window = window;
        this.mostCalls = mostCalls;
        this.threads = threads;
        this.call = call;
    }

    /** Returns the results for all arguments, or throws the first failure. */
    public static <K, T> List<T> map(List<K> arguments, TransferWindow window, Call<K, T> call) throws IOException {
        return new StoreCalls<>(window, call).map(arguments);
    }

    /** Returns the results for all arguments, or throws the first failure. */
    public List<T> map(List<K> arguments) throws IOException {
        List<T> results = new ArrayList<>();
        while (results.size() < arguments.size()) {
            startAhead(arguments.subList(results.size(), arguments.size()));
            results.add(take());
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
            abandon();
        }
        while (hasRoom() && started.size() < upcoming.size()) {
            start(upcoming.get(started.size()));
        }
    }

    boolean hasRoom() {
        return started.size() < mostCalls.getAsInt();
    }

    boolean isEmpty() {
        return started.isEmpty();
    }

    void start(K argument) {
        started.addLast(new Started(argument));
        threads.execute(started.getLast().task);
    }

    /** Interrupts all calls, so that they hold no memory and no connection. Only calls that read may be abandoned. */
    void abandon() {
        started.forEach(one -> one.task.cancel(true));
        started.clear();
    }

    /** Returns the result of the oldest call, if that has an argument and has succeeded. The call is not taken. */
    Optional<T> arrived(K argument) {
        return Optional.ofNullable(started.peekFirst())
                .filter(first -> first.argument.equals(argument) && first.task.state() == Future.State.SUCCESS)
                .map(first -> first.task.resultNow());
    }

    /** Takes the oldest call, whose result has {@link #arrived}. */
    void skip() {
        window.ended(started.removeFirst().elapsedNs, false);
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
