package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Warms up fresh nodes and the clients. A JVM compiles a method after some thousand calls, so most of the load is requests
 * with one small record. Keyed records for many partitions, large batches and a consumer run beside them: code that was
 * compiled for only one kind of load would be compiled again for the next.
 */
public final class WarmUpLoad {

    /** The name of the measurement. */
    public static final String NAME = "warm-up";

    private static final int PARTITIONS = 100;
    /** Enough partitions that each node leads one. */
    private static final int FEW_PARTITIONS = 3;

    private static final int SMALL_RECORD = 100;
    private static final int LARGE_RECORD = 32_000;
    private static final int KEYED_PER_SECOND = 300;
    private static final int LARGE_PER_SECOND = 40;
    private static final int LARGE_PER_BATCH = 4;
    /** Limits the backlog of the producer that sends at full speed, so that it ends at once. */
    private static final int SMALL_BUFFER_BYTES = 16_384;

    private static final Duration POLL = Duration.ofMillis(100);

    private final ClusterClient cluster;
    private final BenchTopic topic;

    private WarmUpLoad(ClusterClient cluster, BenchTopic topic) {
        this.cluster = cluster;
        this.topic = topic;
    }

    public static Measurement run(ClusterClient cluster, BenchNodes nodes, short replicationFactor, WarmUp warmUp) {
        try (BenchTopic topic = new BenchTopic(cluster, PARTITIONS, replicationFactor)) {
            return LoadWatch.warmUp(warmUp, nodes, new WarmUpLoad(cluster, topic)::load)
                    .addTo(new Measurement(NAME, Map.of(), List.of(), List.of(), List.of()));
        }
    }

    private List<Boolean> load(BooleanSupplier proceed) {
        Map<String, Object> unbatched =
                new HashMap<>(ProducerSettings.batching(0, 0).config());
        unbatched.put(ProducerConfig.BUFFER_MEMORY_CONFIG, SMALL_BUFFER_BYTES);
        BenchSender.Records single = (number, due) -> new ProducerRecord<>(
                topic.name(), (int) (number % FEW_PARTITIONS), null, Payload.value(SMALL_RECORD, number));
        BenchSender.Records keyed = (number, due) ->
                new ProducerRecord<>(topic.name(), Payload.key(true, number), Payload.value(SMALL_RECORD, number));
        BenchSender.Records large = (number, due) -> new ProducerRecord<>(
                topic.name(),
                (int) (number / LARGE_PER_BATCH % FEW_PARTITIONS),
                null,
                Payload.value(LARGE_RECORD, number));
        return Parallel.run(List.<Callable<Boolean>>of(
                () -> send(unbatched, -1, single, proceed),
                () -> send(ProducerSettings.batching(16_384, 20).config(), KEYED_PER_SECOND, keyed, proceed),
                () -> send(ProducerSettings.batching(131_072, 100).config(), LARGE_PER_SECOND, large, proceed),
                () -> read(proceed)));
    }

    private boolean send(
            Map<String, Object> config, double perSecond, BenchSender.Records records, BooleanSupplier proceed) {
        long begun = System.nanoTime();
        Acknowledgements sent = new Acknowledgements(begun);
        try (BenchSender sender = new BenchSender(cluster, config)) {
            sender.send(new Schedule(begun, perSecond), number -> proceed.getAsBoolean(), records, sent);
        }
        sent.requireNoneFailed();
        return true;
    }

    private boolean read(BooleanSupplier proceed) {
        try (Consumer<byte[], byte[]> consumer = cluster.consumer()) {
            consumer.assign(topic.all());
            consumer.seekToEnd(topic.all());
            while (proceed.getAsBoolean()) {
                consumer.poll(POLL);
            }
        }
        return true;
    }
}
