package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Producers that send stamped records at a fixed rate with acks=all, and a consumer that times
 * them. Time counts from the plan, so a stall counts for every record that it holds up.
 */
public final class StampedLoad {

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final BenchNodes nodes;
    private final Settings settings;

    /**
     * The records to send.
     *
     * @param producers the number of producers, which share the rate
     * @param perSecond records a second, all producers together
     * @param recordSize bytes of each value, at least {@link Payload#STAMP}
     * @param keyed whether records have keys, so that each request has batches for many partitions
     * @param time how long to measure
     */
    public record Settings(
            int producers,
            double perSecond,
            int recordSize,
            boolean keyed,
            WarmUp warmUp,
            Duration time,
            ProducerSettings producer) {

        /** Creates settings whose producers send each record at once, without a key. */
        public Settings(int producers, double perSecond, int recordSize, WarmUp warmUp, Duration time) {
            this(producers, perSecond, recordSize, false, warmUp, time, ProducerSettings.batching(16_384, 0));
        }

        int records() {
            return Math.max(1, (int) (perSecond * time.toMillis() / 1_000));
        }

        /** Returns the settings as a report shows them. */
        Map<String, String> shown(BenchTopic topic) {
            Map<String, String> shown = new LinkedHashMap<>();
            shown.put("producers", Integer.toString(producers));
            shown.put("rate", perSecond + " records/s");
            topic.show(shown);
            shown.put("record size", recordSize + " B");
            shown.put("keyed", Boolean.toString(keyed));
            shown.put("warm-up", warmUp.shown());
            shown.put("time", time.toSeconds() + " s");
            producer.show(shown);
            return shown;
        }
    }

    /**
     * The outcome of a load.
     *
     * @param sent the acknowledgements of the producers
     * @param received the records that the consumer received
     * @param cost what the measured records cost the nodes
     */
    record Outcome(Acknowledgements sent, StampReader.Received received, List<Figure> cost, WarmUp.Outcome warmUp) {}

    private record Sent(Acknowledgements acknowledgements, List<Figure> cost, WarmUp.Outcome warmUp) {}

    StampedLoad(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, Settings settings) {
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.settings = settings;
    }

    /** Sends and receives all records; fails when one is lost. */
    Outcome run() {
        StampReader reader = new StampReader(cluster, topic, settings.records(), settings.perSecond());
        AtomicReference<StampReader.Received> received = new AtomicReference<>();
        AtomicReference<Sent> sent = new AtomicReference<>();
        Callable<Boolean> reading = () -> {
            received.set(reader.read());
            return true;
        };
        Callable<Boolean> sending = () -> {
            sent.set(warmUpAndSend(reader));
            return true;
        };
        Parallel.run(List.of(reading, sending));
        StampReader.Received all = Objects.requireNonNull(received.get());
        all.requireAll();
        Sent done = Objects.requireNonNull(sent.get());
        return new Outcome(done.acknowledgements(), all, done.cost(), done.warmUp());
    }

    private Sent warmUpAndSend(StampReader reader) {
        List<BenchSender> senders = new ArrayList<>();
        try {
            for (int i = 0; i < settings.producers(); i++) {
                senders.add(new BenchSender(cluster, settings.producer().config()));
            }
            reader.awaitReady();
            WarmUp.Outcome warmUp = LoadWatch.warmUp(
                    settings.warmUp(), nodes, proceed -> send(senders, false, number -> proceed.getAsBoolean()));
            NodeMeter meter = new NodeMeter(nodes, senders);
            Acknowledgements sent = send(senders, true, number -> number < settings.records());
            return new Sent(sent, meter.figures(sent.rates(), false), warmUp);
        } finally {
            reader.allSent();
            senders.forEach(BenchSender::close);
        }
    }

    /** @param timed whether the reader counts the records */
    private Acknowledgements send(List<BenchSender> senders, boolean timed, LongPredicate proceed) {
        long begun = System.nanoTime();
        Schedule schedule = new Schedule(begun, settings.perSecond());
        List<Callable<Acknowledgements>> tasks = IntStream.range(0, senders.size())
                .<Callable<Acknowledgements>>mapToObj(producer -> () -> {
                    Acknowledgements sent = new Acknowledgements(begun);
                    senders.get(producer)
                            .send(
                                    schedule.share(producer, senders.size()),
                                    turn -> proceed.test(numberOf(producer, turn)),
                                    (turn, due) -> record(numberOf(producer, turn), due, timed),
                                    sent);
                    return sent;
                })
                .toList();
        return Acknowledgements.all(begun, Parallel.run(tasks));
    }

    private ProducerRecord<byte[], byte[]> record(long number, long dueNanos, boolean timed) {
        return new ProducerRecord<>(
                topic.name(),
                Payload.key(settings.keyed(), number),
                Payload.stamped(settings.recordSize(), timed ? number : -1 - number, dueNanos));
    }

    /** Returns the number of a producer's record; producers take turns. */
    private long numberOf(int producer, long turn) {
        return turn * settings.producers() + producer;
    }
}
