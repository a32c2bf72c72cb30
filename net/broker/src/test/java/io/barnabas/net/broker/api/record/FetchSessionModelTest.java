package io.barnabas.net.broker.api.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.PartitionReplica.Acks;
import io.barnabas.log.PartitionReplica.Leadership;
import io.barnabas.metadata.rules.MetadataCommand;
import io.barnabas.metadata.rules.access.AccessRule;
import io.barnabas.metadata.rules.access.AccessRules;
import io.barnabas.metadata.rules.access.Operation;
import io.barnabas.metadata.rules.access.ResourceKind;
import io.barnabas.metadata.rules.access.ResourcePattern;
import io.barnabas.metadata.rules.image.FeatureLevels;
import io.barnabas.net.broker.connection.testing.FakeBroker;
import io.barnabas.net.broker.connection.testing.FakeReplica;
import io.barnabas.net.broker.connection.testing.Requests;
import io.barnabas.net.broker.security.access.AccessControl;
import io.barnabas.net.broker.security.login.Identity;
import io.barnabas.seeds.Seeds;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Changes the cluster and the consumer at random. After each fetch of a session, the consumer has to know exactly what a fetch
 * without a session, which reads every partition, would have told it.
 */
class FetchSessionModelTest {

    private static final int STEPS = 6_000;
    private static final int PARTITIONS = 3;
    private static final List<String> TOPICS = List.of("a", "b");
    private static final int OTHER_NODE = 2;
    private static final int BATCH_BYTES = Requests.batch(1).sizeInBytes();

    @TempDir
    Path directory;

    private final long seed = Seeds.draw();
    private final SplittableRandom random = new SplittableRandom(seed);
    private AccessRules rules = AccessRules.NONE;
    private final AccessControl control =
            new AccessControl(new AccessControl.Settings(true, Set.of(), true), () -> rules);

    /** The session's partitions, those first that were served longest ago. */
    private final Map<TopicPartition, FetchPartition> positions = new LinkedHashMap<>();
    /** The bounds that the consumer was told last. */
    private final Map<TopicPartition, Told> known = new HashMap<>();

    private FakeBroker broker;
    private SessionConsumer consumer;

    private record Told(int error, int bytes, int readReplica, long highWatermark, long stable, long start) {
        static Told of(PartitionData data) {
            return new Told(
                    data.errorCode(),
                    data.records().sizeInBytes(),
                    data.preferredReadReplica(),
                    data.highWatermark(),
                    data.lastStableOffset(),
                    data.logStartOffset());
        }

        Told onlyBounds() {
            return new Told(0, 0, -1, highWatermark, stable, start);
        }

        boolean endsTheWait() {
            return !equals(onlyBounds());
        }
    }

    @Test
    void aSessionMissesNothing() throws IOException {
        Map<String, String> byRack =
                Map.of("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector");
        try (FakeBroker opened = new FakeBroker(directory, FakeBroker.settings(byRack))) {
            broker = opened;
            consumer = new SessionConsumer(broker);
            broker.quorum().apply(new MetadataCommand.RaiseFeatureLevel(FeatureLevels.NEWEST));
            for (String topic : TOPICS) {
                create(topic);
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    seek(new TopicPartition(topic, partition), 0, -1);
                }
            }
            for (int step = 0; step < STEPS; step++) {
                step("step " + step + " of seed " + seed, step > 0 && random.nextBoolean());
            }
            consumer.reconnect();
            assertThat(broker.partitions().fakes())
                    .allMatch(replica -> replica.waiting() == 0 && replica.openSlices() == 0);
        }
    }

    private void step(String name, boolean waits) throws IOException {
        for (int changes = random.nextInt(3); changes > 0; changes--) {
            switch (random.nextInt(8)) {
                case 0 -> changeCluster();
                case 1, 2 -> changeConsumer();
                default -> changeReplica();
            }
        }
        consumer.access = control.of(Identity.of("User:reader"), new InetSocketAddress("127.0.0.1", 1));
        CompletableFuture<FetchResponseData> answer = consumer.send(waits);
        consumer.runTasks();
        if (!answer.isDone() && random.nextInt(20) == 0) {
            answer.cancel(false);
            return;
        } else if (!answer.isDone()) {
            changeReplica();
            consumer.runTasks();
        }
        Map<TopicPartition, Told> expected = new LinkedHashMap<>();
        consumer.receive(consumer.sendWithoutSession(positions))
                .forEach((partition, data) -> expected.put(partition, Told.of(data)));
        assertThat(answer.isDone())
                .as("whether the fetch is answered in %s, with %s", name, expected)
                .isEqualTo(!waits || expected.values().stream().anyMatch(Told::endsTheWait));
        consumer.hurry();

        Map<TopicPartition, Told> told = new HashMap<>(known);
        consumer.receive(answer).forEach((partition, data) -> told.put(partition, Told.of(data)));
        assertThat(told).as(name).isEqualTo(expected);
        expected.forEach(this::consume);
    }

    private void consume(TopicPartition partition, Told told) {
        known.put(partition, told.onlyBounds());
        long offset = positions.get(partition).fetchOffset();
        if (told.bytes() > 0) {
            positions.put(partition, positions.remove(partition));
            // A consumer may also drop the records, and then fetches them again without naming the partition.
            if (random.nextInt(5) > 0) {
                seek(partition, offset + told.bytes() / BATCH_BYTES, -1);
            }
        } else if (told.endsTheWait() && random.nextBoolean()) {
            recover(partition);
        }
    }

    /** Removes the cause of an error, so that most fetches have none and wait. */
    private void recover(TopicPartition partition) {
        rules = AccessRules.NONE;
        FakeReplica replica = broker.fake(partition.topic(), partition.partition());
        replica.breakReads(null);
        replica.followerAt(-1);
        replica.lead(new Leadership(FakeBroker.ID, replica.leadership().epoch(), true));
        seek(
                partition,
                replica.offsets().logStartOffset(),
                random.nextBoolean() ? replica.leadership().epoch() : -1);
    }

    private void seek(TopicPartition partition, long offset, int leaderEpoch) {
        FetchPartition wanted = Requests.wanted(partition.partition(), offset)
                .setCurrentLeaderEpoch(leaderEpoch)
                .setPartitionMaxBytes(random.nextInt(8 * BATCH_BYTES));
        positions.put(partition, wanted);
        consumer.want(partition.topic(), wanted);
    }

    private TopicPartition anyPartition() {
        return new TopicPartition(TOPICS.get(random.nextInt(TOPICS.size())), random.nextInt(PARTITIONS));
    }

    private FakeReplica anyReplica() {
        TopicPartition partition = anyPartition();
        return broker.fake(partition.topic(), partition.partition());
    }

    /** Makes a change that has to wake a waiting fetch. */
    private void changeReplica() throws IOException {
        FakeReplica replica = anyReplica();
        int epoch = replica.leadership().epoch();
        long committed = replica.offsets().highWatermark();
        switch (random.nextInt(40)) {
            case 0 -> replica.lead(new Leadership(OTHER_NODE, epoch + 1, false));
            case 1 -> replica.lead(new Leadership(FakeBroker.ID, epoch + 1, true));
            case 2 -> replica.breakReads("the disk has failed");
            case 3 -> replace(replica);
            case 4, 5, 6 -> replica.trimTo(random.nextLong(committed + 1));
            case 7, 8 -> replica.stableAt(committed);
            case 9, 10, 11, 12 -> replica.stableAt(Long.MAX_VALUE);
            case 13 -> replica.hold();
            case 14, 15, 16, 17 -> replica.commit();
            default -> replica.append(Requests.batch(1).buffer(), Acks.LEADER);
        }
    }

    /** Replaces a replica without a change of its topic, as a move to another disk or a repair does. */
    private void replace(FakeReplica replica) throws IOException {
        broker.partitions().remove(replica.partitionId());
        Files.delete(directory.resolve(replica.partitionId() + ".log"));
        // Any new image makes the broker add the replicas that it lacks.
        UUID unrelated = broker.createTopicElsewhere("unrelated", OTHER_NODE).id();
        broker.quorum().apply(new MetadataCommand.DeleteTopic(unrelated));
    }

    /** Makes a change that no replica reports. */
    private void changeCluster() {
        String topic = anyPartition().topic();
        switch (random.nextInt(8)) {
            case 0 -> {
                broker.quorum()
                        .apply(new MetadataCommand.DeleteTopic(broker.quorum()
                                .image()
                                .topic(topic)
                                .orElseThrow()
                                .id()));
                create(topic);
            }
            case 1 -> {
                ResourcePattern pattern = new ResourcePattern(ResourceKind.TOPIC, false, topic);
                rules = rules.with(
                        List.of(new AccessRule(pattern, "User:reader", AccessRule.ANY, Operation.READ, false)),
                        List.of());
            }
            case 2 -> {
                int node = random.nextInt(1, 3);
                long epoch = broker.quorum().image().node(node).orElseThrow().epoch();
                broker.quorum().apply(new MetadataCommand.FenceNode(node, epoch));
            }
            case 3, 4 -> {
                broker.register(FakeBroker.ID, 9091);
                broker.register(OTHER_NODE, 9092);
            }
            default -> anyReplica().followerAt(Long.MAX_VALUE);
        }
    }

    private void changeConsumer() {
        TopicPartition partition = anyPartition();
        switch (random.nextInt(10)) {
            case 0 -> consumer.isolation = IsolationLevel.values()[random.nextInt(2)];
            case 1 -> consumer.rack = List.of("", "rack-1", "rack-2").get(random.nextInt(3));
            case 2 -> consumer.reconnect();
            case 3, 4 -> consumer.maxBytes = 1 + random.nextInt(10 * BATCH_BYTES);
            case 5 -> {
                if (positions.size() > 2 && positions.remove(partition) != null) {
                    known.remove(partition);
                    consumer.forget(partition);
                }
            }
            default -> {
                long end = broker.fake(partition.topic(), partition.partition())
                        .offsets()
                        .logEndOffset();
                seek(partition, Math.max(0, end - random.nextInt(2)), -1);
            }
        }
    }

    private void create(String topic) {
        broker.register(FakeBroker.ID, 9091);
        broker.register(OTHER_NODE, 9092);
        List<Integer> replicas = List.of(FakeBroker.ID, OTHER_NODE);
        broker.quorum()
                .apply(new MetadataCommand.CreateTopic(
                        new UUID(random.nextLong(), random.nextLong()),
                        topic,
                        PARTITIONS,
                        replicas.size(),
                        List.of(replicas, replicas, replicas),
                        Map.of()));
    }
}
