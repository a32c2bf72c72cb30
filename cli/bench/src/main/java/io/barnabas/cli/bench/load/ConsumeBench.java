package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.Rates;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/** Measures how fast a topic is read, from its beginning to its end offsets at the start of each scan. */
public final class ConsumeBench {

    private static final double MEGA = 1e6;
    private static final double GIGA = 1e9;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final BenchNodes nodes;
    private final int consumers;
    private final int warmUp;
    private final Duration warmUpLimit;
    private final int scans;

    /**
     * Creates a measurement with consumers that share the partitions.
     *
     * @param warmUp the least number of scans before the measurement
     * @param warmUpLimit the time until which more follow while the nodes are not warm
     * @param scans the number of measured scans
     */
    public ConsumeBench(
            ClusterClient cluster,
            BenchTopic topic,
            BenchNodes nodes,
            int consumers,
            int warmUp,
            Duration warmUpLimit,
            int scans) {
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.consumers = consumers;
        this.warmUp = warmUp;
        this.warmUpLimit = warmUpLimit;
        this.scans = scans;
    }

    public Measurement run() {
        Duration warming = warmUp();
        NodeUsage before = nodes.usage();
        Rates all = new Rates();
        List<Double> megabytesByScan = new ArrayList<>();
        List<Double> cpuByScan = new ArrayList<>();
        long begun = System.nanoTime();
        for (int i = 0; i < scans; i++) {
            long scanBegun = System.nanoTime();
            double cpuBefore = nodes.cpuSeconds();
            Rates scan = scan(begun);
            megabytesByScan.add(scan.bytes() / MEGA / ((System.nanoTime() - scanBegun) / GIGA));
            cpuByScan.add((nodes.cpuSeconds() - cpuBefore) / (scan.bytes() / GIGA));
            all.add(scan);
        }
        long elapsed = System.nanoTime() - begun;
        if (all.records() == 0) {
            throw new CommandFailedException("there is nothing to read in " + topic.name() + "; use --fill RECORDS");
        }
        List<Figure> figures = new ArrayList<>(all.figures(elapsed));
        figures.set(0, figures.getFirst().withParts(megabytesByScan));
        if (nodes.areKnown()) {
            NodeUsage after = nodes.usage();
            figures.addAll(after.since(before, all.bytes(), cpuByScan));
            figures.add(WarmUp.compiling(before, after));
            figures.add(WarmUp.time(warming.toNanos() / GIGA));
        }
        Map<String, String> shown = new LinkedHashMap<>();
        topic.show(shown);
        shown.put("records", Long.toString(all.records() / scans));
        shown.put("consumers", Integer.toString(consumers));
        shown.put("warm-up", warmUp + " scans");
        shown.put("scans", Integer.toString(scans));
        return new Measurement("consume", shown, figures, List.of(), List.of(all.megabytes("read")));
    }

    /** Returns the time that it took. */
    private Duration warmUp() {
        long begun = System.nanoTime();
        boolean needsMore = false;
        for (int i = 0; i < warmUp || needsMore; i++) {
            NodeUsage before = nodes.usage();
            scan(System.nanoTime());
            needsMore = nodes.usage().compilingPercentSince(before) >= WarmUp.WARM_PERCENT
                    && System.nanoTime() - begun < warmUpLimit.toNanos();
        }
        return Duration.ofNanos(System.nanoTime() - begun);
    }

    /** Reads everything once. */
    private Rates scan(long begun) {
        List<Callable<Rates>> readers = IntStream.range(0, consumers)
                .<Callable<Rates>>mapToObj(reader -> () -> read(part(reader), begun))
                .toList();
        Rates all = new Rates();
        Parallel.run(readers).forEach(all::add);
        return all;
    }

    private List<TopicPartition> part(int reader) {
        return IntStream.range(0, topic.partitions())
                .filter(partition -> partition % consumers == reader)
                .mapToObj(partition -> new TopicPartition(topic.name(), partition))
                .toList();
    }

    private Rates read(List<TopicPartition> part, long begun) {
        Rates rates = new Rates();
        try (Consumer<byte[], byte[]> consumer = cluster.consumer()) {
            consumer.assign(part);
            consumer.seekToBeginning(part);
            Map<TopicPartition, Long> ends = new HashMap<>(consumer.endOffsets(part));
            Set<TopicPartition> open = new HashSet<>(part);
            open.removeIf(partition -> consumer.position(partition) >= Objects.requireNonNull(ends.get(partition)));
            long last = System.nanoTime();
            while (!open.isEmpty()) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                long now = System.nanoTime();
                for (ConsumerRecord<byte[], byte[]> record : records) {
                    rates.add(now - begun, size(record));
                }
                records.partitions().stream()
                        .filter(partition ->
                                consumer.position(partition) >= Objects.requireNonNull(ends.get(partition)))
                        .forEach(open::remove);
                if (!records.isEmpty()) {
                    last = now;
                } else if (now - last > TIMEOUT.toNanos()) {
                    throw new CommandFailedException("no records arrived for " + TIMEOUT.toSeconds() + " s, and " + open
                            + " were not read to the end");
                }
            }
        }
        return rates;
    }

    private static int size(ConsumerRecord<byte[], byte[]> record) {
        return (record.key() == null ? 0 : record.key().length) + (record.value() == null ? 0 : record.value().length);
    }
}
