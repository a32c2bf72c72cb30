package io.barnabas.cli.shared;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Creates one Kafka client, and stops it when it reconnects to another cluster, where it would otherwise carry on. A client
 * reports the cluster id of each metadata response to its serializers (KIP-78).
 */
final class ClientGuard {

    private final Function<String, Optional<CommandFailedException>> check;
    private final CompletableFuture<CommandFailedException> refusal = new CompletableFuture<>();

    /** @param check returns the failure for the id of a wrong cluster */
    ClientGuard(Function<String, Optional<CommandFailedException>> check) {
        this.check = check;
    }

    Producer<byte[], byte[]> producer(Map<String, Object> config) {
        Producer<byte[], byte[]> producer =
                new KafkaProducer<>(config, new KeySerializer(), new ByteArraySerializer()) {
                    @Override
                    public Future<RecordMetadata> send(
                            ProducerRecord<byte[], byte[]> record, @Nullable Callback callback) {
                        return explained(() -> super.send(record, (metadata, error) -> {
                            if (callback != null) {
                                callback.onCompletion(
                                        metadata, error != null && refusal.isDone() ? refusal.join() : error);
                            }
                        }));
                    }
                };
        // Runs on the sender's thread, so no further batch is sent.
        var _ = refusal.thenRun(() -> producer.close(Duration.ZERO));
        return producer;
    }

    Consumer<byte[], byte[]> consumer(Map<String, Object> config) {
        Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(config, new KeyDeserializer(), new ByteArrayDeserializer()) {
                    @Override
                    public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                        return checked(() -> super.poll(timeout));
                    }
                };
        // Also ends a commit that is being retried.
        var _ = refusal.thenRun(consumer::wakeup);
        return consumer;
    }

    ShareConsumer<byte[], byte[]> shareConsumer(Map<String, Object> config) {
        return new KafkaShareConsumer<>(config, new KeyDeserializer(), new ByteArrayDeserializer()) {
            @Override
            public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
                return checked(() -> super.poll(timeout));
            }
        };
    }

    private <T> T checked(Supplier<T> poll) {
        T records = explained(poll);
        if (refusal.isDone()) {
            throw refusal.join();
        }
        return records;
    }

    private <T> T explained(Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            throw refusal.isDone() ? refusal.join() : e;
        }
    }

    private void see(ClusterResource cluster) {
        Optional.ofNullable(cluster.clusterId()).flatMap(check).ifPresent(refusal::complete);
    }

    private final class KeySerializer extends ByteArraySerializer implements ClusterResourceListener {
        @Override
        public void onUpdate(ClusterResource cluster) {
            see(cluster);
        }
    }

    private final class KeyDeserializer extends ByteArrayDeserializer implements ClusterResourceListener {
        @Override
        public void onUpdate(ClusterResource cluster) {
            see(cluster);
        }
    }
}
