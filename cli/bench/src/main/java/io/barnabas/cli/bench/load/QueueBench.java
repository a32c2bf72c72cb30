package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Latencies;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.bench.rules.WorkDone;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Pause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Measures a share group: how fast its members empty a topic, how long a record takes to one of them, and how long after a
 * member's death another has the records that it held.
 */
public final class QueueBench {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final double MILLISECOND = 1e6;
    private static final int HELD = 50;

    /** The default of a consumer's {@code max.poll.records}. */
    private static final int DEFAULT_PER_POLL = 500;

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final BenchNodes nodes;
    private final Settings settings;

    /**
     * The settings of a measurement.
     *
     * @param consumers the number of members
     * @param perPoll their {@code max.poll.records}
     * @param records the number of records to empty
     * @param timed the records that are timed before that
     * @param handOver whether a member is killed at the end
     */
    public record Settings(int consumers, int perPoll, int records, StampedLoad.Settings timed, boolean handOver) {

        int recordSize() {
            return timed.recordSize();
        }
    }

    public QueueBench(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, Settings settings) {
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.settings = settings;
    }

    public Measurement run() {
        try (BenchShareGroup group = new BenchShareGroup(cluster, Map.of())) {
            return measure(group.id());
        }
    }

    private Measurement measure(String group) {
        Measurement measurement;
        try (QueueCrew crew = new QueueCrew(cluster, group, topic, settings.consumers(), settings.perPoll())) {
            // The timed records come first, so that their warm-up also serves the backlog.
            Measurement timed = time(crew)
                    .measurement(
                            "queue",
                            shown(),
                            LoadResult.Names.CONSUMED,
                            settings.timed().perSecond());
            measurement = timed.with(empty(crew));
        }
        return settings.handOver()
                ? measurement.with(List.of(Figure.low("after a consumer's death", "ms", handOver(group) / MILLISECOND)))
                : measurement;
    }

    private LoadResult time(QueueCrew crew) {
        AtomicLong sent = new AtomicLong();
        RunningLoad.Worker producer = tally -> {
            try (BenchSender sender = new BenchSender(cluster, Map.of("acks", "all", "linger.ms", 0))) {
                BenchSender.Records records = (number, due) -> {
                    sent.incrementAndGet();
                    return new ProducerRecord<>(topic.name(), Payload.stamped(settings.recordSize(), number, due));
                };
                Acknowledgements first = new Acknowledgements(System.nanoTime());
                sender.send(new Schedule(0, -1), number -> number == 0, records, first);
                first.requireNoneFailed();
                await("the first record", () -> crew.received() > 0);
                crew.awaitMembers(settings.consumers());
                crew.timeWith(tally);
                Schedule schedule =
                        new Schedule(System.nanoTime(), settings.timed().perSecond());
                sender.send(schedule, _ -> tally.isRunning(), records, tally.uncounted());
            }
        };
        LoadResult result = LoadResult.of(
                new RunningLoad(nodes, List.of(producer)),
                settings.timed().warmUp(),
                settings.timed().time());
        await("the timed records", () -> crew.received() >= sent.get());
        crew.timeWith(null);
        return result;
    }

    /** Writes a backlog while the members pause, and measures how they work it off. */
    private List<Figure> empty(QueueCrew crew) {
        long all = crew.received() + settings.records();
        crew.pause(true);
        new ProduceBench(
                        cluster, topic, nodes, ProduceBench.Settings.flatOut(settings.records(), settings.recordSize()))
                .run();
        NodeUsage before = nodes.usage();
        // A poll that had begun before the pause may have returned records.
        long backlog = Math.max(1, all - crew.received());
        long begun = System.nanoTime();
        crew.pause(false);
        await("the last record of the backlog", () -> crew.received() >= all);
        WorkDone.Slice taken = new WorkDone.Slice(
                Duration.ofNanos(System.nanoTime() - begun), backlog, new Latencies(), before, nodes.usage());
        List<Figure> figures = new ArrayList<>(List.of(Figure.high("taken", "records/s", taken.perSecond())));
        if (nodes.areKnown()) {
            figures.add(Figure.low("taken: CPU of the nodes without compiling", "µs/record", taken.cpuMicrosPerUnit()));
        }
        return figures;
    }

    /** Kills a member that holds records while another waits, and returns how long it takes until that one has them. */
    private long handOver(String group) {
        try (QueueHolder holder = QueueHolder.start(cluster, group, topic.name())) {
            try (BenchSender sender = new BenchSender(cluster, Map.of("acks", "all", "linger.ms", 200))) {
                holder.awaitReady();
                sender.send(
                        new Schedule(0, -1),
                        number -> number < HELD,
                        (number, due) ->
                                new ProducerRecord<>(topic.name(), Payload.stamped(settings.recordSize(), number, due)),
                        new Acknowledgements(System.nanoTime()));
            }
            holder.awaitHolding();
            try (QueueCrew crew = new QueueCrew(cluster, group, topic, 1, DEFAULT_PER_POLL)) {
                crew.awaitMembers(2);
                long begun = System.nanoTime();
                holder.kill();
                await("the dead consumer's records", () -> crew.received() >= HELD);
                return System.nanoTime() - begun;
            }
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new CommandFailedException(what + " did not arrive within " + TIMEOUT.toSeconds() + " s");
            }
            Pause.ofMillis(1);
        }
    }

    private Map<String, String> shown() {
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("consumers", Integer.toString(settings.consumers()));
        topic.show(shown);
        shown.put("records", Integer.toString(settings.records()));
        shown.put("record size", settings.recordSize() + " B");
        shown.put("rate of timed records", settings.timed().perSecond() + " records/s");
        shown.put("max.poll.records", Integer.toString(settings.perPoll()));
        shown.put("warm-up", settings.timed().warmUp().shown());
        shown.put("time", settings.timed().time().toSeconds() + " s");
        return shown;
    }
}
