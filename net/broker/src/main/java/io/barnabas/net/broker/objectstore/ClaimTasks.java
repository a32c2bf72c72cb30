package io.barnabas.net.broker.objectstore;

import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tasks that maintain the ownership. They start with the partitions, because a recovery uploads before its node serves. */
public final class ClaimTasks {

    private static final Logger LOG = LoggerFactory.getLogger(ClaimTasks.class);
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);

    /** Uploads and backups report an outage of the store sooner. A failure may also affect nothing but these tasks. */
    private static final Duration REPORTED_AFTER = Duration.ofMinutes(10);

    private final ClusterStorage storage;
    private final Job renewal = new Job("renewing the ownership of the remote storage", ownership -> {
        ClaimRenewal steps = new ClaimRenewal(ownership, System::nanoTime);
        return () -> {
            synchronized (ownership) {
                steps.tick();
            }
        };
    });
    private final Job work = new Job(
            "completing a change of the remote storage's owner",
            ownership -> new ClaimWork(ownership, Ownership.LEASE.plusSeconds(2))::tick);

    private interface Step {
        void run() throws IOException;
    }

    ClaimTasks(ClusterStorage storage) {
        this.storage = storage;
    }

    /** Each needs a thread. */
    public List<Task> all() {
        return List.of(
                renewal.task().hangsAfter(Duration.ofHours(1)), work.task().hangsAfter(Duration.ofDays(30)));
    }

    /** Why the last attempt of a task on this node failed. */
    Optional<String> failure() {
        return renewal.failure.or(() -> work.failure);
    }

    /** A task whose state begins anew in each directory. */
    private final class Job {

        private final String name;
        private final Function<Ownership, Step> steps;
        private Optional<Ownership> ownership = Optional.empty();
        private Step step = () -> {};
        private long workedNs = System.nanoTime();
        private boolean hasWarned;
        private volatile Optional<String> failure = Optional.empty();

        Job(String name, Function<Ownership, Step> steps) {
            this.name = name;
            this.steps = steps;
        }

        Task task() {
            return new Task(name, () -> failure.isPresent() ? AFTER_FAILURE : TICK, this::run);
        }

        private void run() throws IOException {
            Optional<Ownership> now = storage.ownership();
            if (!now.equals(ownership)) {
                ownership = now;
                step = now.map(steps).orElse(() -> {});
            }
            try {
                step.run();
                workedNs = System.nanoTime();
                failure = Optional.empty();
                if (hasWarned) {
                    hasWarned = false;
                    LOG.info("{} works again", name);
                }
            } catch (IOException e) {
                String cause = Causes.message(e);
                if (!hasWarned
                        && !(e instanceof ClaimChangedException)
                        && !Thread.currentThread().isInterrupted()) {
                    hasWarned = true;
                    LOG.warn("{} failed and will be retried: {}", name, cause);
                }
                failure = Optional.of(cause);
                if (System.nanoTime() - workedNs > REPORTED_AFTER.toNanos()) {
                    throw e;
                }
            }
        }
    }
}
