package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.Action;
import io.barnabas.chaos.rules.everything.PlanStep;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.everything.RandomPlan;
import io.barnabas.chaos.run.load.KafkaClients;
import io.barnabas.chaos.run.load.facts.Application;
import io.barnabas.chaos.run.load.facts.Clients;
import io.barnabas.chaos.run.load.facts.EndOffsetReader;
import io.barnabas.chaos.run.load.facts.OrderedWorker;
import io.barnabas.chaos.run.load.facts.QueueWorker;
import io.barnabas.chaos.run.load.facts.RevokedReader;
import io.barnabas.chaos.run.load.facts.SchemaWriter;
import io.barnabas.chaos.run.load.facts.TopicWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;

/** The clients that a plan's topics, features and steps ask for. */
final class PlanClients extends Clients {
    private static final Duration WRITER_PAUSE = Duration.ofMillis(125);
    private static final int ROW_CHANGES = 2;
    private static final int AGING_ROW_CHANGES = 20;

    private final RandomPlan plan;
    private final Clusters clusters;
    private final PlanLedger ledger;
    private final Optional<BusyLoad> load;
    private final BootstrapName name;
    private final SplittableRandom seeds;

    PlanClients(RandomPlan plan, Clusters clusters, Optional<BusyLoad> load) throws IOException {
        super(clusters.ledger());
        this.plan = plan;
        this.clusters = clusters;
        this.ledger = clusters.ledger();
        this.load = load;
        this.seeds = new SplittableRandom(plan.seed());
        this.name = new BootstrapName(clusters);
    }

    void start() {
        addProducers();
        plan.topics().forEach(this::addConsumers);
        add(
                Role.END_OFFSET_READER,
                "the reader of end offsets",
                () -> new EndOffsetReader(plan.topics(), primary(), ledger));
        for (PlanStep step : plan.stepsWith(Action.REVOKE)) {
            String user = Users.reader(step.topic());
            add(
                    Role.REVOKED_READER,
                    user,
                    () -> new RevokedReader(step.topic(), clusters.primary().cluster(), user, ledger));
        }
        if (plan.has(RandomPlan.Feature.SCHEMAS)) {
            SplittableRandom random = seeds.split();
            add(
                    Role.SCHEMA_WRITER,
                    SchemaWriter.NAME,
                    () -> new SchemaWriter(clusters.primary().registry(), ledger, random));
        }
        load.map(BusyLoad::traffic).ifPresent(traffic -> {
            add(Role.BUSY_LOAD, "the busy producer", traffic::writer);
            add(Role.BUSY_LOAD, "the busy group", traffic::committer);
        });
        resume();
    }

    private void addProducers() {
        KafkaClients kafka = clusters.standby().isPresent() ? primary().at(name.address()) : primary();
        int rowChanges = plan.aging().isScaled() ? AGING_ROW_CHANGES : ROW_CHANGES;
        for (PlanTopic topic : plan.topics()) {
            SplittableRandom random = seeds.split();
            TopicWriter.Options options = new TopicWriter.Options(
                    topic.name(), plan.codec(), plan.maxValueBytes(), 1, rowChanges, WRITER_PAUSE);
            add(Role.PRODUCER, options.name(), () -> new TopicWriter(topic, options, kafka, ledger, random));
        }
    }

    private void addConsumers(PlanTopic topic) {
        if (topic.has(PlanTopic.Feature.APPLICATION)) {
            add(
                    Role.APPLICATION,
                    Application.name(topic),
                    () -> new Application(topic, plan.aging(), primary(), ledger, ledger.excuses::add));
        }
        if (topic.has(PlanTopic.Feature.ORDER)) {
            for (int i = 0; i < 2; i++) {
                add(Role.QUEUE_WORKER, topic.queue(), () -> new OrderedWorker(topic, primary(), ledger));
            }
        } else if (topic.has(PlanTopic.Feature.QUEUE)) {
            add(Role.QUEUE_WORKER, topic.queue(), () -> new QueueWorker(topic, primary(), ledger));
        }
    }

    private KafkaClients primary() {
        return clusters.primary().application();
    }

    /** Moves the clients to the new primary, without waiting for them. */
    void followFailover(boolean forgetsProducers) {
        if (forgetsProducers) {
            forgetProducers();
        }
        requestRestart();
        if (forgetsProducers) {
            addProducers();
            resume();
        }
    }

    @Override
    public void close() throws IOException {
        super.close();
        name.close();
    }
}
