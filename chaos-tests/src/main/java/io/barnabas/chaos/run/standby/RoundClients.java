package io.barnabas.chaos.run.standby;

import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.run.load.KafkaClients;
import io.barnabas.chaos.run.load.facts.Clients;
import io.barnabas.chaos.run.load.facts.FactRecorder;
import io.barnabas.chaos.run.load.facts.GroupReader;
import io.barnabas.chaos.run.load.facts.TopicWriter;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** The topics of a standby run, and the clients of one round. Every round uses the same transactional ids and groups. */
final class RoundClients extends Clients {
    private static final PlanTopic ORDERS = topic("orders", 3);

    /** The transactions of two producers overlap in each partition. */
    private static final PlanTopic PAYMENTS = topic("payments", 2, PlanTopic.Feature.TRANSACTIONS);

    private static final PlanTopic PRICES = topic("prices", 1, PlanTopic.Feature.COMPACTION);

    /** Gets one record in each round. */
    static final PlanTopic IDLE = topic("idle", 1);

    static final List<PlanTopic> TOPICS = List.of(ORDERS, PAYMENTS, PRICES, IDLE);
    static final List<TopicPartition> PARTITIONS = partitions(TOPICS);
    static final List<TopicPartition> CONSUMED = partitions(List.of(ORDERS, PAYMENTS));

    private static final String SUBSCRIBING_GROUP = "billing";
    static final List<String> GROUPS = List.of(SUBSCRIBING_GROUP, "audit");

    /** So many that some are on their way to the standby whenever the source is killed. */
    private static final int ORDERS_AT_ONCE = 14;

    /** So many that the keys of rows repeat within a round. */
    private static final int ROW_CHANGES = 4;

    private static final int MAX_VALUE_BYTES = 20;
    private static final Duration PAUSE = Duration.ofMillis(80);
    private static final Duration LONGER_THAN_A_ROUND = Duration.ofDays(1);

    private final KafkaClients kafka;
    private final FactRecorder recorder;
    private final SplittableRandom seeds;
    private final List<GroupReader.Group> groups = GROUPS.stream()
            .map(name -> new GroupReader.Group(name, CONSUMED, name.equals(SUBSCRIBING_GROUP)))
            .toList();

    /** Starts the clients. */
    RoundClients(KafkaClients kafka, FactRecorder recorder, long seed) {
        super(recorder);
        this.kafka = kafka;
        this.recorder = recorder;
        this.seeds = new SplittableRandom(seed);
        addWriter(ORDERS, ORDERS.name(), ORDERS_AT_ONCE, PAUSE);
        addWriter(PAYMENTS, "payer-1", 1, PAUSE);
        addWriter(PAYMENTS, "payer-2", 1, PAUSE);
        addWriter(PRICES, PRICES.name(), 1, PAUSE);
        addWriter(IDLE, IDLE.name(), 1, LONGER_THAN_A_ROUND);
        for (GroupReader.Group group : groups) {
            add(Role.GROUP_READER, group.name(), () -> new GroupReader(group, kafka, recorder));
        }
        resume();
    }

    private void addWriter(PlanTopic topic, String id, int records, Duration pause) {
        TopicWriter.Options options = new TopicWriter.Options(id, "none", MAX_VALUE_BYTES, records, ROW_CHANGES, pause);
        SplittableRandom random = seeds.split();
        add(Role.PRODUCER, options.name(), () -> new TopicWriter(topic, options, kafka, recorder, random));
    }

    /** Returns the groups, with their progress in this round. */
    List<GroupReader.Group> groups() {
        return groups;
    }

    private static PlanTopic topic(String name, int partitions, PlanTopic.Feature... features) {
        return new PlanTopic(name, partitions, OptionalInt.empty(), OptionalInt.empty(), Set.of(features));
    }

    private static List<TopicPartition> partitions(List<PlanTopic> topics) {
        return topics.stream()
                .flatMap(topic -> IntStream.range(0, topic.partitions())
                        .mapToObj(index -> new TopicPartition(topic.name(), index)))
                .toList();
    }
}
