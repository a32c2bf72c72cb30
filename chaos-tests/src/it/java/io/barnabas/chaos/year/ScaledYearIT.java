package io.barnabas.chaos.year;

import static org.awaitility.Awaitility.await;

import io.barnabas.chaos.bucket.S3Server;
import io.barnabas.chaos.cluster.ChaosCluster;
import io.barnabas.chaos.rules.everything.Aging;
import io.barnabas.cli.local.ReservedPorts;
import io.barnabas.tasks.InternalErrors;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs three nodes and a standby for a year in which a day takes a second, and checks that nothing grows with uptime. */
@Timeout(value = 60, unit = TimeUnit.MINUTES)
@Tag("long")
class ScaledYearIT {
    private static final Aging AGING = new Aging(1);
    private static final int DAYS = Integer.getInteger("year.days", 365);
    private static final double MB = 1e6;

    /** The logs of Raft, RocksDB and events, which are cut at a size that this load does not reach in a year. */
    private static final Pattern CUT_BY_SIZE = Pattern.compile("/(log_[^/]*|\\d{6}\\.log|MANIFEST-\\d+|events.jsonl)$");

    /** A figure, with the growth from month 6 to month 12 that fails the test. A steady leak from zero would be 100%. */
    private enum Figure {
        HEAP("Live heap, MB", 10),
        RSS("RSS, MB", 10),
        THREADS("Threads", 20),
        DESCRIPTORS("File descriptors", 20),
        FILES("Files and directories", 20),
        PARTITIONS("Disk: partitions, MB", 30),
        /** These may grow steadily, but not faster. */
        LOGS("Disk: logs of Raft, RocksDB and events, MB", 150),
        OTHER_FILES("Disk: other files, MB", 20),
        OBJECTS("Bucket: objects", 30),
        STORED("Bucket: MB", 30),
        REQUESTS("Bucket: requests a day", 30),
        TRAFFIC("Bucket: MB transferred a day", 30);

        private final String title;
        private final int maxPercent;

        Figure(String title, int maxPercent) {
            this.title = title;
            this.maxPercent = maxPercent;
        }
    }

    private record Month(Map<Figure, Double> figures, Map<String, Long> work) {}

    /** Kept, with the logs, class histograms and lists of files, when the test fails. */
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<MeasuredNode> nodes = new ArrayList<>();
    private long startNs;

    @Test
    void everyFeatureWorksAndNothingGrows() throws Exception {
        try (ReservedPorts ports = ReservedPorts.successive(4);
                HttpClient http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build();
                YearBucket bucket = YearBucket.start(directory.resolve("bucket"), 3);
                ChaosCluster cluster = start("cluster", 3, ports, http);
                ChaosCluster standby = start("standby", 1, ports, http)) {
            List<MeasuredNode> members = nodes.subList(0, 3);
            List<Month> months = new ArrayList<>();
            try (YearLoad load = new YearLoad(cluster, standby, members)) {
                Map<String, String> storage = new HashMap<>(AGING.storageSettings());
                storage.put("storage.url", bucket.url());
                // The scaled default. It is also the time between two sweeps, which a leadership must outlast to delete
                // anything.
                storage.put("storage.backup.retention.ms", "7000");
                load.start(storage);
                startNs = System.nanoTime();
                for (int month : List.of(3, 6, 12)) {
                    months.add(new Month(measure(month, bucket), load.work()));
                }
            }
            SoftAssertions checks = judge(months.get(0), months.get(1), months.get(2));
            System.out.println("A restart took " + members.getFirst().restart().toMillis() + " ms.");
            for (MeasuredNode node : nodes) {
                checks.assertThat(Files.readAllLines(node.node().log()))
                        .filteredOn(line -> line.contains(InternalErrors.LOG_PREFIX))
                        .isEmpty();
            }
            checks.assertAll();
        }
    }

    private ChaosCluster start(String name, int size, ReservedPorts ports, HttpClient http) {
        Map<String, String> settings = new HashMap<>(AGING.nodeSettings());
        settings.put("group.initial.rebalance.delay.ms", "0");
        settings.put("auto.create.topics.enable", "false");
        settings.put("log.disk.reserve.bytes", "0");
        settings.put("log.journal.bytes", Integer.toString(2 << 20));
        Path home = Path.of(System.getProperty("barnabas.home"));
        return ChaosCluster.start(
                new ChaosCluster.Options(
                        home,
                        directory.resolve(name),
                        size,
                        0,
                        false,
                        0,
                        settings,
                        Optional.empty(),
                        ScaledYearIT::environment,
                        Optional.empty()),
                node -> nodes.add(MeasuredNode.listening(node, ports.first() + nodes.size(), http)),
                System.out::println);
    }

    /** With a fixed heap and without the optimizing compiler, a growing RSS means native memory. */
    private static Map<String, String> environment(int node) {
        Map<String, String> variables = new HashMap<>(S3Server.environment(node));
        variables.put("BARNABAS_JAVA_OPTS", "-Xms256m -Xmx256m -XX:+AlwaysPreTouch -XX:TieredStopAtLevel=1");
        return variables;
    }

    /** Most figures rise and fall with segments and clients, so they are averages over the last month. */
    private Map<Figure, Double> measure(int month, YearBucket bucket) throws Exception {
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        awaitMonth(month - 1);
        double firstDay = day();
        double requests = total("barnabas_storage_requests_total");
        double bytes = total("barnabas_storage_transferred_bytes_total");
        int samples = 6;
        for (int i = 1; i <= samples; i++) {
            awaitMonth(month - 1 + (double) i / samples);
            for (MeasuredNode node : nodes) {
                sample(node).forEach((figure, value) -> figures.merge(figure, value / samples, Double::sum));
            }
            Collection<Long> objects = bucket.objectSizes();
            figures.merge(Figure.OBJECTS, (double) objects.size() / samples, Double::sum);
            objects.forEach(size -> figures.merge(Figure.STORED, size / MB / samples, Double::sum));
        }
        double days = day() - firstDay;
        figures.put(Figure.REQUESTS, (total("barnabas_storage_requests_total") - requests) / days);
        figures.put(Figure.TRAFFIC, (total("barnabas_storage_transferred_bytes_total") - bytes) / MB / days);
        for (MeasuredNode node : nodes) {
            figures.merge(Figure.HEAP, node.liveHeap(month) / MB, Double::sum);
        }
        return figures;
    }

    private static Map<Figure, Double> sample(MeasuredNode node) throws Exception {
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        figures.put(Figure.RSS, node.status("VmRSS") * 1024 / MB);
        figures.put(Figure.THREADS, (double) node.status("Threads"));
        figures.put(Figure.DESCRIPTORS, (double) node.descriptors());
        node.files().forEach((path, size) -> {
            Figure kind = CUT_BY_SIZE.matcher(path).find() ? Figure.LOGS : Figure.OTHER_FILES;
            figures.merge(path.contains("/partitions/") ? Figure.PARTITIONS : kind, size / MB, Double::sum);
            figures.merge(Figure.FILES, 1.0, Double::sum);
        });
        return figures;
    }

    private double total(String metric) throws Exception {
        double total = 0;
        for (MeasuredNode node : nodes) {
            total += node.metric(metric);
        }
        return total;
    }

    private double day() {
        return (System.nanoTime() - startNs) / 1e9;
    }

    private void awaitMonth(double month) {
        await().atMost(Duration.ofSeconds(DAYS)).until(() -> day() >= month * DAYS / 12);
    }

    /** Prints the figures and the work, and checks them. */
    private static SoftAssertions judge(Month third, Month sixth, Month last) {
        SoftAssertions checks = new SoftAssertions();
        System.out.println("| Sum of the four nodes | Month 3 | Month 6 | Month 12 |\n|---|---|---|---|");
        for (Figure figure : Figure.values()) {
            double before = sixth.figures().get(figure);
            double after = last.figures().get(figure);
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %.2f | %.2f | %.2f |%n",
                    figure.title,
                    third.figures().get(figure),
                    before,
                    after);
            checks.assertThat(after).as(figure.title).isPositive().isLessThan(before * (100 + figure.maxPercent) / 100);
        }
        last.work().forEach((feature, after) -> {
            long first = third.work().get(feature);
            long before = sixth.work().get(feature);
            System.out.printf("| Work: %s | %d | %d | %d |%n", feature, first, before, after);
            checks.assertThat(before - first).as("%s in months 4 to 6", feature).isPositive();
            // Half the earlier rate: a feature that stops would also stop its growth.
            checks.assertThat(after - before)
                    .as("%s in months 7 to 12", feature)
                    .isGreaterThanOrEqualTo(before - first);
        });
        return checks;
    }
}
