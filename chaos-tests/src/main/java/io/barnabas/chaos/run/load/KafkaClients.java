package io.barnabas.chaos.run.load;

import io.barnabas.chaos.cluster.Endpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates the Kafka clients of a chaos run, which the caller closes. Further settings override those of the profile. */
public record KafkaClients(Endpoint endpoint, ClientProfile profile) {
    /**
     * The factors for timeouts in a secure cluster. A login takes about 0.1 s of a processor without the optimizing compiler. On
     * a busy machine, clients that give up early would do little else than log in again.
     */
    private static final Map<String, Integer> SECURE_FACTORS = Map.of(
            "socket.connection.setup.timeout.ms", 10,
            "socket.connection.setup.timeout.max.ms", 10,
            "request.timeout.ms", 2,
            "default.api.timeout.ms", 2,
            "max.block.ms", 2);

    /** Returns the factory for the workloads of a scenario. */
    public static KafkaClients ofScenario(String bootstrap) {
        return new KafkaClients(Endpoint.plaintext(bootstrap), ClientProfile.SCENARIO);
    }

    /** Returns the same login and profile at other addresses. */
    public KafkaClients at(String servers) {
        return new KafkaClients(endpoint.at(servers), profile);
    }

    public <K, V> KafkaProducer<K, V> producer(Map<String, ?> more, Serializer<K> keys, Serializer<V> values) {
        return new KafkaProducer<>(settings(profile.ofProducers(), more), keys, values);
    }

    /** Returns a producer of records with text keys. */
    public KafkaProducer<String, byte[]> producer(Map<String, ?> more) {
        return producer(more, new StringSerializer(), new ByteArraySerializer());
    }

    public <K, V> KafkaConsumer<K, V> consumer(Map<String, ?> more, Deserializer<K> keys, Deserializer<V> values) {
        return new KafkaConsumer<>(settings(profile.ofConsumers(), more), keys, values);
    }

    /** Returns a consumer of records with text keys, which starts at the beginning and does not commit by itself. */
    public KafkaConsumer<String, byte[]> consumer(Map<String, ?> more, boolean isCommitted) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("isolation.level", isCommitted ? "read_committed" : "read_uncommitted");
        settings.put("auto.offset.reset", "earliest");
        settings.put("enable.auto.commit", false);
        settings.put("allow.auto.create.topics", false);
        return consumer(settings, new StringDeserializer(), new ByteArrayDeserializer());
    }

    /** Returns a member of a share group, for records with text keys. */
    public KafkaShareConsumer<String, byte[]> shareConsumer(Map<String, ?> more) {
        return new KafkaShareConsumer<>(
                settings(Map.of(), more), new StringDeserializer(), new ByteArrayDeserializer());
    }

    public Admin admin(Map<String, ?> more) {
        return Admin.create(settings(Map.of(), more));
    }

    /** Returns an admin client whose calls have this timeout, also in a secure cluster. */
    public Admin admin(Duration timeout) {
        Map<String, Object> settings = settings(Map.of(), Map.of());
        settings.put("default.api.timeout.ms", (int) timeout.toMillis());
        return Admin.create(settings);
    }

    private Map<String, Object> settings(Map<String, Object> ofKind, Map<String, ?> more) {
        Map<String, Object> settings = endpoint.settings(profile.ofAll());
        settings.putAll(ofKind);
        settings.putAll(more);
        if (endpoint.login().isPresent()) {
            SECURE_FACTORS.forEach((key, factor) -> settings.computeIfPresent(key, (_, ms) -> (int) ms * factor));
        }
        return settings;
    }
}
