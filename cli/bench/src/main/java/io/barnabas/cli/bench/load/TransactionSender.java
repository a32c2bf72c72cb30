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
        try {
            init();
            for (long number = 0; proceed.getAsBoolean(); number++) {
                transact(number, Optional.empty(), false, listener);
            }
        } catch (KafkaException e) {
            listener.failed(e);
        }
    }

    void init() {
        producer.initTransactions();
    }

    /**
     * Commits one transaction.
     *
     * @param group if present, the transaction commits its offset for every partition, which is timed with the commit
     * @param timesWhole whether the time counts from the beginning, instead of from the acknowledgement of the records
     */
    void transact(
            long number, Optional<ConsumerGroupMetadata> group, boolean timesWhole, BenchSender.Listener listener) {
        long begun = System.nanoTime();
        producer.beginTransaction();
        sendRecords(number * topic.partitions());
        if (!timesWhole) {
            producer.flush();
            begun = System.nanoTime();
        }
        group.ifPresent(present -> producer.sendOffsetsToTransaction(topic.offsets(number), present));
        producer.commitTransaction();
        listener.acknowledged(begun, System.nanoTime(), 0);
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
