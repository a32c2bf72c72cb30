package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.net.Causes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;

/** The clients that run during a plan. They are restarted only after an error, as an application would be. */
final class Clients implements AutoCloseable {

    /** A step of a client, which is repeated until the plan ends. */
    interface Client extends AutoCloseable {
        /** @throws KafkaException when the client must be restarted */
        void step() throws InterruptedException, ExecutionException;

        @Override
        void close();
    }

    private static final Duration RESTART_PAUSE = Duration.ofMillis(500);

    private final RandomPlan plan;
    private final Site site;
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isStopping;

    Clients(RandomPlan plan, Site site) {
        this.plan = plan;
        this.site = site;
    }

    /** Returns the settings of all clients, with timeouts that are shorter than a fault. */
    static Map<String, Object> settings(ChaosCluster cluster, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "bootstrap.servers", cluster.bootstrap(),
                "request.timeout.ms", 4_000,
                "socket.connection.setup.timeout.ms", 1_000,
                "socket.connection.setup.timeout.max.ms", 2_000,
                "metadata.max.age.ms", 2_000,
                "enable.metrics.push", false));
        settings.putAll(more);
        return settings;
    }

    /** Returns the command that creates a topic. */
    static String creation(PlanTopic topic) {
        return "topic create " + topic.name() + " --partitions " + topic.partitions() + " --replication-factor "
                + topic.replicas()
                + settings(topic).entrySet().stream()
                        .map(setting -> " --config " + setting)
                        .collect(Collectors.joining());
    }

    private static Map<String, String> settings(PlanTopic topic) {
        Map<String, String> settings =
                new TreeMap<>(Map.of("min.insync.replicas", Integer.toString(topic.minInsync())));
        if (topic.has(PlanTopic.Feature.COMPACTION)) {
            settings.putAll(
                    Map.of("cleanup.policy", "compact", "segment.ms", "5000", "min.cleanable.dirty.ratio", "0.01"));
        }
        if (topic.has(PlanTopic.Feature.DELAY)) {
            settings.put("delay.enable", "true");
        }
        return settings;
    }

    /** Creates the topics and starts the clients. */
    void start() throws InterruptedException {
        List<NewTopic> topics = new ArrayList<>();
        for (PlanTopic topic : plan.topics()) {
            topics.add(
                    new NewTopic(topic.name(), topic.partitions(), (short) topic.replicas()).configs(settings(topic)));
            if (topic.has(PlanTopic.Feature.APPLICATION)) {
                topics.add(new NewTopic(topic.copies(), 1, (short) topic.replicas()));
            }
        }
        try (Admin admin = site.cluster().admin()) {
            admin.createTopics(topics).all().get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot create the topics: " + Causes.message(e), e);
        }
        SplittableRandom seeds = new SplittableRandom(plan.seed());
        for (PlanTopic topic : plan.topics()) {
            SplittableRandom random = seeds.split();
            keepRunning(() -> new TopicWriter(plan, topic, site, random));
            if (topic.has(PlanTopic.Feature.APPLICATION)) {
                keepRunning(() -> new Application(topic, site.cluster()));
            }
        }
        keepRunning(() -> new EndOffsetReader(plan, site));
    }

    private void keepRunning(Supplier<Client> clients) {
        threads.add(Thread.ofPlatform().daemon().start(() -> {
            try {
                while (!isStopping) {
                    try (Client client = clients.get()) {
                        while (!isStopping) {
                            client.step();
                        }
                    } catch (KafkaException | ExecutionException | IllegalStateException e) {
                        Thread.sleep(RESTART_PAUSE);
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    /** Stops the clients, and waits for them. */
    void stop() throws InterruptedException {
        close();
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @Override
    public void close() {
        isStopping = true;
    }
}
