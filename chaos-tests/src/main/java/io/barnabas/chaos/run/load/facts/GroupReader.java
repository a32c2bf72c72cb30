package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** A consumer that records what it receives, and commits it for its group. */
public final class GroupReader implements Client {
    /** Short, since the members of a killed cluster are still in their group when it restarts. The nodes must allow it. */
    public static final int SESSION_TIMEOUT_MS = 3_000;

    private static final int HEARTBEAT_MS = 500;
    private static final Duration POLL = Duration.ofMillis(200);

    /** A group, with the progress of all its instances. For any thread. */
    public static final class Group {
        private final String name;
        private final List<TopicPartition> partitions;
        private final boolean subscribes;
        private final Map<TopicPartition, Long> reached = new ConcurrentHashMap<>();

        /** @param subscribes whether its consumer joins the group, instead of assigning the partitions itself */
        public Group(String name, List<TopicPartition> partitions, boolean subscribes) {
            this.name = name;
            this.partitions = List.copyOf(partitions);
            this.subscribes = subscribes;
        }

        public String name() {
            return name;
        }

        /** Returns the offset after the last record that was received, or 0. */
        public long reached(TopicPartition partition) {
            return reached.getOrDefault(partition, 0L);
        }
    }

    private final Group group;
    private final FactRecorder recorder;
    private final KafkaConsumer<String, byte[]> consumer;

    public GroupReader(Group group, KafkaClients kafka, FactRecorder recorder) {
        this.group = group;
        this.recorder = recorder;
        this.consumer = kafka.consumer(
                Map.of(
                        "group.id",
                        group.name,
                        "session.timeout.ms",
                        SESSION_TIMEOUT_MS,
                        "heartbeat.interval.ms",
                        HEARTBEAT_MS),
                true);
        if (group.subscribes) {
            consumer.subscribe(group.partitions.stream()
                    .map(TopicPartition::topic)
                    .distinct()
                    .toList());
        } else {
            consumer.assign(group.partitions);
        }
    }

    /** A commit counts as progress once the group has received a record from every partition. */
    @Override
    public void step() throws InterruptedException {
        ConsumerRecords<String, byte[]> records = consumer.poll(POLL);
        recorder.received(group.name, records);
        records.forEach(record -> group.reached.merge(
                new TopicPartition(record.topic(), record.partition()), record.offset() + 1, Math::max));
        long sentMs = recorder.nowMs();
        consumer.commitSync();
        if (group.reached.keySet().containsAll(group.partitions)) {
            recorder.noteProgress(group.name, sentMs);
        }
        Thread.sleep(POLL);
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }
}
