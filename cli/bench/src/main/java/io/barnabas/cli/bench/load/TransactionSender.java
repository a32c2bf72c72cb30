package io.barnabas.cli.bench.load;

import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;

/** A stock producer that commits one transaction after the other, each with a record for every partition of a topic. */
public final class TransactionSender implements SilenceProbe.Load {

    private final Producer<byte[], byte[]> producer;
    private final BenchTopic topic;
    private final String id = "bench-" + UUID.randomUUID();
    private final LongFunction<byte[]> values;

    /**
     * Creates a producer.
     *
     * @param values returns the value of the record with that number, from 0
     * @param timeout the timeout of a call
     * @param overrides more settings of the producer
     */
    public TransactionSender(
            ClusterClient cluster,
            BenchTopic topic,
            LongFunction<byte[]> values,
            Duration timeout,
            Map<String, Object> overrides) {
        Map<String, Object> config = new HashMap<>(overrides);
        config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, id);
        config.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, (int) timeout.toMillis());
        this.producer = cluster.producer(config);
        this.topic = topic;
        this.values = values;
    }

    /** Returns values that are all the same array, so that a sender at full speed creates none. */
    static LongFunction<byte[]> sameValue(int size) {
        byte[] value = Payload.value(size, 0);
        return _ -> value;
    }

    @Override
    public int node(ClusterClient cluster, Admin admin) {
        return cluster.get(admin.describeTransactions(List.of(id)).description(id))
                .coordinatorId();
    }

    /** Reports each commit, timed from the call of {@code commitTransaction}. */
    @Override
    public void send(BooleanSupplier proceed, BenchSender.Listener listener) {
        send(proceed, Optional.empty(), listener);
    }

    /** @param group if present, each transaction commits its offset for every partition, which is timed with the commit */
    void send(BooleanSupplier proceed, Optional<ConsumerGroupMetadata> group, BenchSender.Listener listener) {
        try {
            producer.initTransactions();
            for (long offset = 0; proceed.getAsBoolean(); offset++) {
                producer.beginTransaction();
                sendRecords(offset * topic.partitions());
                producer.flush();
                long asked = System.nanoTime();
                if (group.isPresent()) {
                    producer.sendOffsetsToTransaction(topic.offsets(offset), group.get());
                }
                producer.commitTransaction();
                listener.acknowledged(asked, System.nanoTime(), 0);
            }
        } catch (KafkaException e) {
            listener.failed(e);
        }
    }

    private void sendRecords(long firstNumber) {
        for (int partition = 0; partition < topic.partitions(); partition++) {
            producer.send(new ProducerRecord<>(topic.name(), partition, null, values.apply(firstNumber + partition)));
        }
    }

    @Override
    public void close() {
        producer.close();
    }
}
