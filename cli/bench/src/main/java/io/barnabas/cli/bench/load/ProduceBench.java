package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Measures how fast producers send records, and how long each record waits for its acknowledgement. */
public final class ProduceBench {

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final BenchNodes nodes;
    private final Settings settings;
    private final List<byte[]> values;

    /**
     * The records to send, and the settings of the producers.
     *
     * @param records the number of measured records, all producers together; 0 to send for {@code time} instead
     * @param recordSize bytes of each value
     * @param keyed whether records have keys, so that each request has batches for many partitions
     * @param perSecond records a second, all producers together; 0 or less for as fast as possible
     */
    public record Settings(
            long records,
            Duration time,
            int recordSize,
            boolean keyed,
            double perSecond,
            int producers,
            WarmUp warmUp,
            ProducerSettings producer) {

        /** Returns settings to send as fast as possible with the defaults of Kafka's producer. */
        public static Settings flatOut(long records, int recordSize) {
            return new Settings(
                    records, Duration.ZERO, recordSize, false, -1, 1, WarmUp.NONE, ProducerSettings.DEFAULTS);
        }

        Settings with(WarmUp other) {
            return new Settings(records, time, recordSize, keyed, perSecond, producers, other, producer);
        }

        private boolean isTimed() {
            return records == 0;
        }

        private Map<String, String> shown(BenchTopic topic) {
            Map<String, String> shown = new LinkedHashMap<>();
            topic.show(shown);
            if (isTimed()) {
                shown.put("time", time.toSeconds() + " s");
            } else {
                shown.put("records", Long.toString(records));
            }
            shown.put("record size", recordSize + " B");
            shown.put("keyed", Boolean.toString(keyed));
            shown.put("rate", perSecond > 0 ? perSecond + " records/s" : "flat out");
            shown.put("producers", Integer.toString(producers));
            shown.put("warm-up", warmUp.shown());
            producer.show(shown);
            return shown;
        }
    }

    public ProduceBench(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, Settings settings) {
        this(cluster, topic, nodes, settings, new byte[0]);
    }

    /** @param prefix the first bytes of every value */
    public ProduceBench(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, Settings settings, byte[] prefix) {
        this.values = Payload.pool(settings.recordSize(), prefix);
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.settings = settings;
    }

    public Measurement run() {
        List<BenchSender> senders = new ArrayList<>();
        try {
            for (int i = 0; i < settings.producers(); i++) {
                senders.add(new BenchSender(cluster, settings.producer().config()));
            }
            WarmUp.Outcome warmUp = LoadWatch.warmUp(
                    settings.warmUp(), nodes, proceed -> send(senders, sender -> number -> proceed.getAsBoolean()));
            return warmUp.addTo(measure(senders));
        } finally {
            senders.forEach(BenchSender::close);
        }
    }

    private Measurement measure(List<BenchSender> senders) {
        NodeMeter meter = new NodeMeter(nodes, senders);
        List<Measurement.Note> notes = new ArrayList<>();
        Sent sent = LoadWatch.run(
                proceed -> send(senders, sender -> {
                    long share = share(sender);
                    return number -> settings.isTimed() ? proceed.getAsBoolean() : number < share;
                }),
                second -> {
                    meter.afterSecond(second);
                    return !settings.isTimed() || proceedAfter(second, notes);
                });
        Acknowledgements acknowledged = sent.acknowledgements();
        List<Figure> figures =
                new ArrayList<>(acknowledged.rates().figures(sent.time().toNanos()));
        // At full speed a latency is about the producer's buffer divided by the throughput.
        acknowledged.slices().figures("acknowledgement", sent.time()).stream()
                .map(latency -> settings.perSecond() > 0 ? latency : latency.unrated())
                .forEach(figures::add);
        figures.addAll(meter.figures(acknowledged.rates(), true));
        return new Measurement(
                "produce",
                settings.shown(topic),
                figures,
                List.of(acknowledged.latencies().curve("acknowledgement")),
                List.of(acknowledged.rates().megabytes("acknowledged")),
                notes);
    }

    private boolean proceedAfter(int second, List<Measurement.Note> notes) {
        if (second >= settings.time().toSeconds()) {
            return false;
        }
        if (!nodes.hasDiskSpace()) {
            notes.add(new Measurement.Note("ended early, since the disk was nearly full", "after " + second + " s"));
            return false;
        }
        return true;
    }

    private long share(long sender) {
        long each = settings.records() / settings.producers();
        return sender < settings.records() % settings.producers() ? each + 1 : each;
    }

    private interface Proceed {
        LongPredicate of(long sender);
    }

    /** @param time from the first record until the last acknowledgement */
    private record Sent(Acknowledgements acknowledgements, Duration time) {}

    private Sent send(List<BenchSender> senders, Proceed proceed) {
        long begun = System.nanoTime();
        Schedule schedule = new Schedule(begun, settings.perSecond());
        List<Callable<Acknowledgements>> tasks = LongStream.range(0, senders.size())
                .<Callable<Acknowledgements>>mapToObj(i -> () -> {
                    Acknowledgements sent = new Acknowledgements(begun);
                    senders.get((int) i)
                            .send(
                                    schedule.share((int) i, senders.size()),
                                    proceed.of(i),
                                    (number, due) -> record(number),
                                    sent);
                    return sent;
                })
                .toList();
        List<Acknowledgements> parts = Parallel.run(tasks);
        Duration time = Duration.ofNanos(System.nanoTime() - begun);
        return new Sent(Acknowledgements.all(begun, parts), time);
    }

    private ProducerRecord<byte[], byte[]> record(long number) {
        return new ProducerRecord<>(
                topic.name(), Payload.key(settings.keyed(), number), values.get((int) (number % values.size())));
    }
}
