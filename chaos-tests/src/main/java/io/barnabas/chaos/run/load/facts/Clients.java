package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.run.load.Workers;
import io.barnabas.net.common.text.Causes;
import io.barnabas.tasks.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;

/** A set of running clients. They are restarted only after an error, as an application would be, or by the operator. */
public class Clients implements AutoCloseable {

    public enum Role {
        PRODUCER,
        /** Keeps running beside the new producer after a failover. */
        FORGOTTEN_PRODUCER,
        APPLICATION,
        SCHEMA_WRITER,
        GROUP_READER,
        QUEUE_WORKER,
        REVOKED_READER,
        END_OFFSET_READER,
        /** Is never paused. */
        BUSY_LOAD
    }

    private static final Duration RESTART_PAUSE = Duration.ofMillis(500);
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PROGRESS = Duration.ofSeconds(90);
    private static final Duration ABANDON_TIMEOUT = Duration.ofSeconds(90);

    /** Longer than all requests of a step take to time out. */
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(10);

    /** The errors, other than timeouts, after which a client of a healthy cluster must work. */
    private static final int MAX_RESTARTS = 5;

    private final FactRecorder recorder;
    private final List<Runner> runners = new ArrayList<>();
    private volatile boolean arePaused;
    private volatile boolean areAbandoned;

    public Clients(FactRecorder recorder) {
        this.recorder = recorder;
    }

    /**
     * Adds a client, which {@link #resume} starts.
     *
     * @param name the name under which it notes its progress
     */
    public void add(Role role, String name, Supplier<Client> instances) {
        runners.add(new Runner(role, name, instances));
    }

    /** Starts the clients that are stopped. */
    public void resume() {
        runners.stream().filter(runner -> runner.workers.stopped()).forEach(Runner::start);
    }

    /** Closes all clients, or starts them again, without waiting for them. */
    public void setPaused(boolean paused) {
        arePaused = paused;
    }

    /** Waits until paused clients are closed, so that none still retries a request. */
    public void awaitPause() throws InterruptedException {
        if (arePaused) {
            stop(Role.values());
            resume();
        }
    }

    /** Waits until a new request of each of these clients has succeeded, and returns a sentence for each that does not work. */
    public List<String> awaitProgress(Role... roles) throws InterruptedException {
        long sinceMs = recorder.nowMs();
        List<Runner> all = with(roles);
        all.forEach(runner -> runner.errors.clear());
        Predicate<Runner> hasFailed = runner -> runner.errors.size() > MAX_RESTARTS;
        Predicate<Runner> isWaiting = runner -> recorder.progressMs(runner.client) < sinceMs;
        Waits.INTERRUPTIBLE.until(PROGRESS, POLL, () -> all.stream().noneMatch(isWaiting.and(hasFailed.negate())));
        return all.stream().filter(isWaiting.or(hasFailed)).map(Runner::failure).toList();
    }

    /**
     * Waits until a request of every client has succeeded since it was added, however often it was restarted. Returns a sentence
     * for each that does not work.
     */
    public List<String> awaitFirstProgress() throws InterruptedException {
        Predicate<Runner> isWaiting = runner -> recorder.progressMs(runner.client) < runner.addedMs;
        Waits.INTERRUPTIBLE.until(PROGRESS, POLL, () -> runners.stream().noneMatch(isWaiting));
        return runners.stream().filter(isWaiting).map(Runner::failure).toList();
    }

    /** Leaves the present producers out of {@link #requestRestart}. */
    public void forgetProducers() {
        with(Role.PRODUCER).forEach(runner -> runner.role = Role.FORGOTTEN_PRODUCER);
    }

    /** Replaces the instances of the clients, without waiting for them. */
    public void requestRestart() {
        runners.forEach(runner -> runner.mustRestart = runner.role != Role.FORGOTTEN_PRODUCER);
    }

    /** Ends the forgotten producers, and restarts all other clients. */
    public void restartAll() throws InterruptedException {
        stop(Role.values());
        runners.removeAll(with(Role.FORGOTTEN_PRODUCER));
        resume();
    }

    /**
     * Stops these clients, and waits for them.
     *
     * @throws IllegalStateException when one has ended earlier, by an unexpected error
     */
    public void stop(Role... roles) throws InterruptedException {
        with(roles).forEach(runner -> runner.workers.signalStop());
        for (Runner runner : with(roles)) {
            runner.workers.stop(STOP_TIMEOUT);
        }
    }

    /** Ends all clients for good like killed processes, without waiting for their cluster. */
    public void abandon() throws InterruptedException {
        areAbandoned = true;
        runners.forEach(runner -> runner.workers.interrupt());
        for (Runner runner : runners) {
            runner.workers.stop(ABANDON_TIMEOUT);
        }
    }

    private List<Runner> with(Role... roles) {
        return runners.stream()
                .filter(runner -> List.of(roles).contains(runner.role))
                .toList();
    }

    @Override
    public void close() throws IOException {
        runners.forEach(runner -> runner.workers.signalStop());
    }

    /** Keeps one client running. */
    private final class Runner {

        final String client;
        final Supplier<Client> clients;
        final long addedMs = recorder.nowMs();
        final Collection<String> errors = new ConcurrentLinkedQueue<>();
        Role role;
        volatile boolean mustRestart;
        Workers workers;

        Runner(Role role, String client, Supplier<Client> clients) {
            this.client = client;
            this.role = role;
            this.clients = clients;
            this.workers = new Workers(client, 1);
            workers.signalStop();
        }

        void start() {
            Workers started = new Workers(client, 1);
            workers = started;
            started.startSessions(RESTART_PAUSE, this::noteError, () -> runInstance(started));
        }

        boolean isPaused() {
            return arePaused && role != Role.BUSY_LOAD;
        }

        void runInstance(Workers own) throws InterruptedException, ExecutionException {
            if (isPaused()) {
                return;
            }
            mustRestart = false;
            try (Client instance = clients.get()) {
                try {
                    while (!own.stopped() && !mustRestart && !isPaused()) {
                        instance.step();
                    }
                } finally {
                    if (areAbandoned) {
                        instance.abandon();
                    }
                }
            }
        }

        String failure() {
            return client + " does not work"
                    + errors.stream()
                            .reduce((_, last) -> last)
                            .map(last -> " after " + errors.size() + " restarts: " + last)
                            .orElse("");
        }

        /** Returns whether a fault may explain the error. */
        boolean noteError(Exception error) {
            if (!(error instanceof RetriableException || error.getCause() instanceof RetriableException)) {
                errors.add(Causes.message(error));
            }
            return error instanceof KafkaException
                    || error instanceof ExecutionException
                    || error instanceof IllegalStateException
                    || (areAbandoned && error instanceof InterruptedException);
        }
    }
}
