package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Sends small records at a steady rate to the only partition of a topic. */
final class SteadyRecords implements SilenceProbe.Load {

    private static final int RECORD_SIZE = 100;

    private final BenchTopic topic;
    private final Duration interval;
    private final BenchSender sender;

    /**
     * Creates a producer.
     *
     * @param timeout the timeout of a record
     * @param overrides more settings of the producer
     */
    SteadyRecords(
            ClusterClient cluster,
            BenchTopic topic,
            Duration interval,
            Duration timeout,
            Map<String, Object> overrides) {
        this.topic = topic;
        this.interval = interval;
        Map<String, Object> config = new HashMap<>(overrides);
        config.put(ProducerConfig.ACKS_CONFIG, "all");
        config.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, (int) timeout.toMillis());
        config.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, (int) timeout.toMillis());
        this.sender = new BenchSender(cluster, config);
    }

    @Override
    public void send(BooleanSupplier proceed, BenchSender.Listener listener) {
        sender.send(
                new Schedule(System.nanoTime(), TimeUnit.SECONDS.toNanos(1) / (double) interval.toNanos()),
                number -> proceed.getAsBoolean(),
                (number, due) -> new ProducerRecord<>(topic.name(), Payload.value(RECORD_SIZE, number)),
                listener);
    }

    @Override
    public int node(ClusterClient cluster, Admin admin) {
        return cluster.topic(admin, topic.name())
                .partitions()
                .getFirst()
                .leader()
                .id();
    }

    @Override
    public void close() {
        sender.close();
    }
}
