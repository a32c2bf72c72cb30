package io.barnabas.cli.bench.load;

import java.util.Map;
import org.apache.kafka.clients.producer.ProducerConfig;

/** The settings of a measurement's producers. They are idempotent if {@code acks} is {@code all}. */
public record ProducerSettings(String acks, int batchSize, int lingerMs, String compression) {

    /** The defaults of Kafka's producer. */
    public static final ProducerSettings DEFAULTS = batching(16_384, 5);

    public static ProducerSettings batching(int batchSize, int lingerMs) {
        return new ProducerSettings("all", batchSize, lingerMs, "none");
    }

    Map<String, Object> config() {
        return Map.of(
                ProducerConfig.ACKS_CONFIG,
                acks,
                ProducerConfig.BATCH_SIZE_CONFIG,
                batchSize,
                ProducerConfig.LINGER_MS_CONFIG,
                lingerMs,
                ProducerConfig.COMPRESSION_TYPE_CONFIG,
                compression,
                ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG,
                acks.equals("all"));
    }

    /** Adds the settings to those that a report shows. */
    void show(Map<String, String> shown) {
        config().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(entry -> shown.put(entry.getKey(), entry.getValue().toString()));
    }
}
