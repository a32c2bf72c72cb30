package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;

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
        QUEUE_WORKER,
        OTHER
    }

    private static final Duration RESTART_PAUSE = Duration.ofMillis(500);
    private static final Duration FIRST_WRITE = Duration.ofSeconds(90);

    private final RandomPlan plan;
    private final Clusters clusters;
    private final BootstrapName name;
    private final SplittableRandom seeds;
    private final List<Runner> runners = new ArrayList<>();

    Clients(RandomPlan plan, Clusters clusters) throws IOException {
        this.plan = plan;
        this.clusters = clusters;
        this.seeds = new SplittableRandom(plan.seed());
        this.name = new BootstrapName(clusters);
    }

    /** Returns the settings of all clients, with timeouts that are shorter than a fault. */
    static Map<String, Object> settings(String bootstrap, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "bootstrap.servers", bootstrap,
                "request.timeout.ms", 4_000,
                "socket.connection.setup.timeout.ms", 1_000,
                "socket.connection.setup.timeout.max.ms", 2_000,
                "metadata.max.age.ms", 2_000,
                "enable.metrics.push", false));
        settings.putAll(more);
        return settings;
    }

    void start() {
        Ledger ledger = clusters.ledger();
        addProducers();
        for (PlanTopic topic : plan.topics()) {
            if (topic.has(PlanTopic.Feature.APPLICATION)) {
                runners.add(new Runner(Role.OTHER, () -> new Application(topic, primary())));
            }
            if (topic.has(PlanTopic.Feature.QUEUE)) {
                Set<String> taken = ledger.taken(topic.name());
                runners.add(new Runner(Role.QUEUE_WORKER, () -> new QueueWorker(topic, primary(), taken)));
            }
        }
        runners.add(new Runner(Role.OTHER, () -> new EndOffsetReader(plan, primary(), ledger)));
        if (plan.has(RandomPlan.Feature.SCHEMAS)) {
            SplittableRandom random = seeds.split();
            runners.add(new Runner(
                    Role.OTHER, () -> new SchemaWriter(clusters.primary().cluster(), ledger, random)));
        }
        resume();
    }

    private void addProducers() {
        String bootstrap = clusters.standby().isPresent() ? name.address() : primary();
        for (PlanTopic topic : plan.topics()) {
            SplittableRandom random = seeds.split();
            runners.add(new Runner(
                    Role.PRODUCER, () -> new TopicWriter(plan, topic, bootstrap, clusters.ledger(), random)));
        }
    }

    /** Starts the clients that are stopped. */
    void resume() {
        runners.stream().filter(runner -> runner.mustStop).forEach(Runner::start);
    }

    private String primary() {
        return clusters.primary().cluster().bootstrap();
    }

    /** Waits until each topic's producer has a new acknowledgement, and returns the topics without one. */
    List<String> awaitWrites() throws InterruptedException {
        Ledger ledger = clusters.ledger();
        long sinceMs = ledger.nowMs();
        List<String> waiting =
                new ArrayList<>(plan.topics().stream().map(PlanTopic::name).toList());
        ledger.await(FIRST_WRITE, () -> {
            waiting.removeIf(topic -> ledger.acknowledged(topic).anyMatch(write -> write.sentMs() >= sinceMs));
            return waiting.isEmpty();
        });
        return waiting;
    }

    /** Moves the clients to the new primary, without waiting for them. */
    void followFailover(boolean forgetsProducers) {
        if (forgetsProducers) {
            with(Role.PRODUCER).forEach(runner -> runner.role = Role.FORGOTTEN_PRODUCER);
        }
        with(Role.PRODUCER, Role.QUEUE_WORKER, Role.OTHER).forEach(runner -> runner.mustRestart = true);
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
        with(roles).forEach(runner -> runner.mustStop = true);
        for (Runner runner : with(roles)) {
            runner.await();
        }
    }

    private List<Runner> with(Role... roles) {
        return runners.stream()
                .filter(runner -> List.of(roles).contains(runner.role))
                .toList();
    }

    @Override
    public void close() throws IOException {
        runners.forEach(runner -> runner.mustStop = true);
        name.close();
    }

    /** Keeps one client running. */
    private static final class Runner {

        final Supplier<Client> clients;
        Role role;
        volatile boolean mustStop = true;
        volatile boolean mustRestart;
        CompletableFuture<Void> end = CompletableFuture.completedFuture(null);

        Runner(Role role, Supplier<Client> clients) {
            this.role = role;
            this.clients = clients;
        }

        void start() {
            mustStop = false;
            end = CompletableFuture.runAsync(
                    this::run, task -> Thread.ofPlatform().daemon().start(task));
        }

        void run() {
            try {
                while (!mustStop) {
                    mustRestart = false;
                    try (Client client = clients.get()) {
                        while (!mustStop && !mustRestart) {
                            client.step();
                        }
                    } catch (KafkaException | ExecutionException | IllegalStateException e) {
                        Thread.sleep(RESTART_PAUSE);
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("a client was interrupted", e);
            }
        }

        void await() throws InterruptedException {
            try {
                end.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("a client has ended: " + e.getCause(), e);
            }
        }
    }
}
