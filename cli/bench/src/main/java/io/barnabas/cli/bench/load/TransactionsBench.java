package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;

/** Measures how many transactions producers commit, each one after the other, and how long a commit takes. */
public final class TransactionsBench {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final BenchNodes nodes;
    private final Settings settings;

    /**
     * The settings of a measurement.
     *
     * @param producers the number of producers that commit at the same time
     * @param perSecond transactions a second, all producers together; 0 or less for as many as possible
     * @param offsets whether a transaction also commits a group's offset for every partition
     * @param timesWhole whether the whole transaction is timed, and not only its commit
     * @param inTurn whether only one producer works at a time
     */
    public record Settings(
            int producers,
            double perSecond,
            int recordSize,
            boolean offsets,
            boolean timesWhole,
            boolean inTurn,
            WarmUp warmUp,
            Duration time) {}

    public TransactionsBench(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, Settings settings) {
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.settings = settings;
    }

    public Measurement run() {
        Schedule schedule = new Schedule(0, settings.perSecond());
        Pace pace = new Pace(settings.inTurn(), Duration.ZERO);
        List<RunningLoad.Worker> workers = IntStream.range(0, settings.producers())
                .<RunningLoad.Worker>mapToObj(
                        i -> tally -> commit(schedule.share(i, settings.producers()), pace, tally))
                .toList();
        return LoadResult.of(new RunningLoad(nodes, workers), settings.warmUp(), settings.time())
                .measurement(
                        "transactions",
                        shown(),
                        settings.timesWhole() ? LoadResult.Names.WHOLE_TRANSACTIONS : LoadResult.Names.TRANSACTIONS,
                        settings.perSecond());
    }

    /** @param schedule the times of the transactions, counted from when the producer is ready */
    private void commit(Schedule schedule, Pace pace, RunningLoad.Tally tally) {
        Optional<ConsumerGroupMetadata> group = settings.offsets() ? Optional.of(newGroup()) : Optional.empty();
        try (TransactionSender sender = new TransactionSender(
                cluster, topic, TransactionSender.sameValue(settings.recordSize()), TIMEOUT, Map.of())) {
            sender.init();
            long begun = System.nanoTime();
            pace.repeat(tally, number -> {
                BenchSender.await(begun + schedule.timeOf(number));
                if (tally.isRunning()) {
                    sender.transact(number, group, settings.timesWhole(), tally);
                }
            });
        }
    }

    /** Returns a group without members. */
    private ConsumerGroupMetadata newGroup() {
        try (Consumer<byte[], byte[]> consumer =
                cluster.consumer(Map.of(ConsumerConfig.GROUP_ID_CONFIG, "bench-" + UUID.randomUUID()))) {
            return consumer.groupMetadata();
        }
    }

    private Map<String, String> shown() {
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("producers", Integer.toString(settings.producers()));
        shown.put("partitions of a transaction", Integer.toString(topic.partitions()));
        topic.show(shown);
        shown.put("record size", settings.recordSize() + " B");
        shown.put("rate", settings.perSecond() > 0 ? settings.perSecond() + " transactions/s" : "flat out");
        shown.put("offsets", Boolean.toString(settings.offsets()));
        shown.put("warm-up", settings.warmUp().shown());
        shown.put("time", settings.time().toSeconds() + " s");
        return shown;
    }
}
