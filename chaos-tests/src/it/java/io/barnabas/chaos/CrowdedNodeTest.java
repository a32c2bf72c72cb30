package io.barnabas.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.barnabas.chaos.attack.ShortLivedProducers;
import io.barnabas.cli.local.LocalCluster;
import io.barnabas.cli.local.LocalNode;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.cli.shared.ProgressWait;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures a producer and a consumer on a node with the default heap: first while it is empty, and then with {@code -Dgroups=N}
 * groups of 50 offsets, or {@code -Dproducers=N} short-lived producers of 20 partitions. Each phase lasts {@code -Dseconds=N},
 * and has a scrape every 15 s. Then the node is killed.
 */
@Tag("long")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class CrowdedNodeTest {

    private static final int GROUPS = Integer.getInteger("groups", 10_000);
    private static final int PRODUCERS = Integer.getInteger("producers", 30_000);
    private static final Duration PHASE = Duration.ofSeconds(Integer.getInteger("seconds", 10));
    private static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(15);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int PARTITIONS = 50;
    private static final int PRODUCED_PARTITIONS = 20;
    private static final int COMMITTERS = 25;
    private static final int PRODUCERS_AT_ONCE = 50;
    private static final int PRODUCERS_PER_SECOND = 200;
    private static final String TOPIC = "orders";
    private static final String MEASURED = "measured";

    @TempDir
    Path directory;

    private final ProgressWait wait = new ProgressWait(ProgressWait.USUAL, System.err::println);
    private ReservedPorts ports;
    private LocalCluster cluster;

    @BeforeEach
    void measureTheEmptyNode() throws Exception {
        ports = ReservedPorts.forCluster(1);
        cluster = LocalCluster.create(directory, 1, ports.first());
        cluster.start(wait);
        try (Admin admin = admin()) {
            admin.createTopics(
                            List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1), new NewTopic(MEASURED, 1, (short) 1)))
                    .all()
                    .get();
        }
        measure("warm-up", during(PHASE.multipliedBy(2)));
        measure("empty node", during(PHASE));
    }

    @AfterEach
    void stop() throws Exception {
        cluster.node(1).kill();
        ports.close();
    }

    @Test
    void manyGroups() throws Exception {
        commitAll(cluster);
        measure(GROUPS + " groups", during(PHASE));
        long heapMb = restart(() -> {
            try (Admin admin = admin()) {
                return assertThat(admin.listConsumerGroupOffsets(group(GROUPS - 1))
                                .partitionsToOffsetAndMetadata()
                                .get())
                        .hasSize(PARTITIONS);
            }
        });
        assertThat(heapMb).as("the metadata log does not stay in memory").isLessThan(128 + GROUPS / 1_000);
        try (Admin admin = admin()) {
            assertThat(admin.listGroups().all().get()).hasSize(GROUPS + 1);
        }
    }

    @Test
    void manyProducers() throws Exception {
        // The offset of a producer's record is its place in this list.
        List<Long> ids = new ArrayList<>();
        try (ShortLivedProducers producers = shortLived();
                ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> flood = thread.submit(() -> {
                while (ids.size() < PRODUCERS) {
                    ids.addAll(producers.run(PRODUCERS_AT_ONCE));
                }
                return null;
            });
            measure("while " + PRODUCERS + " producers arrive at full speed", () -> !flood.isDone());
            flood.get();

            BooleanSupplier goesOn = during(PHASE);
            Future<?> steady = thread.submit(() -> {
                for (long atNs = System.nanoTime();
                        goesOn.getAsBoolean();
                        atNs += 1_000_000_000 / PRODUCERS_PER_SECOND) {
                    TimeUnit.NANOSECONDS.sleep(atNs - System.nanoTime());
                    ids.addAll(producers.run(1));
                }
                return null;
            });
            measure("then with " + PRODUCERS_PER_SECOND + " more per second", goesOn);
            steady.get();

            BooleanSupplier compares = during(PHASE);
            Future<?> control = thread.submit(() -> {
                while (compares.getAsBoolean()) {
                    producers.runWithoutIds(PRODUCERS_AT_ONCE);
                }
                return null;
            });
            measure("the same writes at full speed, without producer ids", compares);
            control.get();
        }
        long heapMb = restart(() -> await().ignoreException(NotLeaderOrFollowerException.class)
                .until(
                        () -> {
                            try (ShortLivedProducers producers = shortLived()) {
                                return producers.retry(ids.getFirst());
                            }
                        },
                        offsets -> !offsets.isEmpty()));
        assertThat(heapMb).isLessThan(128);
        try (ShortLivedProducers producers = shortLived()) {
            for (int i = ids.size() - 1; i >= 0; i -= 997) {
                assertThat(producers.retry(ids.get(i))).containsOnly((long) i);
            }
        }
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
    }

    private ShortLivedProducers shortLived() throws IOException {
        URI address = URI.create("kafka://" + cluster.bootstrap());
        return new ShortLivedProducers(
                new InetSocketAddress(address.getHost(), address.getPort()), TOPIC, PRODUCED_PARTITIONS);
    }

    /** Returns a condition that holds for some time from its first call on. */
    private static BooleanSupplier during(Duration length) {
        AtomicReference<Long> endNs = new AtomicReference<>();
        return () ->
                System.nanoTime() - endNs.updateAndGet(end -> end == null ? System.nanoTime() + length.toNanos() : end)
                        < 0;
    }

    /** Kills and starts the node, which must serve a write and the given request. Returns the live heap in MB. */
    private long restart(Callable<?> request) throws Exception {
        LocalNode node = cluster.node(1);
        System.out.printf("live heap: %d MB%n", liveHeapMb(node));
        node.kill();
        long killedNs = System.nanoTime();
        cluster.start(wait);
        try (KafkaProducer<String, String> producer = producer(cluster)) {
            producer.send(new ProducerRecord<>(MEASURED, "after the restart")).get();
        }
        request.call();
        Duration restart = Duration.ofNanos(System.nanoTime() - killedNs);
        long heapMb = liveHeapMb(node);
        System.out.printf("restart: %d ms; live heap after it: %d MB%n", restart.toMillis(), heapMb);
        return heapMb;
    }

    private static String group(int number) {
        return "billing-service-" + number;
    }

    /** Uses several clients, since each sends one commit at a time. */
    private static void commitAll(LocalCluster cluster) throws Exception {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            offsets.put(new TopicPartition(TOPIC, partition), new OffsetAndMetadata(0));
        }
        AtomicInteger next = new AtomicInteger();
        Callable<Integer> committer = () -> {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                for (int number = next.getAndIncrement(); number < GROUPS; number = next.getAndIncrement()) {
                    admin.alterConsumerGroupOffsets(group(number), offsets)
                            .all()
                            .get();
                }
            }
            return 0;
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Integer> done : threads.invokeAll(Collections.nCopies(COMMITTERS, committer))) {
                done.get();
            }
        }
    }

    private static KafkaProducer<String, String> producer(LocalCluster cluster) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "linger.ms", "0"),
                new StringSerializer(),
                new StringSerializer());
    }

    /** Writes, reads and commits one record after the other. A request that fails ends the test. */
    private void measure(String phase, BooleanSupplier goesOn) throws Exception {
        List<long[]> rounds = new ArrayList<>();
        try (ExecutorService scraper = Executors.newVirtualThreadPerTaskExecutor();
                KafkaProducer<String, String> producer = producer(cluster);
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                cluster.bootstrap(),
                                "group.id",
                                MEASURED,
                                "enable.auto.commit",
                                "false",
                                "auto.offset.reset",
                                "earliest"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.subscribe(List.of(MEASURED));
            // The first round includes the consumer's join.
            var _ = round(producer, consumer);
            long beganNs = System.nanoTime();
            Duration cpuBefore = cpuTime();
            Future<Long> slowestScrapeMs = scraper.submit(() -> scrapeWhile(cluster, goesOn));
            while (goesOn.getAsBoolean()) {
                rounds.add(round(producer, consumer));
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
            }
            System.out.printf(
                    "%s: %d s, CPU time of the node %d s, %d rounds; p99 (maximum) of produce %s, consume %s, commit %s; slowest scrape %d ms%n",
                    phase,
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs),
                    cpuTime().minus(cpuBefore).toSeconds(),
                    rounds.size(),
                    tail(rounds, 0),
                    tail(rounds, 1),
                    tail(rounds, 2),
                    slowestScrapeMs.get());
            assertThat(producer.metrics().values())
                    .filteredOn(metric -> metric.metricName().name().equals("record-retry-total"))
                    .isNotEmpty()
                    .allSatisfy(retries -> assertThat(retries.metricValue()).isEqualTo(0.0));
        }
    }

    private Duration cpuTime() throws IOException {
        return cluster.node(1)
                .process()
                .orElseThrow()
                .handle()
                .info()
                .totalCpuDuration()
                .orElseThrow();
    }

    /** Returns the nanoseconds from the send to its acknowledgement, from the send to the consumer, and for the commit. */
    private static long[] round(KafkaProducer<String, String> producer, KafkaConsumer<String, String> consumer)
            throws Exception {
        long beganNs = System.nanoTime();
        producer.send(new ProducerRecord<>(MEASURED, "value")).get();
        long writtenNs = System.nanoTime();
        assertThat(consumer.poll(TIMEOUT).count()).isEqualTo(1);
        long readNs = System.nanoTime();
        consumer.commitSync(TIMEOUT);
        return new long[] {writtenNs - beganNs, readNs - beganNs, System.nanoTime() - readNs};
    }

    private static String tail(List<long[]> rounds, int step) {
        long[] sorted = rounds.stream().mapToLong(round -> round[step]).sorted().toArray();
        return String.format(
                Locale.ROOT, "%.1f (%.0f) ms", sorted[sorted.length * 99 / 100] / 1e6, sorted[sorted.length - 1] / 1e6);
    }

    /** Returns the duration of the slowest scrape in milliseconds. */
    private static long scrapeWhile(LocalCluster cluster, BooleanSupplier goesOn) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(cluster.console()).resolve("/metrics"))
                .timeout(TIMEOUT)
                .build();
        long slowestNs = 0;
        try (HttpClient client = HttpClient.newHttpClient()) {
            for (long atNs = System.nanoTime(); goesOn.getAsBoolean(); atNs += SCRAPE_INTERVAL.toNanos()) {
                try (Stream<String> lines = client.send(request, HttpResponse.BodyHandlers.ofLines())
                        .body()) {
                    assertThat(lines.filter(
                                    line -> line.startsWith("kafka_consumergroup_members{consumergroup=\"" + MEASURED)))
                            .hasSize(1);
                }
                slowestNs = Math.max(slowestNs, System.nanoTime() - atNs);
                TimeUnit.NANOSECONDS.sleep(atNs + SCRAPE_INTERVAL.toNanos() - System.nanoTime());
            }
        }
        return TimeUnit.NANOSECONDS.toMillis(slowestNs);
    }

    /** Reads the total, in the last line, of the node's class histogram. */
    private static long liveHeapMb(LocalNode node) throws Exception {
        Process jcmd = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        Long.toString(node.process().orElseThrow().handle().pid()),
                        "GC.class_histogram")
                .start();
        String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)) >> 20;
    }
}
