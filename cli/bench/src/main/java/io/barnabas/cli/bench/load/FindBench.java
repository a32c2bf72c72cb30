package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.records.FindClient;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import io.barnabas.net.admin.message.find.FindRequest;
import io.barnabas.net.admin.message.find.Findings;
import io.barnabas.net.admin.message.find.KeyFormat;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Times searches for keys that have two records each, in a topic with key filters, and compares them with a full scan. */
public final class FindBench {

    private static final int SEARCHES = 50;
    private static final int PRODUCES = 500;
    private static final long PRODUCE_PAUSE_MS = 4;
    private static final int LIMIT = 10;

    /** The filters count as built when a search has not become cheaper for this long. */
    private static final long SETTLED_NS = TimeUnit.SECONDS.toNanos(60);

    /** They also do when a search reads no more than this of each partition. */
    private static final long UNFILTERED_BYTES = 8 << 20;

    private final ClusterClient cluster;
    private final long keys;
    private final byte[] value;
    private final int partitions;
    private final FindClient client;
    private final SplittableRandom random = new SplittableRandom(1);

    public FindBench(ClusterClient cluster, long records, int recordSize, int partitions) {
        this.cluster = cluster;
        this.keys = records / 2;
        this.value = new byte[recordSize];
        this.partitions = partitions;
        this.client = new FindClient(cluster);
        random.nextBytes(value);
    }

    public Measurement run() {
        List<Figure> figures = new ArrayList<>();
        try (BenchTopic topic = new BenchTopic(cluster, partitions, (short) 1, Map.of("key.filter.enable", "true"));
                BenchTopic other = new BenchTopic(cluster, 1, (short) 1)) {
            figures.add(Figure.plain("filling the topic", "s", millis(() -> fill(topic.name())) / 1e3));
            figures.add(Figure.plain("waiting for the filters", "s", millis(() -> awaitFilters(topic.name())) / 1e3));
            timeSearches(topic.name(), figures);
            timeFullScan(topic.name(), figures);
            timeProducer(topic.name(), other.name(), figures);
        }
        Map<String, String> settings = Map.of("records", 2 * keys + " of " + value.length + " bytes");
        return new Measurement("find", settings, figures, List.of(), List.of())
                .showing("partitions", Integer.toString(partitions));
    }

    private static String key(long number) {
        return "customer-" + number;
    }

    private void fill(String topic) {
        AtomicReference<Exception> failure = new AtomicReference<>();
        try (Producer<byte[], byte[]> producer = cluster.producer(
                Map.of(ProducerConfig.BATCH_SIZE_CONFIG, 256 << 10, ProducerConfig.LINGER_MS_CONFIG, 20))) {
            for (long i = 0; i < 2 * keys && failure.get() == null; i++) {
                producer.send(
                        new ProducerRecord<>(topic, key(i % keys).getBytes(StandardCharsets.UTF_8), value),
                        (_, error) -> failure.compareAndSet(null, error));
            }
        }
        if (failure.get() != null) {
            throw new CommandFailedException("the topic cannot be filled: " + failure.get(), failure.get());
        }
    }

    /** Probes with short searches, so that scanning does not take the disk away from building the filters. */
    private void awaitFilters(String topic) {
        FindRequest probe =
                new FindRequest(topic, "absent", KeyFormat.TEXT, new FindRequest.Options(1, 100, null, false));
        long mostSkipped = 0;
        for (long changedNs = System.nanoTime(); System.nanoTime() - changedNs < SETTLED_NS; Pause.ofMillis(1_000)) {
            Findings findings = client.find(probe);
            if (findings.omissions().isEmpty() && findings.scannedBytes() <= partitions * UNFILTERED_BYTES) {
                return;
            } else if (findings.skippedBytes() > mostSkipped) {
                mostSkipped = findings.skippedBytes();
                changedNs = System.nanoTime();
            }
        }
    }

    private void timeSearches(String topic, List<Figure> figures) {
        List<Findings> answers = new ArrayList<>();
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < SEARCHES; i++) {
            times.add(millis(() -> answers.add(find(topic, random.nextLong(keys), false))));
        }
        figures.add(Figure.low("search, median", "ms", percentile(times, 50)));
        figures.add(Figure.low("search, slowest", "ms", percentile(times, 100)));
        double scanned = answers.stream().mapToLong(Findings::scannedBytes).sum();
        figures.add(Figure.low("search, scanned", "MB", scanned / SEARCHES / 1e6));
    }

    private void timeFullScan(String topic, List<Figure> figures) {
        long key = random.nextLong(keys);
        List<Findings> answers = new ArrayList<>(List.of(find(topic, key, false)));
        figures.add(Figure.low("full scan", "ms", millis(() -> answers.add(find(topic, key, true)))));
        figures.add(Figure.plain("full scan, scanned", "MB", answers.getLast().scannedBytes() / 1e6));
        if (!places(answers.getFirst()).equals(places(answers.getLast()))) {
            throw new CommandFailedException("the search for " + key(key) + " finds " + places(answers.getFirst())
                    + ", but the full scan finds " + places(answers.getLast()));
        }
    }

    private static List<String> places(Findings findings) {
        return findings.records().stream()
                .map(match -> match.partition() + ":" + match.offset())
                .toList();
    }

    /** Searches for a key, and checks that both of its records are found. */
    private Findings find(String topic, long key, boolean fullScan) {
        Findings findings = client.find(new FindRequest(
                topic,
                key(key),
                KeyFormat.AUTO,
                new FindRequest.Options(LIMIT, FindRequest.MAX_TIMEOUT.toMillis(), null, fullScan)));
        if (findings.records().size() != 2 || !findings.omissions().isEmpty()) {
            throw new CommandFailedException("the search for " + key(key) + " finds " + places(findings)
                    + " instead of two records " + findings.omissions());
        }
        return findings;
    }

    private void timeProducer(String searched, String topic, List<Figure> figures) {
        FindRequest scan =
                new FindRequest(searched, "absent", KeyFormat.TEXT, new FindRequest.Options(1, 2_000, null, true));
        AtomicBoolean done = new AtomicBoolean();
        try (Producer<byte[], byte[]> producer = cluster.producer(Map.of(ProducerConfig.LINGER_MS_CONFIG, 0))) {
            // The first round warms up the producer.
            produce(producer, topic);
            addLatencies("produce alone", produce(producer, topic), figures);
            CompletableFuture<Void> scans = CompletableFuture.runAsync(
                    () -> {
                        while (!done.get()) {
                            client.find(scan);
                        }
                    },
                    Thread::startVirtualThread);
            addLatencies("produce during full scans", produce(producer, topic), figures);
            done.set(true);
            scans.join();
        } finally {
            done.set(true);
        }
    }

    private List<Double> produce(Producer<byte[], byte[]> producer, String topic) {
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < PRODUCES; i++) {
            CompletableFuture<Exception> outcome = new CompletableFuture<>();
            times.add(millis(() -> {
                producer.send(new ProducerRecord<>(topic, value), (_, error) -> outcome.complete(error));
                if (outcome.join() != null) {
                    throw new CommandFailedException("a record was refused: " + outcome.join(), outcome.join());
                }
            }));
            Pause.ofMillis(PRODUCE_PAUSE_MS);
        }
        return times;
    }

    private static void addLatencies(String name, List<Double> times, List<Figure> figures) {
        figures.add(Figure.low(name + ", median", "ms", percentile(times, 50)));
        figures.add(Figure.low(name + ", p99", "ms", percentile(times, 99)));
    }

    private static double percentile(List<Double> values, int percent) {
        return values.stream().sorted().toList().get(Math.ceilDiv(values.size() * percent, 100) - 1);
    }

    private static double millis(Runnable work) {
        long begunNs = System.nanoTime();
        work.run();
        return (System.nanoTime() - begunNs) / 1e6;
    }
}
