package io.barnabas.chaos.run.load.facts;

import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;

/** Takes and accepts the records of a topic as a member of a share group. */
public final class QueueWorker implements Client {

    private static final Duration POLL = Duration.ofMillis(500);

    private final KafkaShareConsumer<String, byte[]> consumer;
    private final String group;
    private final FactRecorder recorder;

    public QueueWorker(PlanTopic topic, KafkaClients kafka, FactRecorder recorder) {
        this.consumer = kafka.shareConsumer(Map.of("group.id", topic.queue()));
        this.group = topic.queue();
        this.recorder = recorder;
        consumer.subscribe(List.of(topic.name()));
    }

    @Override
    public void step() throws InterruptedException {
        recorder.received(group, consumer.poll(POLL));
        Thread.sleep(POLL);
    }

    @Override
    public void close() {
        consumer.close(Duration.ofSeconds(2));
    }
}
