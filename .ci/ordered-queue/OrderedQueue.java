import io.barnabas.cli.bench.compare.ComparedCluster;
import io.barnabas.cli.bench.compare.KafkaJars;
import io.barnabas.cli.bench.compare.KafkaSystem;
import io.barnabas.cli.bench.load.Acknowledgements;
import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.BenchSender;
import io.barnabas.cli.bench.load.BenchShareGroup;
import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.load.RunningLoad;
import io.barnabas.cli.bench.load.ThreadDumps;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.bench.rules.WorkDone;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Pause;
import io.barnabas.cli.shared.ProgressWait;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Runs the rows of one system. The topics are written in advance, with records of 100 bytes and 10,000 random keys.
 *
 * <p>Arguments: {@code kafka PORT DIRECTORY CACHE VERSION}, {@code barnabas PORT PID...} or {@code heap PORT PID...}.
 */
public final class OrderedQueue {

    private static final int PERCENT = Integer.getInteger("percent");
    private static final int RECORDS = 12_000 * PERCENT;
    private static final int ROUNDS = Math.max(1, 3 * PERCENT / 100);
    private static final Duration SETTLING = Duration.ofMillis(60L * PERCENT);
    private static final Duration MEASURED = Duration.ofSeconds(Math.max(2, PERCENT / 10));
    private static final Map<String, Object> TEN_AT_A_TIME = Map.of("share.acquire.mode", "record_limit", "max.poll.records", 10);
    private static final ProgressWait TIMEOUT = new ProgressWait(Duration.ofMinutes(5), _ -> {});

    private final ClusterClient cluster;
    private final BenchNodes nodes;

    private OrderedQueue(ClusterClient cluster, BenchNodes nodes) {
        this.cluster = cluster;
        this.nodes = nodes;
    }

    public static void main(String[] args) {
        int port = Integer.parseInt(args[1]);
        if ("kafka".equals(args[0])) {
            onKafka(port, Path.of(args[2]), Path.of(args[3]), args[4]);
            return;
        }
        List<Long> pids = Stream.of(args).skip(2).map(Long::valueOf).toList();
        OrderedQueue run = new OrderedQueue(new ClusterClient("localhost:" + port), new BenchNodes(pids));
        switch (args[0]) {
            case "barnabas" -> run.barnabas();
            case "heap" -> run.heap(pids);
            default -> throw new IllegalArgumentException("expected kafka, barnabas or heap, not " + args[0]);
        }
    }

    private static void onKafka(int port, Path directory, Path cache, String version) {
        KafkaSystem system = new KafkaSystem(version, KafkaJars.fetch(cache, version), List.of("-Xmx1g"), Map.of(), false);
        try (ComparedCluster kafka = ComparedCluster.onLoopback(system, 3, port, directory)) {
            kafka.start();
            new OrderedQueue(kafka.client(), kafka.nodes()).kafka();
        }
    }

    private void kafka() {
        BenchTopic plain = filled(1, false);
        BenchTopic stuck = filled(1, true);
        measure("warm-up", workers(plain, 3_000 * PERCENT), Workers::startParallelConsumer, 1, true);
        measure("Kafka, consumer group", workers(plain, 0), Workers::startConsumerGroup, 1, true);
        measure("Kafka, Parallel Consumer", workers(plain, 0), Workers::startParallelConsumer, ROUNDS, true);
        measure("Kafka, Parallel Consumer, stuck key", workers(stuck, 0), Workers::startParallelConsumer, ROUNDS, true);
    }

    private void barnabas() {
        BenchTopic plain = filled(1, false);
        BenchTopic stuck = filled(1, true);
        measureQueue("warm-up", workers(plain, 8_000 * PERCENT), "none", TEN_AT_A_TIME, 0);
        measureQueue("warm-up", workers(plain, 8_000 * PERCENT), "key", TEN_AT_A_TIME, 0);
        String waiting = String.format(Locale.ROOT, "ordered, stuck key with %,d to %,d waiting", 880 * PERCENT, 990 * PERCENT);
        measureQueue(waiting, workers(stuck, 8_600 * PERCENT), "key", TEN_AT_A_TIME, ROUNDS);
        measureQueue("ordered, stuck key", workers(stuck, 0), "key", TEN_AT_A_TIME, ROUNDS);
        for (int round = 0; round < ROUNDS; round++) {
            measureQueue("without order", workers(plain, 0), "none", TEN_AT_A_TIME, 1);
            measureQueue("ordered", workers(plain, 0), "key", TEN_AT_A_TIME, 1);
        }
        measureQueue("without order, the client's defaults", workers(plain, 0), "none", Map.of(), 1);
        measureQueue("ordered, the client's defaults", workers(plain, 0), "key", Map.of(), 1);
    }

    private void heap(List<Long> pids) {
        int partitions = 10 * PERCENT;
        Workers workers = workers(filled(partitions, true), Long.MAX_VALUE);
        printHeaps(partitions + " partitions without a group", pids);
        try (BenchShareGroup group = shareGroup("key");
                RunningLoad _ = workers.startShareGroup(group.id(), Map.of("share.acquire.mode", "record_limit", "max.poll.records", 100))) {
            await(workers, RECORDS / 2);
            printHeaps("ordered, each with a stuck key, half of the records finished", pids);
            await(workers, RECORDS * 9 / 10);
            printHeaps("all other records finished, " + RECORDS / 10 + " waiting", pids);
        }
    }

    private static void printHeaps(String name, List<Long> pids) {
        System.out.println(name + ", live heap in MB: " + pids.stream().map(pid -> ThreadDumps.liveHeapBytes(pid) / 1_000_000).toList());
    }

    private BenchTopic filled(int partitions, boolean hasStuckKey) {
        BenchTopic topic = new BenchTopic(cluster, partitions, (short) 3);
        SplittableRandom random = new SplittableRandom(1);
        BenchSender.Records records = (number, _) -> {
            String key = hasStuckKey && number % 10 == 0 ? Workers.STUCK_KEY : "customer-" + random.nextInt(10_000);
            int partition = (int) (number / (RECORDS / partitions));
            return new ProducerRecord<>(topic.name(), partition, key.getBytes(StandardCharsets.UTF_8), new byte[100]);
        };
        Acknowledgements acknowledgements = new Acknowledgements(System.nanoTime());
        try (BenchSender sender = new BenchSender(cluster, Map.of("max.in.flight.requests.per.connection", 1))) {
            sender.send(new Schedule(0, -1), number -> number < RECORDS, records, acknowledgements);
        }
        acknowledgements.requireNoneFailed();
        return topic;
    }

    private Workers workers(BenchTopic topic, long instantBelow) {
        return new Workers(cluster, nodes, topic, instantBelow);
    }

    private BenchShareGroup shareGroup(String order) {
        return new BenchShareGroup(cluster, Map.of("share.order", order, "share.retry.backoff.ms", "3600000"));
    }

    private void measureQueue(String name, Workers workers, String order, Map<String, Object> client, int periods) {
        try (BenchShareGroup group = shareGroup(order)) {
            measure(name, workers, members -> members.startShareGroup(group.id(), client), periods, "key".equals(order));
        }
    }

    /** Prints the rate, and the nodes' CPU time without compiling, in some periods after the records that take no time. */
    private static void measure(String name, Workers workers, Function<Workers, RunningLoad> start, int periods, boolean isOrdered) {
        try (RunningLoad load = start.apply(workers)) {
            await(workers, workers.instantBelow * 9 / 10 + 1);
            Pause.of(SETTLING);
            for (int period = 0; period < periods; period++) {
                WorkDone.Slice done = load.measure(MEASURED).total();
                System.out.printf(Locale.ROOT, "%s: %.0f records/s, %.0f us of CPU time each, %.0f%% compiling, %d out of order%n",
                        name, done.perSecond(), done.cpuMicrosPerUnit(), done.after().compilingPercentSince(done.before()), workers.overtaken.sum());
            }
            if (isOrdered && workers.overtaken.sum() > 0) {
                throw new IllegalStateException(name + ": records were processed out of order");
            }
        }
    }

    private static void await(Workers workers, long records) {
        TIMEOUT.require(records + " records to be finished", () -> workers.finished.sum() >= records);
    }
}
