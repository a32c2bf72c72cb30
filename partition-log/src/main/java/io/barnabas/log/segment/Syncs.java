package io.barnabas.log.segment;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs fsyncs whose order does not matter side by side, as far as other threads are free. */
public final class Syncs {

    /** Leaves all syncs to the caller, one after the other. */
    public static final Executor NO_HELPERS = _ -> {};

    private Syncs() {}

    /** An fsync of a file or a directory. */
    @FunctionalInterface
    public interface Sync {
        void run() throws IOException;
    }

    /**
     * Returns when all syncs have ended. The caller runs those that no helper has begun, so it never waits for a free thread.
     * After a failure, no further one begins.
     *
     * @throws IOException the first failure that may have lost data, or else the first one
     */
    static void runAll(List<Sync> syncs, Executor helpers) throws IOException {
        List<Job> jobs = new ArrayList<>(syncs.size());
        AtomicBoolean hasFailed = new AtomicBoolean();
        syncs.forEach(sync -> jobs.add(new Job(sync, hasFailed)));
        for (int i = 1; i < jobs.size(); i++) {
            helpers.execute(jobs.get(i));
        }
        jobs.forEach(Job::run);
        Throwable worst = null;
        for (Job job : jobs) {
            Throwable failure = job.ended.join();
            if (worst == null || failure != null && DiskFault.isHarmless(worst) && !DiskFault.isHarmless(failure)) {
                worst = failure;
            }
        }
        switch (worst) {
            case null -> {}
            case IOException e -> throw e;
            case RuntimeException e -> throw e;
            default -> throw (Error) worst;
        }
    }

    /** A sync that only the first of the threads that try runs. */
    private static final class Job implements Runnable {

        private final Sync sync;
        private final AtomicBoolean hasFailed;
        private final AtomicBoolean isTaken = new AtomicBoolean();

        /** Completes with the failure, or with null. */
        private final CompletableFuture<@Nullable Throwable> ended = new CompletableFuture<>();

        Job(Sync sync, AtomicBoolean hasFailed) {
            this.sync = sync;
            this.hasFailed = hasFailed;
        }

        @Override
        public void run() {
            if (!isTaken.getAndSet(true)) {
                try {
                    if (!hasFailed.get()) {
                        sync.run();
                    }
                    ended.complete(null);
                } catch (IOException | RuntimeException | Error e) {
                    hasFailed.set(true);
                    ended.complete(e);
                }
            }
        }
    }
}
