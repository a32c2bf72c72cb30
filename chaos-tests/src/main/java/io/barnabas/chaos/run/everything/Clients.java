package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.run.load.KafkaClients;
import io.barnabas.chaos.run.load.Workers;
import io.barnabas.net.common.text.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;

/** The clients that run during a plan. They are restarted only after an error, as an application would be, or by the operator. */
final class Clients implements AutoCloseable {

    /** A step of a client, which is repeated until the plan ends. */
    interface Client extends AutoCloseable {
        /**
         * Does a small part of the client's work.
         *
         * @throws KafkaException when the client must be restarted
         */
        void step() throws InterruptedException, ExecutionException;

        @Override
        void close();
    }

    enum Role {
        PRODUCER,
        /** Keeps running beside the new producer after a failover. */
        FORGOTTEN_PRODUCER,
        APPLICATION,
        SCHEMA_WRITER,
        QUEUE_WORKER,
        REVOKED_READER,
        END_OFFSET_READER,
        /** Is never paused. */
        BUSY_LOAD
    }

    private static final Duration RESTART_PAUSE = Duration.ofMillis(500);
    private static final Duration PROGRESS = Duration.ofSeconds(90);

    /** Longer than all requests of a step take to time out. */
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(10);

    /** The errors, other than timeouts, after which a client of a healthy cluster must work. */
    private static final int MAX_RESTARTS = 5;

    private final RandomPlan plan;
    private final Clusters clusters;
    private final Optional<BusyLoad> load;
    private final BootstrapName name;
    private final SplittableRandom seeds;
    private final List<Runner> runners = new ArrayList<>();
    private volatile boolean arePaused;

    Clients(RandomPlan plan, Clusters clusters, Optional<BusyLoad> load) throws IOException {
        this.load = load;
        this.plan = plan;
        this.clusters = clusters;
        this.seeds = new SplittableRandom(plan.seed());
        this.name = new BootstrapName(clusters);
    }

    void start() {
        PlanLedger ledger = clusters.ledger();
        addProducers();
        for (PlanTopic topic : plan.topics()) {
            if (topic.has(PlanTopic.Feature.APPLICATION)) {
                runners.add(new Runner(
                        Role.APPLICATION,
                        Application.name(topic),
                        () -> new Application(topic, plan.aging(), primary(), ledger)));
            }
            if (topic.has(PlanTopic.Feature.ORDER)) {
                for (int i = 0; i < 2; i++) {
                    runners.add(new Runner(
                            Role.QUEUE_WORKER, topic.queue(), () -> new OrderedWorker(topic, primary(), ledger)));
                }
            } else if (topic.has(PlanTopic.Feature.QUEUE)) {

                runners.add(
                        new Runner(Role.QUEUE_WORKER, topic.queue(), () -> new QueueWorker(topic, primary(), ledger)));
            }
        }
        runners.add(new Runner(
                Role.END_OFFSET_READER,
                "the reader of end offsets",
                () -> new EndOffsetReader(plan, primary(), ledger)));
        for (PlanStep step : plan.stepsWith(Action.REVOKE)) {
            runners.add(new Runner(
                    Role.REVOKED_READER,
                    Users.reader(step.topic()),
                    () -> new RevokedReader(step.topic(), clusters.primary().cluster(), ledger)));
        }
        if (plan.has(RandomPlan.Feature.SCHEMAS)) {
            SplittableRandom random = seeds.split();
            runners.add(new Runner(
                    Role.SCHEMA_WRITER,
                    SchemaWriter.NAME,
                    () -> new SchemaWriter(clusters.primary().cluster(), ledger, random)));
        }
        load.ifPresent(busy -> {
            runners.add(new Runner(Role.BUSY_LOAD, "the busy producer", () -> busy.new Writer()));
            runners.add(new Runner(Role.BUSY_LOAD, "the busy group", () -> busy.new Committer()));
        });
        resume();
    }

    private void addProducers() {
        KafkaClients kafka = clusters.standby().isPresent() ? primary().at(name.address()) : primary();
        for (PlanTopic topic : plan.topics()) {
            SplittableRandom random = seeds.split();
            runners.add(new Runner(
                    Role.PRODUCER,
                    TopicWriter.name(topic),
                    () -> new TopicWriter(plan, topic, kafka, clusters.ledger(), random)));
        }
    }

    /** Starts the clients that are stopped. */
    void resume() {
        runners.stream().filter(runner -> runner.workers.stopped()).forEach(Runner::start);
    }

    private KafkaClients primary() {
        return clusters.primary().application();
    }

    /** Closes all clients, or starts them again, without waiting for them. */
    void setPaused(boolean paused) {
        arePaused = paused;
    }

    /** Waits until paused clients are closed, so that none still retries a request. */
    void awaitPause() throws InterruptedException {
        if (arePaused) {
            stop(Role.values());
            resume();
        }
    }

    /** Waits until a new request of each of these clients has succeeded, and returns a sentence for each that does not work. */
    List<String> awaitProgress(Role... roles) throws InterruptedException {
        PlanLedger ledger = clusters.ledger();
        long sinceMs = ledger.nowMs();
        List<Runner> all = with(roles);
        all.forEach(runner -> runner.errors.clear());
        Predicate<Runner> hasFailed = runner -> runner.errors.size() > MAX_RESTARTS;
        Predicate<Runner> isWaiting = runner -> ledger.progressMs.getOrDefault(runner.client, -1L) < sinceMs;
        ledger.await(PROGRESS, () -> all.stream().noneMatch(isWaiting.and(hasFailed.negate())));
        return all.stream()
                .filter(isWaiting.or(hasFailed))
                .map(runner -> runner.client + " does not work"
                        + runner.errors.stream()
                                .reduce((_, last) -> last)
                                .map(last -> " after " + runner.errors.size() + " restarts: " + last)
                                .orElse(""))
                .toList();
    }

    /** Moves the clients to the new primary, without waiting for them. */
    void followFailover(boolean forgetsProducers) {
        if (forgetsProducers) {
            with(Role.PRODUCER).forEach(runner -> runner.role = Role.FORGOTTEN_PRODUCER);
        }
        runners.forEach(runner -> runner.mustRestart = runner.role != Role.FORGOTTEN_PRODUCER);
        if (forgetsProducers) {
            addProducers();
            resume();
        }
    }

    /** Ends the forgotten producers, and restarts all other clients. */
    void restartAll() throws InterruptedException {
        stop(Role.values());
        runners.removeAll(with(Role.FORGOTTEN_PRODUCER));
        resume();
    }

    /**
     * Stops these clients, and waits for them.
     *
     * @throws IllegalStateException when one has ended earlier, by an unexpected error
     */
    void stop(Role... roles) throws InterruptedException {
        with(roles).forEach(runner -> runner.workers.signalStop());
        for (Runner runner : with(roles)) {
            runner.workers.stop(STOP_TIMEOUT);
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
        name.close();
    }

    /** Keeps one client running. */
    private final class Runner {

        final String client;
        final Supplier<Client> clients;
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
                while (!own.stopped() && !mustRestart && !isPaused()) {
                    instance.step();
                }
            }
        }

        /** Returns whether a fault may explain the error. */
        boolean noteError(Exception error) {
            if (!(error instanceof RetriableException || error.getCause() instanceof RetriableException)) {
                errors.add(Causes.message(error));
            }
            return error instanceof KafkaException
                    || error instanceof ExecutionException
                    || error instanceof IllegalStateException;
        }
    }
}
