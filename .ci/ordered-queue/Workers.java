import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.load.RunningLoad;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Pause;
import io.confluent.parallelconsumer.ParallelConsumerOptions;
import io.confluent.parallelconsumer.ParallelStreamProcessor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** The workers of one group. They count the records that they finish, and those that an earlier one of their key has followed. */
final class Workers {

    static final String STUCK_KEY = "stuck";
    private static final Duration WORK = Duration.ofMillis(20);
    private static final int COUNT = 64;
    private static final Duration POLL = Duration.ofMillis(500);

    final LongAdder finished = new LongAdder();
    final LongAdder overtaken = new LongAdder();
    /** The records below this offset take no time. */
    final long instantBelow;

    private final Map<String, Long> lastOffsets = new ConcurrentHashMap<>();
    private final ClusterClient cluster;
    private final BenchNodes nodes;
    private final List<String> topics;

    Workers(ClusterClient cluster, BenchNodes nodes, BenchTopic topic, long instantBelow) {
        this.cluster = cluster;
        this.nodes = nodes;
        this.topics = List.of(topic.name());
        this.instantBelow = instantBelow;
    }

    RunningLoad startShareGroup(String group, Map<String, Object> overrides) {
        Map<String, Object> settings = settings(group, overrides);
        settings.put("share.acknowledgement.mode", "explicit");
        return start(COUNT, tally -> {
            try (var consumer = cluster.shareConsumer(settings)) {
                consumer.subscribe(topics);
                while (tally.isRunning()) {
                    consumer.poll(POLL).forEach(record ->
                            consumer.acknowledge(record, process(record, tally) ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE));
                }
            }
        });
    }

    RunningLoad startConsumerGroup() {
        Map<String, Object> settings = newConsumerGroup(true);
        return start(COUNT, tally -> {
            try (var consumer = cluster.consumer(settings)) {
                consumer.subscribe(topics);
                while (tally.isRunning()) {
                    consumer.poll(POLL).forEach(record -> process(record, tally));
                }
            }
        });
    }

    RunningLoad startParallelConsumer() {
        return start(1, tally -> {
            try (var processor = ParallelStreamProcessor.createEosStreamProcessor(ParallelConsumerOptions.<byte[], byte[]>builder()
                    .consumer(cluster.consumer(newConsumerGroup(false)))
                    .ignoreReflectiveAccessExceptionsForAutoCommitDisabledCheck(true)
                    .ordering(ParallelConsumerOptions.ProcessingOrder.KEY)
                    .maxConcurrency(COUNT)
                    .defaultMessageRetryDelay(Duration.ofHours(1))
                    .build())) {
                processor.subscribe(topics);
                processor.poll(context -> {
                    if (!process(context.getSingleConsumerRecord(), tally)) {
                        throw new IllegalStateException("this key always fails");
                    }
                });
                while (tally.isRunning()) {
                    Pause.of(POLL);
                }
            }
        });
    }

    private static Map<String, Object> newConsumerGroup(boolean commitsAutomatically) {
        return settings(UUID.randomUUID().toString(), Map.of("auto.offset.reset", "earliest", "enable.auto.commit", commitsAutomatically));
    }

    private static Map<String, Object> settings(String group, Map<String, Object> overrides) {
        Map<String, Object> settings = new HashMap<>(overrides);
        settings.put("group.id", group);
        settings.put("enable.metrics.push", false);
        return settings;
    }

    private RunningLoad start(int count, RunningLoad.Worker worker) {
        return new RunningLoad(nodes, Collections.nCopies(count, worker));
    }

    private boolean process(ConsumerRecord<byte[], byte[]> record, RunningLoad.Tally tally) {
        String key = new String(record.key(), StandardCharsets.UTF_8);
        if (STUCK_KEY.equals(key)) {
            return false;
        }
        long begun = System.nanoTime();
        if (tally.isRunning() && record.offset() >= instantBelow) {
            Pause.of(WORK);
        }
        if (lastOffsets.merge(record.partition() + key, record.offset(), Math::max) > record.offset()) {
            overtaken.increment();
        }
        finished.increment();
        tally.add(1, System.nanoTime() - begun);
        return true;
    }
}
