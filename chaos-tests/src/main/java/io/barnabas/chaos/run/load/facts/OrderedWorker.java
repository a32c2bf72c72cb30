package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.history.Fact;
import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;

/** A member of an ordered queue, which releases some records once, and notes from when to when it has held each. */
public final class OrderedWorker implements Client {

    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration WORK = Duration.ofMillis(300);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int RELEASE_EVERY = 7;

    private final KafkaShareConsumer<String, byte[]> consumer;
    private final String group;
    private final FactRecorder recorder;

    public OrderedWorker(PlanTopic topic, KafkaClients kafka, FactRecorder recorder) {
        this.consumer =
                kafka.shareConsumer(Map.of("group.id", topic.queue(), "share.acknowledgement.mode", "explicit"));
        this.group = topic.queue();
        this.recorder = recorder;
        consumer.subscribe(List.of(topic.name()));
    }

    @Override
    public void step() throws InterruptedException {
        ConsumerRecords<String, byte[]> records = consumer.poll(POLL);
        long receivedMs = recorder.nowMs();
        recorder.received(group, records);
        Thread.sleep(WORK);
        long acknowledgedMs = recorder.nowMs();
        for (ConsumerRecord<String, byte[]> record : records) {
            boolean fails = record.offset() % RELEASE_EVERY == 0
                    && record.deliveryCount().orElseThrow() == 1;
            consumer.acknowledge(record, fails ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
        }
        Set<TopicPartition> confirmed = new HashSet<>();
        consumer.commitSync(TIMEOUT).forEach((partition, error) -> {
            if (error.isEmpty()) {
                confirmed.add(partition.topicPartition());
            }
        });
        for (TopicPartition partition : records.partitions()) {
            records.records(partition).stream()
                    .filter(record -> record.key() != null)
                    .forEach(record -> recorder.note(new Fact.Held(
                            partition,
                            record.key(),
                            record.offset(),
                            receivedMs,
                            acknowledgedMs,
                            confirmed.contains(partition))));
        }
    }

    @Override
    public void close() {
        consumer.close(Duration.ofSeconds(2));
    }
}
