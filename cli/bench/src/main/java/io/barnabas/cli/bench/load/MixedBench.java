package io.barnabas.cli.bench.load;

import static java.util.Objects.requireNonNull;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.Rates;
import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures latencies of producers and of a consumer at the end of a topic, while another consumer reads the topic's backlog
 * as fast as it can. That consumer starts again when it has read the backlog, so that it reads all the time.
 */
public final class MixedBench {

    private static final Duration POLL = Duration.ofMillis(100);

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final BenchNodes nodes;
    private final StampedLoad.Settings settings;

    /** Creates a measurement on a topic that has a backlog. */
    public MixedBench(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, StampedLoad.Settings settings) {
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.settings = settings;
    }

    /** The records that the reader of the backlog received, and its time. */
    private record CatchUp(Rates rates, long nanos) {}

    public Measurement run() {
        AtomicBoolean over = new AtomicBoolean();
        AtomicReference<StampedLoad.Outcome> live = new AtomicReference<>();
        AtomicReference<CatchUp> catchUp = new AtomicReference<>();
        Callable<Boolean> reading = () -> {
            catchUp.set(catchUp(over));
            return true;
        };
        Callable<Boolean> sending = () -> {
            try {
                live.set(new StampedLoad(cluster, topic, nodes, settings).run());
            } finally {
                over.set(true);
            }
            return true;
        };
        Parallel.run(List.of(reading, sending));
        return measurement(requireNonNull(live.get()), requireNonNull(catchUp.get()));
    }

    private CatchUp catchUp(AtomicBoolean over) {
        List<TopicPartition> all = topic.all();
        Rates rates = new Rates();
        long begun = System.nanoTime();
        try (Consumer<byte[], byte[]> consumer = cluster.consumer()) {
            consumer.assign(all);
            Map<TopicPartition, Long> backlog = consumer.endOffsets(all);
            consumer.seekToBeginning(all);
            while (!over.get()) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                for (ConsumerRecord<byte[], byte[]> record : records) {
                    rates.add(System.nanoTime() - begun, record.value().length);
                }
                for (TopicPartition partition : records.partitions()) {
                    if (consumer.position(partition) >= requireNonNull(backlog.get(partition))) {
                        consumer.seekToBeginning(List.of(partition));
                    }
                }
            }
        }
        return new CatchUp(rates, System.nanoTime() - begun);
    }

    private Measurement measurement(StampedLoad.Outcome live, CatchUp catchUp) {
        List<Figure> figures = new ArrayList<>(live.sent().slices().figures("acknowledgement", settings.time()));
        figures.addAll(live.received().latencies().figures("end to end", settings.time()));
        figures.addAll(catchUp.rates().figures(catchUp.nanos()));
        figures.add(Figure.low("received twice", "records", live.received().duplicates()));
        figures.addAll(live.cost());
        return live.warmUp()
                .addTo(new Measurement(
                        "mixed",
                        settings.shown(topic),
                        figures,
                        List.of(
                                live.sent().latencies().curve("acknowledgement"),
                                live.received().latencies().all().curve("end to end")),
                        List.of(
                                catchUp.rates().megabytes("backlog read"),
                                live.sent().rates().megabytes("acknowledged"))));
    }
}
