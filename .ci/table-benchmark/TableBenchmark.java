import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.cli.bench.load.Acknowledgements;
import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.BenchSender;
import io.barnabas.cli.bench.load.ThreadDumps;
import io.barnabas.cli.bench.rules.Latencies;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.Pause;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Measures the aims for tables. Node 1 leads partition 0 of every topic, so that one converter writes all tables. */
public final class TableBenchmark {

    static final ObjectMapper JSON = new ObjectMapper();
    static final int PARTITIONS = 3;

    private static final int PERCENT = Integer.getInteger("percent");
    static final Backlog WARM_UP = new Backlog("warmup", 10_000 * PERCENT);
    static final Backlog MEASURED = new Backlog("measured", 20_000 * PERCENT);

    /** Even the small backlog fills a data file, which the converter holds in its heap. */
    private static final Backlog SMALL = new Backlog("small", 10_000 * PERCENT);
    private static final Backlog LARGE = new Backlog("large", 100_000 * PERCENT);

    private static final int RECORDS_PER_SECOND = 50 * PERCENT;
    private static final int FLAT_OUT = -1;
    private static final int ROUNDS = Math.max(1, 3 * PERCENT / 100);
    private static final int MEASURED_SECONDS = 12;

    /** Longer than a record's way into the table, so that a period has the conversions of its own topic only. */
    private static final int SETTLING_SECONDS = 7;

    private static final String SHORT_UPLOAD_INTERVAL_MS = "4000";
    private static final String UPLOAD_INTERVAL = "storage.backup.interval.ms";
    private static final ConfigResource NODES = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String SCHEMA = SchemaBuilder.record("Order").fields()
            .requiredLong("id").requiredString("request").requiredString("customer").requiredString("email")
            .requiredString("country").requiredString("status").requiredString("product").requiredInt("quantity")
            .requiredDouble("price").requiredBoolean("paid").requiredLong("created").optionalString("note")
            .endRecord().toString();

    private final ClusterClient cluster;
    private final String console;
    private final Admin admin;
    private final List<Long> pids;
    private final int schemaId;

    record Backlog(String topic, int rows) {}

    /** The cost of one backlog. The rate leaves out the time for compiling, which a process that runs for days does not need. */
    record Cost(double rowsPerCpuSecond, double peakMb) {}

    private record Percentiles(double withTableMs, double withoutTableMs) {}

    private TableBenchmark(ClusterClient cluster, String console, Admin admin, List<Long> pids) throws Exception {
        this.cluster = cluster;
        this.console = console;
        this.admin = admin;
        this.pids = pids;
        this.schemaId = register("orders");
    }

    /** Confluent's converter looks for the schema in the subject of the topic. */
    int register(String topic) throws Exception {
        return call("POST", registry() + "/subjects/" + topic + "-value/versions", Map.of("schema", SCHEMA)).required("id").asInt();
    }

    public static void main(String[] args) throws Exception {
        ClusterClient cluster = new ClusterClient(args[0]);
        try (Admin admin = cluster.adminWithTimeout(Duration.ofMinutes(1))) {
            new TableBenchmark(cluster, args[1].replaceAll("/$", ""), admin, Stream.of(args).skip(2).map(Long::valueOf).toList()).run();
        } finally {
            ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
        }
    }

    private void run() throws Exception {
        set(NODES, UPLOAD_INTERVAL, SHORT_UPLOAD_INTERVAL_MS);
        List<Backlog> backlogs = List.of(SMALL, LARGE, WARM_UP, MEASURED);
        for (Backlog backlog : backlogs) {
            create(backlog.topic(), PARTITIONS, 1);
            fill(cluster, backlog);
        }
        for (Backlog backlog : backlogs) {
            await("the upload of " + backlog.topic(), () -> uploaded(backlog.topic()) == backlog.rows());
        }
        String withoutTables = processesAndClasses();

        Cost small = convertInNewProcess(SMALL);
        Cost large = convertInNewProcess(LARGE);
        convert(WARM_UP);
        Cost converter = convert(MEASURED);
        Percentiles p99 = producers();

        // Freshness depends on timers and takes minutes, so the sink uses that time.
        set(NODES, UPLOAD_INTERVAL, null);
        FutureTask<Double> freshness = new FutureTask<>(this::worstSecondsUntilVisible);
        Thread.ofPlatform().daemon().start(freshness);
        Cost sink = new ConnectSink(this).measure();

        System.out.printf(Locale.ROOT, """

                | Benchmark | Barnabas | Compared with | Ratio | Aim |
                |---|---|---|---|---|
                | Rows per CPU second, against the Iceberg sink | %,.0f | %,.0f | %.2f | At least 2 |
                | Peak RSS, against the Connect worker | %.0f MB | %.0f MB | %.2f | At most 0.5 |
                | Peak RSS for %,d rows, against %,d | %.0f MB | %.0f MB | %.2f | 1 |
                | From acknowledgement to a visible row, at worst | %.0f s | | | At most 120 s |
                | Producers' p99, against no table | %.1f ms | %.1f ms | %.2f | At most 1.2 |
                | A cluster without tables | %s | | | None |
                """,
                converter.rowsPerCpuSecond(), sink.rowsPerCpuSecond(), converter.rowsPerCpuSecond() / sink.rowsPerCpuSecond(),
                converter.peakMb(), sink.peakMb(), converter.peakMb() / sink.peakMb(),
                LARGE.rows(), SMALL.rows(), large.peakMb(), small.peakMb(), large.peakMb() / small.peakMb(),
                freshness.get(),
                p99.withTableMs(), p99.withoutTableMs(), p99.withTableMs() / p99.withoutTableMs(),
                withoutTables);
    }

    private String processesAndClasses() {
        long classes = 0;
        for (long pid : pids) {
            String loaded = ThreadDumps.jcmd(pid, "VM.class_hierarchy");
            require(loaded.contains("io.barnabas."), "jcmd has not listed the classes of process " + pid);
            classes += loaded.lines().filter(line -> line.contains("org.apache.iceberg.")).count();
        }
        return children().count() + " processes, " + classes + " classes of Iceberg";
    }

    private Cost convertInNewProcess(Backlog backlog) throws Exception {
        Cost cost = convert(backlog);
        setMode(backlog.topic(), "off");
        await("the end of the converter", () -> children().findAny().isEmpty());
        return cost;
    }

    private Cost convert(Backlog backlog) throws Exception {
        Optional<BenchNodes> running = children().findAny().map(process -> new BenchNodes(List.of(process.pid())));
        NodeUsage before = running.map(BenchNodes::usage).orElse(NodeUsage.NONE);
        BenchNodes nodes = new BenchNodes(pids);
        double nodesBefore = nodes.usage().cpuSeconds();
        setMode(backlog.topic(), "append");
        await("the start of the converter", () -> children().findAny().isPresent());
        long pid = converter();
        Cost cost = awaitRows("converter", backlog, pid, before, () -> metadata(backlog.topic()));
        say("  the three nodes meanwhile: %.1f CPU s", nodes.usage().cpuSeconds() - nodesBefore);
        JsonNode described = JSON.readTree(new ProcessBuilder(System.getenv("BARNABAS"), "table", "describe", backlog.topic(), "--output", "json")
                .redirectError(ProcessBuilder.Redirect.INHERIT).start().getInputStream());
        require(described.findValue("badRows").asLong() == 0, "records were not decoded: " + described);
        return cost;
    }

    /** Waits until a table has exactly the rows of a backlog, in typed columns. */
    static Cost awaitRows(String name, Backlog backlog, long pid, NodeUsage before, Callable<JsonNode> table) throws Exception {
        BenchNodes process = new BenchNodes(List.of(pid));
        await("the table " + backlog.topic() + " of the " + name, () -> {
            // The JVM ends idle compiler threads, and their time is known only from earlier samples.
            process.usage();
            return total(table.call(), "records") >= backlog.rows();
        });
        NodeUsage after = process.usage();
        JsonNode metadata = table.call();
        require(total(metadata, "records") == backlog.rows(), "the " + name + " has written " + total(metadata, "records") + " rows for " + backlog);
        require(metadata.path("schemas").findValuesAsText("name").contains("price"), "the " + name + " has not made columns");
        String peak = Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream().filter(line -> line.startsWith("VmHWM")).findAny().orElseThrow();
        double cpu = after.cpuSeconds() - before.cpuSeconds();
        double withoutCompiling = Math.min(cpu, after.cpuSecondsWithoutCompilingSince(before));
        Cost cost = new Cost(backlog.rows() / withoutCompiling, Long.parseLong(peak.replaceAll("\\D", "")) * 1024 / 1e6);
        say("%s, %s: %,d rows of %d bytes in Parquet, %.1f CPU s, of which %.1f compiling, %,.0f rows per CPU s without that, peak RSS %.0f MB",
                name, backlog.topic(), backlog.rows(), total(metadata, "files-size") / backlog.rows(), cpu, cpu - withoutCompiling, cost.rowsPerCpuSecond(), cost.peakMb());
        return cost;
    }

    /**
     * Writes to two tiered topics in turn. A period with a table counts only if rows were converted in it. The converter stays alive
     * throughout, because a new one would spend its time compiling.
     */
    private Percentiles producers() throws Exception {
        create("append", PARTITIONS, 3);
        create("off", PARTITIONS, 3);
        setMode("append", "append");
        setMode(WARM_UP.topic(), "off");
        setMode(MEASURED.topic(), "off");
        Map<String, Latencies> all = Map.of("append", new Latencies(), "off", new Latencies());
        BenchNodes converter = new BenchNodes(List.of(converter()));
        try (Orders orders = new Orders(cluster, Map.of())) {
            orders.sendSteadily("off", SETTLING_SECONDS);
            for (int round = 0; round < ROUNDS; round++) {
                for (String topic : List.of("append", "off")) {
                    orders.sendSteadily(topic, SETTLING_SECONDS);
                    long earlier = total(metadata("append"), "records");
                    double cpu = converter.usage().cpuSeconds();
                    Latencies latencies = orders.sendSteadily(topic, MEASURED_SECONDS);
                    long rows = total(metadata("append"), "records") - earlier;
                    say("table.mode=%s: p50 %.1f ms, p99 %.1f ms, %,d rows converted in %.2f CPU s", topic,
                            latencies.millis(50), latencies.millis(99), rows, converter.usage().cpuSeconds() - cpu);
                    if ("off".equals(topic) || rows > 0) {
                        all.get(topic).add(latencies);
                    }
                }
            }
        }
        require(all.get("append").count() > 0, "nothing was converted while the producer was measured");
        setMode("append", "off");
        return new Percentiles(all.get("append").millis(99), all.get("off").millis(99));
    }

    /** Sends a record about every 250 ms. With one partition, the number of rows says which records are visible. */
    private double worstSecondsUntilVisible() throws Exception {
        create("fresh", 1, 3);
        setMode("fresh", "append");
        long endNs = System.nanoTime() + Duration.ofSeconds(PERCENT).toNanos();
        List<Long> acknowledgedNs = new ArrayList<>();
        AtomicLong visible = new AtomicLong();
        AtomicLong worstNs = new AtomicLong();
        try (Orders orders = new Orders(cluster, Map.of())) {
            await("the table fresh", () -> {
                if (System.nanoTime() - endNs < 0) {
                    orders.send("fresh", 1, 1, FLAT_OUT);
                    acknowledgedNs.add(System.nanoTime());
                }
                long rows = total(metadata("fresh"), "records");
                require(rows <= acknowledgedNs.size(), "the table fresh has more rows than records");
                if (rows > visible.get()) {
                    long ageNs = System.nanoTime() - acknowledgedNs.get((int) visible.getAndSet(rows));
                    worstNs.accumulateAndGet(ageNs, Math::max);
                    say("default settings: %d rows are visible, the oldest new one after %.1f s", rows, ageNs / 1e9);
                }
                return System.nanoTime() - endNs > 0 && rows == acknowledgedNs.size();
            });
        }
        return worstNs.get() / 1e9;
    }

    void fill(ClusterClient target, Backlog backlog) {
        try (Orders orders = new Orders(target, Map.of("batch.size", 256 << 10, "linger.ms", 100, "max.in.flight.requests.per.connection", 1))) {
            orders.send(backlog.topic(), PARTITIONS, backlog.rows(), FLAT_OUT);
            say("%s: %,d values of %d bytes", backlog.topic(), backlog.rows(), orders.valueBytes / backlog.rows());
        }
    }

    /** A producer of the same sequence of Avro values each time, without keys. */
    private final class Orders implements AutoCloseable {
        private static final List<String> COUNTRIES = List.of("DE", "FR", "US", "JP", "BR", "IN", "GB", "NG");
        private static final List<String> STATES = List.of("created", "confirmed", "shipped", "delivered");
        private static final List<String> WORDS = List.of("please", "leave", "parcel", "behind", "garden", "door", "before", "evening");

        private final BenchSender sender;
        private final SplittableRandom random = new SplittableRandom(1);
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final BinaryEncoder avro = EncoderFactory.get().binaryEncoder(bytes, null);
        private long id;
        private long valueBytes;

        Orders(ClusterClient target, Map<String, Object> settings) {
            sender = new BenchSender(target, settings);
        }

        Latencies sendSteadily(String topic, int seconds) {
            return send(topic, PARTITIONS, seconds * RECORDS_PER_SECOND, RECORDS_PER_SECOND);
        }

        /** Returns the times from when each record was due to its acknowledgement. */
        Latencies send(String topic, int partitions, int records, int perSecond) {
            long begunNs = System.nanoTime();
            Acknowledgements acknowledgements = new Acknowledgements(begunNs);
            sender.send(new Schedule(begunNs, perSecond), number -> number < records, (_, _) -> next(topic, partitions), acknowledgements);
            acknowledgements.requireNoneFailed();
            return acknowledgements.latencies();
        }

        private ProducerRecord<byte[], byte[]> next(String topic, int partitions) {
            try {
                byte[] value = nextValue();
                valueBytes += value.length;
                return new ProducerRecord<>(topic, (int) (id % partitions), null, value);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private byte[] nextValue() throws IOException {
            String customer = "customer-" + random.nextInt(100_000);
            StringBuilder note = new StringBuilder(pick(WORDS));
            while (note.length() < 45) {
                note.append(' ').append(pick(WORDS));
            }
            bytes.reset();
            bytes.write(ByteBuffer.allocate(5).put((byte) 0).putInt(schemaId).array());
            avro.writeLong(++id);
            avro.writeString(new UUID(random.nextLong(), random.nextLong()).toString());
            avro.writeString(customer);
            avro.writeString(customer + "@example.com");
            avro.writeString(pick(COUNTRIES));
            avro.writeString(pick(STATES));
            avro.writeString("product-" + random.nextInt(5_000));
            avro.writeInt(1 + random.nextInt(10));
            avro.writeDouble(random.nextInt(100_000) / 100.0);
            avro.writeBoolean(random.nextBoolean());
            avro.writeLong(1_800_000_000_000L + id);
            avro.writeIndex(1);
            avro.writeString(note.toString());
            avro.flush();
            return bytes.toByteArray();
        }

        private String pick(List<String> values) {
            return values.get(random.nextInt(values.size()));
        }

        @Override
        public void close() {
            sender.close();
        }
    }

    private void create(String topic, int partitions, int replicas) throws Exception {
        Map<Integer, List<Integer>> nodes = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            nodes.put(partition, Stream.iterate(partition + 1, node -> node % 3 + 1).limit(replicas).toList());
        }
        admin.createTopics(List.of(new NewTopic(topic, nodes).configs(Map.of("remote.storage.enable", "true")))).all().get();
    }

    private long uploaded(String topic) throws Exception {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            wanted.put(new TopicPartition(topic, partition), OffsetSpec.latestTiered());
        }
        return admin.listOffsets(wanted).all().get().values().stream().mapToLong(last -> last.offset() + 1).sum();
    }

    private void setMode(String topic, String mode) throws Exception {
        set(new ConfigResource(ConfigResource.Type.TOPIC, topic), "table.mode", mode);
    }

    /** Sets a value, or restores the default for null. */
    private void set(ConfigResource resource, String key, String value) throws Exception {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(key, value), value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
        admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
    }

    private Stream<ProcessHandle> children() {
        return pids.stream().flatMap(pid -> ProcessHandle.of(pid).orElseThrow().children());
    }

    private long converter() {
        List<ProcessHandle> converters = children().toList();
        require(converters.size() == 1, "expected one converter, and found " + converters);
        return converters.getFirst().pid();
    }

    String registry() {
        return console + "/schema-registry";
    }

    private JsonNode metadata(String topic) throws Exception {
        return call("GET", console + "/iceberg/v1/namespaces/topics/tables/" + topic, Map.of()).path("metadata");
    }

    /** Returns a total of the current snapshot, or 0 without one. */
    private static long total(JsonNode metadata, String name) {
        for (JsonNode snapshot : metadata.path("snapshots")) {
            if (snapshot.path("snapshot-id").equals(metadata.path("current-snapshot-id"))) {
                return snapshot.path("summary").required("total-" + name).asLong();
            }
        }
        return 0;
    }

    /** Returns the body of the response. Only a GET may find nothing. */
    static JsonNode call(String method, String url, Map<String, String> body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofMinutes(2)).header("Content-Type", "application/json")
                .method(method, body.isEmpty() ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
                .build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        boolean isMissing = response.statusCode() == 404 && "GET".equals(method);
        require(response.statusCode() < 300 || isMissing, method + " " + url + " has failed: " + response.body());
        return isMissing ? JSON.missingNode() : JSON.readTree(response.body());
    }

    static void await(String subject, Callable<Boolean> condition) throws Exception {
        require(Pause.WAITS.until(Duration.ofMinutes(5), Duration.ofMillis(250), condition::call), "timed out waiting for " + subject);
    }

    static void require(boolean condition, String failure) {
        if (!condition) {
            throw new IllegalStateException(failure);
        }
    }

    private static void say(String format, Object... values) {
        System.out.printf(Locale.ROOT, "%tT %s%n", LocalTime.now(), String.format(Locale.ROOT, format, values));
    }
}
