package io.barnabas.net.broker.objectstore;

import io.barnabas.log.store.ObjectStore;
import io.barnabas.net.broker.objectstore.Usage.Call;
import io.barnabas.net.broker.objectstore.Usage.Count;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A store that gives each call of another store a thread of its own and a deadline, and counts the calls. A mount or a
 * server that hangs holds that thread, never the caller.
 */
public final class GuardedStore implements ObjectStore {
    /** The time that each call has. A second per megabyte is added, and a tenth per object that is deleted. */
    static final Duration DEADLINE = Duration.ofSeconds(30);

    /** Not virtual: hashing and disk reads would hold the few carriers that Raft and the replicas need too. */
    private static final ThreadFactory THREADS =
            Thread.ofPlatform().daemon().name("storage-", 0).factory();

    /** While this many calls hang beyond their deadline, further ones are refused. */
    static final int MAX_STUCK = 32;

    private static final int DELETIONS_PER_CALL = 100;

    private final ObjectStore store;
    private final Duration deadline;
    private final Set<Thread> overdue = ConcurrentHashMap.newKeySet();
    private final Map<Call, Count> counts = new ConcurrentHashMap<>();

    interface Work<T> {
        T run(StreamGate gate) throws IOException;
    }

    public GuardedStore(ObjectStore store) {
        this(store, DEADLINE);
    }

    GuardedStore(ObjectStore store, Duration deadline) {
        this.store = store;
        this.deadline = deadline;
    }

    public Usage usage() {
        return new Usage(Map.copyOf(counts));
    }

    @Override
    public void put(String key, Content content) throws IOException {
        long size = content.size();
        call(Call.PUT, 1, timeFor(deadline, size), _ -> size, gate -> {
            store.put(key, gate.around(content));
            return size;
        });
    }

    @Override
    public Optional<Versioned> get(String key) throws IOException {
        return call(
                Call.GET,
                1,
                deadline,
                found -> found.map(object -> object.bytes().remaining()).orElse(0),
                _ -> store.get(key));
    }

    @Override
    public Optional<String> replace(String key, Optional<String> version, byte[] bytes) throws IOException {
        // What is written must be readable.
        Transfers.requireSmall(key, bytes.length);
        return call(
                Call.REPLACE,
                1,
                timeFor(deadline, bytes.length),
                written -> written.isPresent() ? bytes.length : 0,
                _ -> store.replace(key, version, bytes));
    }

    @Override
    public void read(String key, long position, long length, OutputStream into) throws IOException {
        call(Call.READ, 1, timeFor(deadline, length), _ -> length, gate -> {
            store.read(key, position, length, gate.around(into));
            return length;
        });
    }

    @Override
    public List<Listed> list(String directory) throws IOException {
        return listAfter(directory, "", _ -> true, () -> {});
    }

    @Override
    public List<Listed> listAfter(String directory, String name, Predicate<Listed> filter, Runnable onProgress)
            throws IOException {
        return call(
                Call.LIST,
                1,
                deadline,
                _ -> 0,
                gate -> store.listAfter(directory, name, filter, () -> {
                    gate.noteProgress();
                    onProgress.run();
                }));
    }

    @Override
    public void delete(Collection<String> keys) throws IOException {
        List<String> all = List.copyOf(keys);
        for (int from = 0; from < all.size(); from += DELETIONS_PER_CALL) {
            List<String> some = all.subList(from, Math.min(all.size(), from + DELETIONS_PER_CALL));
            call(Call.DELETE, some.size(), deadline.plusMillis(100L * some.size()), _ -> 0, _ -> {
                store.delete(some);
                return some;
            });
        }
    }

    @Override
    public void discardUnfinished(String directory) throws IOException {
        call(Call.LIST, 1, deadline, _ -> 0, _ -> {
            store.discardUnfinished(directory);
            return directory;
        });
    }

    static Duration timeFor(Duration deadline, long bytes) {
        return deadline.plusMillis(bytes / 1000);
    }

    private <T> T call(Call call, int requests, Duration time, ToLongFunction<T> bytes, Work<T> work)
            throws IOException {
        long moved = 0;
        int failures = 0;
        try {
            T result = run(time, work);
            moved = bytes.applyAsLong(result);
            return result;
        } catch (NoSuchFileException e) {
            throw e;
        } catch (IOException e) {
            failures = 1;
            throw e;
        } finally {
            counts.merge(call, new Count(requests, failures, moved), Count::plus);
        }
    }

    /** Runs work on a thread of its own, and waits for it until it has made no progress within the given time. */
    <T> T run(Duration time, Work<T> work) throws IOException {
        overdue.removeIf(thread -> !thread.isAlive());
        if (overdue.size() >= MAX_STUCK) {
            throw new IOException("the store does not respond: " + overdue.size() + " earlier calls are still pending");
        }
        StreamGate gate = new StreamGate();
        FutureTask<T> task = new FutureTask<>(() -> work.run(gate));
        Thread thread = THREADS.newThread(task);
        thread.start();
        try {
            while (true) {
                try {
                    return task.get(gate.left(time).toNanos(), TimeUnit.NANOSECONDS);
                } catch (TimeoutException e) {
                    if (!gate.left(time).isPositive()) {
                        throw e;
                    }
                }
            }
        } catch (TimeoutException e) {
            abandon(thread, gate);
            throw new IOException("the store did not respond within " + time.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            abandon(thread, gate);
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the store");
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case IOException cause -> throw cause;
                case UncheckedIOException cause -> throw new IOException(cause.getMessage(), cause);
                case RuntimeException cause -> throw cause;
                case null, default -> throw new IOException("the store's client failed: " + e.getCause(), e);
            }
        }
    }

    private void abandon(Thread thread, StreamGate gate) {
        gate.shut(thread);
        overdue.add(thread);
    }
}
