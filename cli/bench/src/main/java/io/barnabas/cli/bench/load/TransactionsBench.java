package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.NodeUsage;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

/** Measures how many transactions producers commit, each one after the other, and how long a commit takes. */
public final class TransactionsBench {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final double SECOND = 1e9;

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final BenchNodes nodes;
    private final Settings settings;

    /**
     * The settings of a measurement.
     *
     * @param producers the number of producers that commit at the same time
     * @param perSecond transactions a second, all producers together; 0 or less for as many as possible
     * @param warmUp how long to commit before the measurement
     */
    public record Settings(int producers, double perSecond, int recordSize, Duration warmUp, Duration time) {}

    public TransactionsBench(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, Settings settings) {
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.settings = settings;
    }

    public Measurement run() {
        List<TransactionSender> senders = new ArrayList<>();
        try {
            for (int i = 0; i < settings.producers(); i++) {
                senders.add(new TransactionSender(cluster, topic, settings.recordSize(), TIMEOUT, Map.of()));
            }
            Schedule schedule = new Schedule(System.nanoTime(), settings.perSecond());
            long begun = schedule.beginNanos() + settings.warmUp().toNanos();
            AtomicReference<NodeUsage> before = new AtomicReference<>(nodes.usage());
            List<Callable<Acknowledgements>> tasks = IntStream.range(0, senders.size())
                    .<Callable<Acknowledgements>>mapToObj(
                            i -> () -> commit(senders.get(i), schedule.share(i, senders.size()), begun))
                    .toList();
            List<Acknowledgements> committed = LoadWatch.run(proceed -> Parallel.run(tasks), second -> {
                if (second == settings.warmUp().toSeconds()) {
                    before.set(nodes.usage());
                }
                return true;
            });
            return measurement(Acknowledgements.all(begun, committed), Objects.requireNonNull(before.get()));
        } finally {
            senders.forEach(TransactionSender::close);
        }
    }

    private Acknowledgements commit(TransactionSender sender, Schedule schedule, long begun) {
        Acknowledgements committed = new Acknowledgements(begun);
        long end = begun + settings.time().toNanos();
        AtomicLong number = new AtomicLong();
        sender.send(
                () -> {
                    BenchSender.await(schedule.timeOf(number.getAndIncrement()));
                    return System.nanoTime() - end < 0;
                },
                new Counted(committed, begun));
        return committed;
    }

    /** Leaves out the commits of the warm-up. */
    private record Counted(Acknowledgements committed, long begun) implements BenchSender.Listener {

        @Override
        public void acknowledged(long dueNanos, long nowNanos, int size) {
            if (dueNanos - begun >= 0) {
                committed.acknowledged(dueNanos, nowNanos, size);
            }
        }

        @Override
        public void failed(Exception failure) {
            committed.failed(failure);
        }
    }

    private Measurement measurement(Acknowledgements committed, NodeUsage before) {
        List<Figure> figures = new ArrayList<>();
        figures.add(Figure.high(
                "committed",
                "transactions/s",
                committed.rates().records() / (settings.time().toNanos() / SECOND)));
        figures.addAll(committed.slices().figures("commit", settings.time()));
        if (nodes.areKnown()) {
            figures.addAll(nodes.usage().since(before));
        }
        Map<String, String> shown = new LinkedHashMap<>();
        shown.put("producers", Integer.toString(settings.producers()));
        shown.put("partitions of a transaction", Integer.toString(topic.partitions()));
        shown.put("record size", settings.recordSize() + " B");
        return new Measurement(
                "transactions", shown, figures, List.of(committed.latencies().curve("commit")), List.of());
    }
}
