package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.rules.everything.Aging;
import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.rules.history.Excuse;
import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Copies the keys of a topic to another, and commits its offsets in the same transactions. */
public final class Application implements Client {

    private static final Duration POLL = Duration.ofMillis(500);

    private final PlanTopic topic;
    private final Duration offsetsRetention;
    private final FactRecorder recorder;
    private final Consumer<Excuse> excuses;
    private final KafkaConsumer<String, byte[]> consumer;
    private final KafkaProducer<String, byte[]> producer;
    private boolean isInitialized;

    public Application(
            PlanTopic topic, Aging aging, KafkaClients kafka, FactRecorder recorder, Consumer<Excuse> excuses) {
        this.excuses = excuses;
        this.topic = topic;
        this.offsetsRetention = aging.of(Aging.Scaled.OFFSETS_RETENTION_MINUTES);
        this.recorder = recorder;
        this.producer = kafka.producer(Map.of("transactional.id", topic.copies()));
        this.consumer = kafka.consumer(
                Map.of("group.id", topic.copies(), "session.timeout.ms", 6_000, "heartbeat.interval.ms", 1_000), true);
    }

    public static String name(PlanTopic topic) {
        return "the application of " + topic.name();
    }

    @Override
    public void step() throws InterruptedException {
        if (!isInitialized) {
            producer.initTransactions();
            consumer.subscribe(List.of(topic.name()));
            isInitialized = true;
        }
        ConsumerRecords<String, byte[]> input = consumer.poll(POLL);
        if (!input.isEmpty()) {
            long sentMs = recorder.nowMs();
            if (sentMs - Math.max(0, recorder.progressMs(name(topic))) >= offsetsRetention.toMillis()) {
                excuses.accept(new Excuse(Excuse.Kind.OFFSETS_EXPIRED, Excuse.groupOf(topic.name()), sentMs));
            }
            producer.beginTransaction();
            for (ConsumerRecord<String, byte[]> record : input) {
                var _ = producer.send(
                        new ProducerRecord<>(topic.copies(), FactRecorder.OUTPUT + record.key(), new byte[0]));
            }
            producer.sendOffsetsToTransaction(input.nextOffsets(), consumer.groupMetadata());
            producer.commitTransaction();
            recorder.noteProgress(name(topic), sentMs);
            Thread.sleep(POLL);
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ofSeconds(2));
        consumer.close(CloseOptions.timeout(Duration.ofSeconds(1)));
    }
}
