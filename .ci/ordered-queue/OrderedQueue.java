import io.barnabas.cli.bench.compare.Hosts;
import io.barnabas.cli.bench.compare.KafkaJars;
import io.barnabas.cli.bench.compare.KafkaSystem;
import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.rules.NodeUsage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Runs the rows of one system. The topics are written in advance, with records of 100 bytes and 10,000 random keys. */
public final class OrderedQueue {

    private static final Map<String, Object> TEN_AT_A_TIME = Map.of("share.acquire.mode", "record_limit", "max.poll.records", 10);
    private static final Map<String, Object> EARLIEST = Map.of("auto.offset.reset", "earliest");
    private static final int RECORDS = 1_200_000;
    private static final int ROUNDS = 3;
    private static final Duration SETTLING = Duration.ofSeconds(6);
    private static final Duration MEASURED = Duration.ofSeconds(10);

    private final String servers;
    private final Admin admin;
    private final List<Long> pids;

    private OrderedQueue(String servers, Admin admin, List<Long> pids) {
        this.servers = servers;
        this.admin = admin;
        this.pids = pids;
    }

    public static void main(String[] args) throws Exception {
        int port = Integer.parseInt(args[1]);
        String servers = "localhost:" + port;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers, "default.api.timeout.ms", 180_000))) {
            OrderedQueue run = new OrderedQueue(servers, admin, "kafka".equals(args[0])
                    ? startKafka(port, Path.of(args[2]), Path.of(args[3]), args[4])
                    : Stream.of(args).skip(2).map(Long::valueOf).toList());
            for (int second = 0; second < 120 && admin.describeCluster().nodes().get().size() < 3; second++) {
                Thread.sleep(1_000);
            }
            switch (args[0]) {
                case "kafka" -> run.kafka();
                case "barnabas" -> run.barnabas();
                case "heap" -> run.heap();
                default -> throw new IllegalArgumentException("expected kafka, barnabas or heap, not " + args[0]);
            }
        } finally {
            ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static List<Long> startKafka(int port, Path directory, Path cache, String version) {
        var layout = new KafkaSystem(version, KafkaJars.fetch(cache, version), List.of("-Xmx1g"), Map.of(), false)
                .layOut(directory, List.of(port, port + 1, port + 2), Hosts.LOOPBACK);
        return Stream.of(1, 2, 3).map(node -> layout.start(node).handle().pid()).toList();
    }

    private void kafka() throws Exception {
        fill("plain", 1, false);
        fill("stuck", 1, true);
        measure("warm-up", new Workers(servers, "plain", "warm-up", EARLIEST).parallelConsumer(), 300_000, 1, true);
        measure("Kafka, consumer group", new Workers(servers, "plain", "a", EARLIEST).consumerGroup(), 0, 1, true);
        measure("Kafka, Parallel Consumer", new Workers(servers, "plain", "b", EARLIEST).parallelConsumer(), 0, ROUNDS, true);
        measure("Kafka, Parallel Consumer, stuck key", new Workers(servers, "stuck", "c", EARLIEST).parallelConsumer(), 0, ROUNDS, true);
    }

    private void barnabas() throws Exception {
        fill("plain", 1, false);
        fill("stuck", 1, true);
        measure("warm-up", queue("plain", "none", TEN_AT_A_TIME), 800_000, 0, false);
        measure("warm-up", queue("plain", "key", TEN_AT_A_TIME), 800_000, 0, true);
        measure("ordered, stuck key with 88,000 to 99,000 waiting", queue("stuck", "key", TEN_AT_A_TIME), 860_000, ROUNDS, true);
        measure("ordered, stuck key", queue("stuck", "key", TEN_AT_A_TIME), 0, ROUNDS, true);
        for (int round = 0; round < ROUNDS; round++) {
            measure("without order", queue("plain", "none", TEN_AT_A_TIME), 0, 1, false);
            measure("ordered", queue("plain", "key", TEN_AT_A_TIME), 0, 1, true);
        }
        measure("without order, the client's defaults", queue("plain", "none", Map.of()), 0, 1, false);
        measure("ordered, the client's defaults", queue("plain", "key", Map.of()), 0, 1, true);
    }

    private void heap() throws Exception {
        fill("many", 1_000, true);
        printHeaps("1,000 partitions without a group");
        try (Workers workers = queue("many", "key", Map.of("share.acquire.mode", "record_limit", "max.poll.records", 100))) {
            workers.instantBelow = Long.MAX_VALUE;
            await(workers, RECORDS / 2);
            printHeaps("ordered, each with a stuck key, half of the records finished");
            await(workers, RECORDS * 9 / 10);
            printHeaps("all other records finished, 120,000 waiting");
        }
    }

    private void printHeaps(String name) throws Exception {
        StringBuilder line = new StringBuilder(name).append(", live heap in MB:");
        for (long pid : pids) {
            Process jcmd = new ProcessBuilder(System.getProperty("java.home") + "/bin/jcmd", Long.toString(pid), "GC.class_histogram").start();
            String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            line.append(' ').append(Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)) / 1_000_000);
        }
        System.out.println(line);
    }

    private void fill(String topic, int partitions, boolean hasStuckKey) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 3))).all().get();
        SplittableRandom random = new SplittableRandom(1);
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "max.in.flight.requests.per.connection", 1);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                String key = hasStuckKey && i % 10 == 0 ? Workers.STUCK_KEY : "customer-" + random.nextInt(10_000);
                producer.send(new ProducerRecord<>(topic, i / (RECORDS / partitions), key, new byte[100]));
            }
        }
    }

    private Workers queue(String topic, String order, Map<String, Object> client) throws Exception {
        String group = UUID.randomUUID().toString();
        List<AlterConfigOp> changes = Stream.of(
                        new ConfigEntry("share.order", order),
                        new ConfigEntry("share.auto.offset.reset", "earliest"),
                        new ConfigEntry("share.retry.backoff.ms", "3600000"))
                .map(entry -> new AlterConfigOp(entry, AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), changes)).all().get();
        return new Workers(servers, topic, group, client).shareGroup();
    }

    /** Prints the rate, and the nodes' CPU time without compiling, in some periods after an offset. */
    private void measure(String name, Workers workers, long offset, int periods, boolean isOrdered) throws Exception {
        BenchNodes nodes = new BenchNodes(pids);
        try (workers) {
            workers.instantBelow = offset;
            await(workers, offset * 9 / 10 + 1);
            Thread.sleep(SETTLING);
            for (int period = 0; period < periods; period++) {
                NodeUsage before = nodes.usage();
                long begunNs = System.nanoTime();
                long earlier = workers.finished.sum();
                Thread.sleep(MEASURED);
                long records = workers.finished.sum() - earlier;
                double seconds = (System.nanoTime() - begunNs) / 1e9;
                NodeUsage after = nodes.usage();
                double cpu = after.cpuSeconds() - before.cpuSeconds() - after.compilingSeconds() + before.compilingSeconds();
                System.out.printf(Locale.ROOT, "%s: %.0f records/s, %.0f us of CPU time each, %.0f%% compiling, %d out of order%n",
                        name, records / seconds, cpu * 1e6 / records, after.compilingPercentSince(before), workers.overtaken.sum());
            }
            if (isOrdered && workers.overtaken.sum() > 0) {
                throw new IllegalStateException(name + ": records were processed out of order");
            }
        }
    }

    private static void await(Workers workers, long records) throws InterruptedException {
        long deadlineNs = System.nanoTime() + Duration.ofMinutes(5).toNanos();
        while (workers.finished.sum() < records) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("only " + workers.finished + " of " + records + " records were finished in time");
            }
            Thread.sleep(50);
        }
    }
}
