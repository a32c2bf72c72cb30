package io.barnabas.chaos.run.everything;

import io.barnabas.chaos.rules.everything.PlanTopic;
import io.barnabas.chaos.run.load.KafkaClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;

/** Takes and accepts the records of a topic as a member of a share group. */
final class QueueWorker implements Clients.Client {

    private static final Duration POLL = Duration.ofMillis(500);

    private final KafkaShareConsumer<String, byte[]> consumer;
    private final String group;
    private final PlanLedger ledger;

    QueueWorker(PlanTopic topic, KafkaClients kafka, PlanLedger ledger) {
        this.consumer = kafka.shareConsumer(Map.of("group.id", topic.queue()));
        this.group = topic.queue();
        this.ledger = ledger;
        consumer.subscribe(List.of(topic.name()));
    }

    @Override
    public void step() throws InterruptedException {
        ledger.received(group, consumer.poll(POLL));
        Thread.sleep(POLL);
    }

    @Override
    public void close() {
        consumer.close(Duration.ofSeconds(2));
    }
}
