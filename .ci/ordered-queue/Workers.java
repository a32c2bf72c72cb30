import io.confluent.parallelconsumer.ParallelConsumerOptions;
import io.confluent.parallelconsumer.ParallelStreamProcessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The workers of one group. They count the records that they finish, and those that an earlier one of their key has followed. */
final class Workers implements AutoCloseable {

    static final String STUCK_KEY = "stuck";
    static final Duration WORK = Duration.ofMillis(20);
    private static final int COUNT = 64;
    private static final Duration POLL = Duration.ofMillis(500);

    final LongAdder finished = new LongAdder();
    final LongAdder overtaken = new LongAdder();
    /** The records up to this offset take no time. */
    volatile long instantBelow;

    private final Map<String, Long> lastOffsets = new ConcurrentHashMap<>();
    private final Map<String, Object> settings = new HashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> tasks = new ArrayList<>();
    private final String topic;
    private volatile boolean isRunning = true;

    Workers(String servers, String topic, String group, Map<String, Object> more) {
        this.topic = topic;
        settings.putAll(Map.of("bootstrap.servers", servers, "group.id", group, "enable.metrics.push", false));
        settings.putAll(Map.of("key.deserializer", StringDeserializer.class, "value.deserializer", ByteArrayDeserializer.class));
        settings.putAll(more);
    }

    Workers shareGroup() {
        settings.put("share.acknowledgement.mode", "explicit");
        return start(COUNT, () -> {
            try (var consumer = new KafkaShareConsumer<String, byte[]>(settings)) {
                consumer.subscribe(List.of(topic));
                while (isRunning) {
                    consumer.poll(POLL).forEach(record ->
                            consumer.acknowledge(record, process(record) ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE));
                }
            }
        });
    }

    Workers consumerGroup() {
        return start(COUNT, () -> {
            try (var consumer = new KafkaConsumer<String, byte[]>(settings)) {
                consumer.subscribe(List.of(topic));
                while (isRunning) {
                    consumer.poll(POLL).forEach(this::process);
                }
            }
        });
    }

    Workers parallelConsumer() {
        settings.put("enable.auto.commit", false);
        return start(1, () -> {
            try (var processor = ParallelStreamProcessor.createEosStreamProcessor(ParallelConsumerOptions.<String, byte[]>builder()
                    .consumer(new KafkaConsumer<>(settings))
                    .ignoreReflectiveAccessExceptionsForAutoCommitDisabledCheck(true)
                    .ordering(ParallelConsumerOptions.ProcessingOrder.KEY)
                    .maxConcurrency(COUNT)
                    .defaultMessageRetryDelay(Duration.ofHours(1))
                    .build())) {
                processor.subscribe(List.of(topic));
                processor.poll(context -> {
                    if (!process(context.getSingleConsumerRecord())) {
                        throw new IllegalStateException("this key always fails");
                    }
                });
                while (isRunning) {
                    LockSupport.parkNanos(POLL.toNanos());
                }
            }
        });
    }

    private Workers start(int count, Runnable worker) {
        for (int i = 0; i < count; i++) {
            tasks.add(threads.submit(worker));
        }
        return this;
    }

    private boolean process(ConsumerRecord<String, byte[]> record) {
        if (STUCK_KEY.equals(record.key())) {
            return false;
        }
        long untilNs = System.nanoTime() + (isRunning && record.offset() >= instantBelow ? WORK.toNanos() : 0);
        while (System.nanoTime() - untilNs < 0) {
            LockSupport.parkNanos(untilNs - System.nanoTime());
        }
        if (lastOffsets.merge(record.partition() + record.key(), record.offset(), Math::max) > record.offset()) {
            overtaken.increment();
        }
        finished.increment();
        return true;
    }

    @Override
    public void close() throws Exception {
        isRunning = false;
        threads.close();
        for (Future<?> task : tasks) {
            task.get();
        }
    }
}
