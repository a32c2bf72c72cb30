package io.barnabas.net.common.compare;

import io.barnabas.net.common.kafkaclient.KafkaConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A cluster that a node reaches with given client settings. It is no record, since the settings may hold a password. */
public final class ConfiguredCluster implements ClusterAccess {

    private final Map<String, Object> settings;
    private final Duration timeout;

    /**
     * @param settings those of Kafka's clients, with {@code bootstrap.servers}
     * @param timeout the longest wait for one answer
     */
    public ConfiguredCluster(Map<String, Object> settings, Duration timeout) {
        this.settings = Map.copyOf(settings);
        this.timeout = timeout;
    }

    @Override
    public String bootstrap() {
        return String.valueOf(settings.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG));
    }

    @Override
    public <T> T get(KafkaFuture<T> future) {
        try {
            return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw failure(describe(e), e);
        } catch (TimeoutException e) {
            throw failure("timed out waiting for a response from " + bootstrap(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("interrupted", e);
        }
    }

    @Override
    public Consumer<byte[], byte[]> consumer(Map<String, Object> overrides) {
        Map<String, Object> config = new HashMap<>(settings);
        config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
        config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
        config.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
        config.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) timeout.toMillis());
        config.putAll(overrides);
        try {
            return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        } catch (KafkaException e) {
            throw failure("cannot connect to " + bootstrap() + ": " + describe(e), e);
        }
    }

    @Override
    public KafkaConnection connect(Node node, Duration connectionTimeout) throws IOException {
        return new KafkaConnection(node, settings, connectionTimeout);
    }
}
