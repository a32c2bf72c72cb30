package io.barnabas.cli.group;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A stock share consumer that works only while a test waits for it. Its group has the name of its topic. */
final class QueueWorker implements AutoCloseable {

    final List<ConsumerRecord<String, String>> received = new ArrayList<>();
    /** The offsets of each poll that has returned records. */
    final List<List<Long>> polls = new ArrayList<>();

    private final KafkaShareConsumer<String, String> consumer;
    private final Function<ConsumerRecord<String, String>, AcknowledgeType> work;

    QueueWorker(String servers, String topic, Function<ConsumerRecord<String, String>, AcknowledgeType> work) {
        this.work = work;
        this.consumer = new KafkaShareConsumer<>(
                Map.of(
                        "bootstrap.servers",
                        servers,
                        "group.id",
                        topic,
                        "share.acknowledgement.mode",
                        "explicit",
                        "share.acquire.mode",
                        "record_limit",
                        "fetch.max.wait.ms",
                        50,
                        "metadata.max.age.ms",
                        1_000),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of(topic));
    }

    /** Works until it has received this many records in all, and returns their offsets. */
    List<Long> receive(int count) {
        workUntil(() -> received.size() >= count);
        return received.stream().map(ConsumerRecord::offset).toList();
    }

    void workUntil(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(3))
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    List<Long> offsets = new ArrayList<>();
                    for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
                        received.add(record);
                        offsets.add(record.offset());
                        consumer.acknowledge(record, work.apply(record));
                    }
                    if (!offsets.isEmpty()) {
                        polls.add(offsets);
                        consumer.commitSync();
                    }
                    return condition.call();
                });
    }

    double networkBytes() {
        return consumer.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals("incoming-byte-total"))
                .mapToDouble(metric -> (double) metric.metricValue())
                .max()
                .orElseThrow();
    }

    @Override
    public void close() {
        consumer.close();
    }
}
