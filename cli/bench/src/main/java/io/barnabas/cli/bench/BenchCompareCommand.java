package io.barnabas.cli.bench;

import io.barnabas.cli.bench.compare.BarnabasSystem;
import io.barnabas.cli.bench.compare.CompareRun;
import io.barnabas.cli.bench.compare.ComparedSystem;
import io.barnabas.cli.bench.compare.FloorSystem;
import io.barnabas.cli.bench.compare.KafkaJars;
import io.barnabas.cli.bench.compare.KafkaSystem;
import io.barnabas.cli.bench.compare.SyncingKafka;
import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.bench.rules.Workload;
import io.barnabas.cli.conditions.rules.Conditions;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.internals.AppInfoParser;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Compares Barnabas with Apache Kafka. */
@Command(
        name = "compare",
        description = {
            "Compare Barnabas with Apache Kafka by running the same workloads on three local nodes of each.",
            "The clusters keep running, and take turns in each round of a workload. Kafka has a second turn with fsync."
                    + " Another system, the floor, does the minimum that is needed to"
                    + " acknowledge a batch after two of three nodes have synced it. The clients run in this process."
                    + " They are the standard Kafka clients, except that encoded and compacted send batches that are"
                    + " encoded in advance. Apache Kafka is downloaded from Maven Central, which"
                    + " requires mvn. Each ratio is the median of Barnabas divided by the median of Kafka. By"
                    + " default, the comparison takes about three hours and needs about 25 GB of disk space.",
            "",
            "Workloads: start, produce, produce-small, end-to-end-RATE, burst, scan, restore, failover, failover-silent,"
                    + " partitions, restart, catch-up, join, encoded, compacted, commits, committing-consumers,"
                    + " transactions, mixed, queue, streams, and omb:NAME, a workload of the"
                    + " OpenMessaging Benchmark with one topic, such as omb:1-topic-16-partitions-1kb. Add"
                    + " parameters as in produce:partitions=6:size=100:rate=5000.",
            "",
            "Every workload also takes round-trip-ms, link-mbit and fsync-ms, and restore takes bucket-ms. They override"
                    + " the options of these names. With nodes or lanes, only Barnabas is measured. kafka=default leaves out"
                    + " Kafka with fsync, and kafka=none both Kafkas. One parameter may have two values, as in"
                    + " encoded:lanes=1/8. The report then also has the second result divided by the first."
        },
        mixinStandardHelpOptions = true,
        footer = {
            "",
            "Examples:",
            "  barnabas bench compare --html compare.html --json compare.json",
            "  barnabas bench compare --workloads produce --partitions 1,6,100 --record-sizes 100,1000,10000",
            "  barnabas bench compare --workloads produce,end-to-end-300 --flush sync --rounds 5",
            "  barnabas bench compare --workloads catch-up,join --link-mbit 40 --round-trip-ms 2 --fsync-ms 2",
            "  barnabas bench compare --workloads encoded:lanes=1/8,burst:round-trip-ms=80,restore:bucket-ms=300"
        })
final class BenchCompareCommand implements Runnable {

    private enum Flush {
        DEFAULT,
        SYNC,
        ASYNC;

        /** The value as it is typed, for help and completion. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Kafka's own launcher sets these; its -Xms1g is left out, which spares Kafka resident memory. */
    private static final String KAFKA_JAVA = "-Xmx1g -XX:+UseG1GC -XX:MaxGCPauseMillis=20"
            + " -XX:InitiatingHeapOccupancyPercent=35 -XX:+ExplicitGCInvokesConcurrent";

    /** The time for which fresh nodes must hardly compile to count as warm. */
    private static final int WARM_SECONDS = 10;

    @Spec
    private CommandSpec spec;

    @Mixin
    private BenchReport report;

    @Option(
            names = "--workloads",
            paramLabel = "NAME",
            split = ",",
            defaultValue = Workload.USUAL,
            description = "The workloads to run, in this order (default: ${DEFAULT-VALUE}).")
    private List<String> workloads;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            description = "The number of rounds of each workload (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(
            names = "--flush",
            defaultValue = "default",
            description = "The durability of an acknowledged record: default (Barnabas on disk, Kafka in the"
                    + " page cache, and in a second turn on disk), sync (both on disk) or async (both in the page cache) (default:"
                    + " ${DEFAULT-VALUE}).")
    private Flush flush;

    @Option(names = "--tls", description = "Use TLS for the clients and nodes of both systems.")
    private boolean tls;

    @Option(
            names = "--records",
            description =
                    "The number of records for scan, restore, mixed and queue, and for produce instead of a duration.")
    private Optional<Long> records = Optional.empty();

    @Option(names = "--partitions", split = ",", description = "Run produce with each of these numbers of partitions.")
    private List<Integer> partitions = List.of();

    @Option(names = "--record-sizes", split = ",", description = "Run produce with each of these record sizes (bytes).")
    private List<Integer> sizes = List.of();

    @Option(names = "--kills", description = "The number of kills in each round of failover.")
    private Optional<Integer> kills = Optional.empty();

    @Option(
            names = "--seconds",
            description = "The duration of each timed workload, in seconds (default: 60 for produce and end-to-end).")
    private Optional<Integer> seconds = Optional.empty();

    @Option(
            names = "--rest",
            paramLabel = "SECONDS",
            description = "The idle time of the partitions workload, in seconds.")
    private Optional<Integer> rest = Optional.empty();

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "The minimum warm-up of each workload, in seconds, or 0 for no warm-up. For scan, the"
                    + " number of warm-up scans.")
    private Optional<Integer> warmUp = Optional.empty();

    @Option(
            names = "--warm-up-limit",
            paramLabel = "SECONDS",
            description = "The maximum warm-up of each workload except mixed while the nodes' JIT compilers are"
                    + " still busy, in seconds for all rounds together (default: 30). Workloads with conditions get only"
                    + " the minimum.")
    private Optional<Integer> warmUpLimit = Optional.empty();

    @Option(
            names = "--first-warm-up",
            paramLabel = "SECONDS",
            defaultValue = "300",
            description = "The maximum warm-up of newly started nodes, in seconds. It ends when JIT compilation"
                    + " takes less than " + WarmUp.WARM_PERCENT
                    + "%% of their CPU time. It only produces and fetches; workloads with conditions skip it, as does 0"
                    + " (default: ${DEFAULT-VALUE}).")
    private int firstWarmUp;

    @Option(
            names = "--floor-seconds",
            paramLabel = "SECONDS",
            description = "Measure the floor for at most this many seconds in each workload. 0 skips the floor,"
                    + " as does --tls.")
    private int floorSeconds = Integer.MAX_VALUE;

    @Mixin
    private WorkDirectory work;

    @Mixin
    private ConditionOptions conditionOptions;

    @Option(
            names = "--earlier",
            paramLabel = "DIR",
            description = "An unpacked distribution of another Barnabas release to compare with, instead of Kafka.")
    private Optional<Path> earlier = Optional.empty();

    @Option(
            names = "--markdown",
            paramLabel = "FILE",
            description =
                    "Also write a table of the main figures to this existing Markdown file, between the lines '<!--"
                            + " bench compare -->' and '<!-- end of bench compare -->'.")
    private Optional<Path> markdown = Optional.empty();

    @Option(
            names = "--limit",
            description = "Also show the throughput of produce as a share of this machine's limit. The limit is"
                    + " the throughput of the same producers against a broker that stores nothing, or of the"
                    + " disk if that is lower.")
    private boolean limit;

    @Option(names = "--keep", description = "Keep the nodes' data and logs.")
    private boolean keep;

    @Option(
            names = "--port",
            defaultValue = "23092",
            description = "The port of the first node; if it is in use, the next free port is used (default:"
                    + " ${DEFAULT-VALUE}).")
    private int port;

    @Option(
            names = "--kafka-version",
            paramLabel = "VERSION",
            description = "The version of Apache Kafka (default: the version of the clients).")
    private String kafkaVersion = AppInfoParser.getVersion();

    @Option(
            names = "--kafka-java",
            paramLabel = "OPTIONS",
            defaultValue = KAFKA_JAVA,
            description = "The JVM options of the Kafka brokers (default: ${DEFAULT-VALUE}).")
    private String kafkaJava;

    @Option(names = "--kafka-config", paramLabel = "KEY=VALUE", description = "A setting for the Kafka brokers.")
    private Map<String, String> kafkaConfig = new LinkedHashMap<>();

    @Option(names = "--barnabas-config", paramLabel = "KEY=VALUE", description = "A setting for the Barnabas nodes.")
    private Map<String, String> barnabasConfig = new LinkedHashMap<>();

    @Override
    public void run() {
        if (rounds < 1) {
            throw new ParameterException(spec.commandLine(), "--rounds must be at least 1");
        }
        if (firstWarmUp < 0 || floorSeconds < 0) {
            throw new ParameterException(spec.commandLine(), "--first-warm-up and --floor-seconds cannot be negative");
        }
        Conditions conditions = conditions();
        List<Workload> planned = planned(conditions);
        requireRunnable(planned);
        markdown.ifPresent(page -> {
            if (!ComparisonMarkdown.hasPlace(read(page))) {
                throw new CommandFailedException(page + " must contain the line " + ComparisonMarkdown.BEGIN.strip()
                        + ", followed by the line " + ComparisonMarkdown.END.strip());
            }
        });
        switch (flush) {
            case DEFAULT -> {}
            case SYNC -> {
                SyncingKafka.SETTINGS.forEach(kafkaConfig::putIfAbsent);
                barnabasConfig.putIfAbsent("log.flush", "sync");
            }
            case ASYNC -> barnabasConfig.putIfAbsent("log.flush", "async");
        }
        if (planned.stream().anyMatch(workload -> workload.kind() == Workload.Kind.COMPACTED)) {
            // With the default of 15 s, compaction might not run at all during a measurement.
            List.of(kafkaConfig, barnabasConfig)
                    .forEach(config -> config.putIfAbsent("log.cleaner.backoff.ms", "1000"));
        }
        Comparison comparison = compare(planned, conditions);
        report.tell(
                spec.commandLine().getOut(),
                ComparisonPage.rows(comparison),
                ComparisonPage.tree(comparison),
                ComparisonPage.of(comparison));
        writeMarkdown(comparison);
        ComparisonPage.notes(comparison).forEach(spec.commandLine().getErr()::println);
        if (!comparison.failures().isEmpty()) {
            throw new CommandFailedException(comparison.failures().size() + " failed; first: "
                    + comparison.failures().getFirst());
        }
    }

    private void writeMarkdown(Comparison comparison) {
        markdown.ifPresent(page -> write(page, ComparisonMarkdown.replace(read(page), comparison, commandLine())));
    }

    private List<String> commandLine() {
        List<String> words = new ArrayList<>(List.of("barnabas"));
        words.addAll(spec.commandLine().getParseResult().originalArgs());
        return words;
    }

    private static String read(Path page) {
        try {
            return Files.readString(page);
        } catch (IOException e) {
            throw new CommandFailedException("cannot read " + page + ": " + Failures.line(e), e);
        }
    }

    private static void write(Path page, String text) {
        try {
            Files.writeString(page, text);
        } catch (IOException e) {
            throw new CommandFailedException("cannot write " + page + ": " + Failures.line(e), e);
        }
    }

    private List<Workload> planned(Conditions conditions) {
        Map<String, String> changed = new HashMap<>();
        conditions.byName().forEach((name, value) -> changed.put(name, value.toString()));
        records.ifPresent(value -> changed.put("records", value.toString()));
        kills.ifPresent(value -> changed.put("kills", value.toString()));
        seconds.ifPresent(value -> changed.put("seconds", value.toString()));
        rest.ifPresent(value -> changed.put("rest", value.toString()));
        warmUp.ifPresent(value -> changed.put("warm-up", value.toString()));
        warmUpLimit.ifPresent(value -> changed.put("warm-up-limit", value.toString()));
        List<String> names = new ArrayList<>(workloads);
        if (!partitions.isEmpty() && !spec.commandLine().getParseResult().hasMatchedOption("--workloads")) {
            // The usual workloads name their partitions, so --partitions needs one that does not.
            names.add(names.indexOf("partitions"), "produce");
        }
        try {
            return Workload.parseAll(names, partitions, sizes, changed);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--workloads: " + e.getMessage(), e);
        }
    }

    private Conditions conditions() {
        try {
            return conditionOptions.conditions();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--" + e.getMessage(), e);
        }
    }

    private void requireRunnable(List<Workload> planned) {
        for (Workload workload : planned) {
            if (workload.needsLimitedLink() && workload.conditions().linkMbit() == 0) {
                throw new ParameterException(spec.commandLine(), "the workloads catch-up and join need --link-mbit");
            }
            if (workload.shape().hasNamespaces() && (tls || limit)) {
                throw new ParameterException(
                        spec.commandLine(),
                        "--tls and --limit cannot run with conditions or more than three nodes, as " + workload.name()
                                + " has");
            }
        }
    }

    private Comparison compare(List<Workload> planned, Conditions conditions) {
        ComparedSystem baseline = earlier.<ComparedSystem>map(home -> BarnabasSystem.earlier(home, barnabasConfig, tls))
                .orElseGet(() -> kafka(planned));
        List<ComparedSystem> systems = new ArrayList<>(List.of(baseline, new BarnabasSystem(barnabasConfig, tls)));
        if (earlier.isEmpty() && flush == Flush.DEFAULT) {
            systems.add(new SyncingKafka(baseline));
        }
        if (floorSeconds > 0 && !tls) {
            systems.add(new FloorSystem(Duration.ofSeconds(floorSeconds)));
        }
        Path directory = work.forRun();
        CompareRun.Settings settings = new CompareRun.Settings(
                rounds, planned, firstWarmUp(), directory, port, keep, limit, shown(conditions));
        Comparison comparison = new CompareRun(
                        systems, settings, spec.commandLine().getErr())
                .run(part -> {
                    report.write(ComparisonPage.tree(part), ComparisonPage.of(part));
                    writeMarkdown(part);
                });
        if (keep) {
            spec.commandLine().getErr().println("data and logs are in " + directory);
        }
        return comparison;
    }

    private WarmUp firstWarmUp() {
        return warmUp.equals(Optional.of(0))
                ? WarmUp.NONE
                : new WarmUp(Duration.ofSeconds(Math.min(WARM_SECONDS, firstWarmUp)), Duration.ofSeconds(firstWarmUp));
    }

    private ComparedSystem kafka(List<Workload> planned) {
        Path libraries = planned.stream().anyMatch(KafkaSystem::takesPartIn)
                ? KafkaJars.fetch(work.path(), kafkaVersion)
                : KafkaJars.directory(work.path(), kafkaVersion);
        return new KafkaSystem(kafkaVersion, libraries, List.of(kafkaJava.split(" +")), kafkaConfig, tls);
    }

    private Map<String, String> shown(Conditions conditions) {
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("nodes of each system", "3");
        shown.put("rounds", Integer.toString(rounds));
        shown.put("conditions", conditions.isNone() ? "none" : conditions.text());
        shown.put("flush", flush.toString());
        shown.put("Kafka's Java options", kafkaJava);
        shown.put("Kafka's settings", kafkaConfig.toString());
        shown.put("Barnabas' settings", barnabasConfig.toString());
        shown.put("Java", Runtime.version().toString());
        shown.put("processors", Integer.toString(Runtime.getRuntime().availableProcessors()));
        return shown;
    }
}
