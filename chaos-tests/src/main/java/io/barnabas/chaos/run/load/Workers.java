package io.barnabas.chaos.run.load;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** The threads of some clients, in every kind of run. They start and stop together, and not again after that. */
public final class Workers {

    /** The task of one thread, which runs until {@link #stopped}. */
    @FunctionalInterface
    public interface Work {
        void run() throws Exception;
    }

    private final String name;
    private final int ease;
    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private volatile boolean stopped;

    /** @param ease the factor by which every pause is multiplied */
    public Workers(String name, int ease) {
        this.name = name;
        this.ease = ease;
    }

    public void start(Work work) {
        threads.add(Thread.ofPlatform()
                .name(name + "-" + threads.size())
                .daemon(true)
                .start(() -> run(work)));
    }

    /**
     * Starts a thread that runs one session after another. A session creates a client, uses it and closes it.
     *
     * @param between the pause after each session
     * @param isExpected whether a fault explains the error of a session; any other error ends the thread
     */
    public void startSessions(Duration between, Predicate<Exception> isExpected, Work session) {
        start(() -> {
            while (!stopped) {
                try {
                    session.run();
                } catch (Exception e) {
                    if (!isExpected.test(e)) {
                        throw e;
                    }
                }
                pause(between);
            }
        });
    }

    /** Keeps the first failure, since an error in a workload must not look like an idle cluster. */
    private void run(Work work) {
        try {
            work.run();
        } catch (Throwable e) {
            failure.compareAndSet(null, e);
        }
    }

    public boolean stopped() {
        return stopped;
    }

    /** Waits for a time, or until the workload is stopped. */
    public void pause(Duration time) {
        if (!stopped) {
            LockSupport.parkNanos(time.toNanos() * ease);
        }
    }

    /**
     * Signals all threads to stop, and waits for them.
     *
     * @throws IllegalStateException when one ended with an exception or does not end in time
     */
    public void stop(Duration timeout) throws InterruptedException {
        signalStop();
        long giveUp = System.nanoTime() + timeout.toNanos();
        for (Thread thread : threads) {
            if (!thread.join(Duration.ofNanos(Math.max(1, giveUp - System.nanoTime())))) {
                throw new IllegalStateException(thread.getName() + " did not end within " + timeout);
            }
        }
        Throwable cause = failure.get();
        if (cause != null) {
            throw new IllegalStateException("a client of workload " + name + " stopped unexpectedly: " + cause, cause);
        }
    }

    /** Signals all threads to stop, without waiting. */
    public void signalStop() {
        stopped = true;
        threads.forEach(LockSupport::unpark);
    }

    /** Interrupts all threads, without waiting. */
    public void interrupt() {
        stopped = true;
        threads.forEach(Thread::interrupt);
    }
}
