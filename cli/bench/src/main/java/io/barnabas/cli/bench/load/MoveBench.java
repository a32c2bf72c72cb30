package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Latencies;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import io.barnabas.cli.shared.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;

/**
 * Measures the latency of a steady producer before, while and after the partitions of its topic move. Time counts from when a
 * record was due, so the longest latency is the longest silence of any partition.
 */
public final class MoveBench {

    private static final long POLL_MS = 100;
    private static final List<String> PHASES = List.of("before", "until the first move", "while moving", "after");

    /**
     * The course of a measurement.
     *
     * @param calm the time of the warm-up, before the change, and after the last move
     * @param timeout the time within which the first partition has to move
     */
    public record Settings(double perSecond, int recordSize, Duration calm, Duration timeout) {}

    private record Acknowledged(long dueNanos, long nowNanos) {}

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final Settings settings;
    private final Runnable change;
    private final Queue<Acknowledged> acknowledged = new ConcurrentLinkedQueue<>();
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    /** When each phase begins, by {@link System#nanoTime}. */
    private final List<Long> beginnings = new ArrayList<>();

    private volatile boolean isOver;

    /** @param change makes partitions move, and need not wait for that */
    public MoveBench(ClusterClient cluster, BenchTopic topic, Settings settings, Runnable change) {
        this.cluster = cluster;
        this.topic = topic;
        this.settings = settings;
        this.change = change;
    }

    public Measurement run() {
        try (Admin admin = cluster.admin()) {
            long first = endOffsets(admin);
            List<List<Integer>> before = replicas(admin);
            Callable<Boolean> watching = () -> {
                try {
                    watch(admin, before);
                } finally {
                    isOver = true;
                }
                return true;
            };
            Parallel.run(List.of(watching, this::send));
            if (failure.get() != null) {
                throw new CommandFailedException(
                        "a record was not acknowledged: " + Failures.line(failure.get()), failure.get());
            }
            long stored = endOffsets(admin) - first;
            if (stored != acknowledged.size()) {
                throw new CommandFailedException(
                        acknowledged.size() + " records were acknowledged, but the topic has grown by " + stored);
            }
            return measurement(before, replicas(admin));
        }
    }

    private boolean send() {
        try (BenchSender sender =
                new BenchSender(cluster, ProducerSettings.batching(16_384, 0).config())) {
            sender.send(
                    new Schedule(System.nanoTime(), settings.perSecond()),
                    _ -> !isOver,
                    (number, _) -> new ProducerRecord<>(
                            topic.name(),
                            (int) (number % topic.partitions()),
                            null,
                            Payload.value(settings.recordSize(), number)),
                    new BenchSender.Listener() {
                        @Override
                        public void acknowledged(long dueNanos, long nowNanos, int size) {
                            acknowledged.add(new Acknowledged(dueNanos, nowNanos));
                        }

                        @Override
                        public void failed(Exception cause) {
                            failure.compareAndSet(null, cause);
                        }
                    });
        }
        return true;
    }

    private void watch(Admin admin, List<List<Integer>> before) {
        Pause.ofMillis(settings.calm().toMillis());
        beginnings.add(System.nanoTime());
        Pause.ofMillis(settings.calm().toMillis());
        long changedNanos = System.nanoTime();
        beginnings.add(changedNanos);
        change.run();
        long stillNanos = changedNanos;
        while (replicas(admin).equals(before)) {
            stillNanos = System.nanoTime();
            if (stillNanos - changedNanos > settings.timeout().toNanos()) {
                throw new CommandFailedException("no partition of " + topic.name() + " has moved within "
                        + settings.timeout().toSeconds() + " s");
            }
            Pause.ofMillis(POLL_MS);
        }
        beginnings.add(stillNanos);
        beginnings.add(awaitRest(admin));
    }

    /** Waits until nothing has moved for the calm time, and returns when that began. */
    private long awaitRest(Admin admin) {
        long movedNanos = System.nanoTime();
        Object last = List.of();
        while (System.nanoTime() - movedNanos < settings.calm().toNanos()) {
            Object now = cluster.topic(admin, topic.name()).partitions();
            boolean isMoving = !cluster.get(admin.listPartitionReassignments(Set.copyOf(topic.all()))
                            .reassignments())
                    .isEmpty();
            Pause.ofMillis(POLL_MS);
            if (isMoving || !now.equals(last)) {
                movedNanos = System.nanoTime();
            }
            last = now;
        }
        return movedNanos;
    }

    private List<List<Integer>> replicas(Admin admin) {
        return cluster.topic(admin, topic.name()).partitions().stream()
                .map(partition -> partition.replicas().stream().map(Node::id).toList())
                .toList();
    }

    private long endOffsets(Admin admin) {
        return cluster.offsets(admin, topic.all(), OffsetSpec.latest()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    private Measurement measurement(List<List<Integer>> before, List<List<Integer>> after) {
        List<Figure> figures = new ArrayList<>();
        List<Measurement.Curve> curves = new ArrayList<>();
        for (int phase = 0; phase < PHASES.size(); phase++) {
            long begin = beginnings.get(phase);
            long length = phase + 1 < PHASES.size() ? beginnings.get(phase + 1) - begin : Long.MAX_VALUE;
            Latencies latencies = new Latencies();
            acknowledged.stream()
                    .filter(one -> one.dueNanos() - begin >= 0 && one.dueNanos() - begin < length)
                    .forEach(one -> latencies.record(one.nowNanos() - one.dueNanos()));
            String name = PHASES.get(phase);
            if (latencies.count() > 0) {
                figures.add(Figure.low(name + " p50", "ms", latencies.millis(50)));
                figures.add(Figure.low(name + " p99", "ms", latencies.millis(99)));
                figures.add(Figure.low(name + " max", "ms", latencies.millis(100)));
                curves.add(latencies.curve(name));
            }
        }
        figures.add(Figure.plain("time until the first move", "s", (beginnings.get(2) - beginnings.get(1)) / 1e9));
        figures.add(Figure.low("time of the moves", "s", (beginnings.get(3) - beginnings.get(2)) / 1e9));
        figures.add(Figure.plain("nodes before", "nodes", nodesIn(before)));
        figures.add(Figure.plain("nodes after", "nodes", nodesIn(after)));
        figures.add(Figure.plain("acknowledged", "records", acknowledged.size()));
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("rate", settings.perSecond() + " records/s");
        topic.show(shown);
        shown.put("record size", settings.recordSize() + " B");
        shown.put("calm", settings.calm().toMillis() + " ms");
        return new Measurement("move", shown, figures, curves, List.of());
    }

    private static long nodesIn(List<List<Integer>> replicas) {
        return replicas.stream().flatMap(List::stream).distinct().count();
    }
}
