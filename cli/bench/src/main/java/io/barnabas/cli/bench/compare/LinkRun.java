package io.barnabas.cli.bench.compare;

import io.barnabas.cli.bench.load.BenchNodes;
import io.barnabas.cli.bench.load.BenchTopic;
import io.barnabas.cli.bench.load.ProduceBench;
import io.barnabas.cli.bench.load.ProducerSettings;
import io.barnabas.cli.bench.rules.ComparePlan;
import io.barnabas.cli.bench.rules.Comparison;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.report.Numbers;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import io.barnabas.net.common.compare.RangeReader;
import io.barnabas.net.common.compare.rules.RecordTally;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Fills a topic of a source cluster, and has each {@link Copier} in turn copy it to the same standby cluster. The first third of
 * each copy is the warm-up, so that the time to start does not count. Afterwards every record is read back.
 */
public final class LinkRun {

    private static final int WARM_UP_SHARE = 3;
    private static final int PORT_DISTANCE = 10;
    private static final int POLL_MS = 25;
    private static final Duration STALL = Duration.ofMinutes(2);
    private static final double NANOS = 1e9;
    private static final double MEGA = 1e6;
    private static final double GIGA = 1e9;

    private final List<Copier> copiers;
    private final Settings settings;
    private final PrintWriter progress;
    private final OwnClusters clusters;

    /** The topic that is copied. */
    public record Load(long records, int recordSize, int partitions, String compression) {}

    /**
     * The settings of a comparison.
     *
     * @param directory for the nodes' data; it is deleted at the end
     * @param port the source's client port, or the next free one
     */
    public record Settings(
            int rounds, Load load, int standbyNodes, Path directory, int port, Map<String, String> shown) {}

    /** The state of a copy, and what the processes have used until then. */
    private record Mark(long nanos, long records, NodeUsage source, NodeUsage standby, NodeUsage copier) {

        NodeUsage all() {
            return source.plus(standby).plus(copier);
        }
    }

    /** @param copiers the baseline and the candidate */
    public LinkRun(List<Copier> copiers, Settings settings, PrintWriter progress) {
        this.copiers = copiers;
        this.settings = settings;
        this.progress = progress;
        this.clusters = new OwnClusters(settings.directory());
    }

    public Comparison run() {
        return clusters.during(this::compare);
    }

    private Comparison compare() {
        ComparedCluster source = clusters.start("source", 1, settings.port());
        ComparedCluster standby = clusters.start("standby", settings.standbyNodes(), settings.port() + PORT_DISTANCE);
        String topic = fill(source);
        Map<Integer, String> original = checksums(source.client(), topic);
        List<String> names = copiers.stream().map(Copier::name).toList();
        List<Comparison.Run> runs = new ArrayList<>();
        for (int round = 1; round <= settings.rounds(); round++) {
            for (Copier copier : ComparePlan.order(copiers, round)) {
                PageCache.writeOut();
                Copier.Copying copying = copier.start(
                        source.client(), standby.client(), topic, "run" + runs.size(), settings.directory());
                clusters.alsoKill(() -> copying.processes().forEach(ProcessHandle::destroyForcibly));
                Measurement measurement = measure(source, standby, copying);
                copying.stop().run();
                Map<Integer, String> copied = checksums(standby.client(), copying.topic());
                if (!copied.equals(original)) {
                    throw new CommandFailedException("the copy by " + copier.name() + " has the records " + copied
                            + ", and the source " + original);
                }
                delete(standby.client(), copying.topic());
                runs.add(new Comparison.Run(round, copier.name(), measurement));
                progress.println("round " + round + " of " + settings.rounds() + ", " + copier.name() + ": "
                        + Numbers.text(measurement.figures().getFirst().value()) + " MB/s; all records are equal");
                progress.flush();
            }
        }
        return new Comparison(names.get(0), names.get(1), settings.shown(), runs, List.of());
    }

    private String fill(ComparedCluster source) {
        Load load = settings.load();
        BenchTopic topic = new BenchTopic(source.client(), load.partitions(), BenchTopic.DEFAULT_REPLICATION);
        ProducerSettings usual = ProducerSettings.DEFAULTS;
        ProducerSettings producer =
                new ProducerSettings(usual.acks(), usual.batchSize(), usual.lingerMs(), load.compression());
        ProduceBench.Settings records = new ProduceBench.Settings(
                load.records(), Duration.ZERO, load.recordSize(), false, -1, 1, WarmUp.NONE, producer);
        new ProduceBench(source.client(), topic, source.nodes(), records).run();
        return topic.name();
    }

    private Measurement measure(ComparedCluster source, ComparedCluster standby, Copier.Copying copying) {
        BenchNodes sourceNodes = source.nodes();
        BenchNodes standbyNodes = standby.nodes();
        BenchNodes copier = new BenchNodes(
                copying.processes().stream().map(ProcessHandle::pid).toList());
        long total = settings.load().records();
        List<Mark> marks = new ArrayList<>();
        ClusterClient client = standby.client();
        try (Admin admin = client.admin()) {
            for (long wanted : List.of(total / WARM_UP_SHARE, total)) {
                long records = await(client, admin, copying, wanted);
                marks.add(new Mark(
                        System.nanoTime(), records, sourceNodes.usage(), standbyNodes.usage(), copier.usage()));
            }
        }
        if (marks.getFirst().records() >= total) {
            throw new CommandFailedException("the copy was complete before it could be timed; use more --records");
        }
        return measurement(marks.getFirst(), marks.getLast());
    }

    private Measurement measurement(Mark from, Mark to) {
        double records = to.records() - from.records();
        double bytes = records * settings.load().recordSize();
        double seconds = (to.nanos() - from.nanos()) / NANOS;
        double gigabytes = bytes / GIGA;
        return new Measurement(
                "copy",
                Map.of(),
                List.of(
                        Figure.high("throughput", "MB/s", bytes / MEGA / seconds),
                        Figure.high("records", "/s", records / seconds),
                        Figure.low("CPU of all processes", "s/GB", cpu(from.all(), to.all()) / gigabytes),
                        Figure.low("CPU of the source", "s/GB", cpu(from.source(), to.source()) / gigabytes),
                        Figure.low("CPU of the standby", "s/GB", cpu(from.standby(), to.standby()) / gigabytes),
                        Figure.plain("share of compiling", "%", to.all().compilingPercentSince(from.all())),
                        Figure.low(
                                "memory of all processes without files",
                                "MB",
                                to.all().anonymousMb())),
                List.of(),
                List.of());
    }

    private static double cpu(NodeUsage from, NodeUsage to) {
        return to.cpuSeconds() - from.cpuSeconds();
    }

    /** Waits until the copy has a number of records, and returns the number that it has. */
    private long await(ClusterClient client, Admin admin, Copier.Copying copying, long wanted) {
        long records = -1;
        long grownNs = System.nanoTime();
        while (true) {
            boolean exists =
                    records > 0 || client.get(admin.listTopics().names()).contains(copying.topic());
            long now = exists
                    ? ends(client, admin, copying.topic()).values().stream()
                            .mapToLong(Long::longValue)
                            .sum()
                    : 0;
            if (now >= wanted) {
                return now;
            }
            if (now > records) {
                records = now;
                grownNs = System.nanoTime();
            }
            if (System.nanoTime() - grownNs > STALL.toNanos()
                    || !copying.processes().stream().allMatch(ProcessHandle::isAlive)) {
                throw new CommandFailedException("the copying has stopped after " + records + " records");
            }
            Pause.ofMillis(POLL_MS);
        }
    }

    private Map<TopicPartition, Long> ends(ClusterClient client, Admin admin, String topic) {
        List<TopicPartition> partitions = IntStream.range(0, settings.load().partitions())
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
        return client.offsets(admin, partitions, OffsetSpec.latest());
    }

    /** Reads a topic, and returns the number and the checksum of the records by partition. */
    private Map<Integer, String> checksums(ClusterClient client, String topic) {
        Map<TopicPartition, RecordTally.Range> ranges = new HashMap<>();
        try (Admin admin = client.admin()) {
            ends(client, admin, topic).forEach((id, end) -> ranges.put(id, new RecordTally.Range(0, end, false)));
        }
        Map<TopicPartition, RecordTally> tallies = new HashMap<>();
        ranges.forEach((id, range) -> tallies.put(id, new RecordTally(range)));
        try (RangeReader reader = new RangeReader(client)) {
            reader.read(
                            ranges,
                            (id, record) ->
                                    Objects.requireNonNull(tallies.get(id)).add(record))
                    .forEach((id, reason) -> {
                        throw new CommandFailedException("cannot read " + id + ": " + reason);
                    });
        }
        Map<Integer, String> checksums = new HashMap<>();
        tallies.forEach((id, tally) -> checksums.put(id.partition(), tally.toString()));
        return checksums;
    }

    private void delete(ClusterClient client, String topic) {
        DataDirectory data = new DataDirectory(settings.directory().resolve("standby"));
        try (Admin admin = client.admin()) {
            BenchTopic.erase(client, admin, topic);
        }
        data.awaitDeletion(new DataDirectory.Size(0, 0));
    }
}
