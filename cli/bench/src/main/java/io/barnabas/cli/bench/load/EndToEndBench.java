package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.shared.ClusterClient;
import java.util.ArrayList;
import java.util.List;

/** Measures the latency of records at a fixed rate, from when each was due to be sent until a consumer has it. */
public final class EndToEndBench {

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final BenchNodes nodes;
    private final StampedLoad.Settings settings;

    public EndToEndBench(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, StampedLoad.Settings settings) {
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.settings = settings;
    }

    public Measurement run() {
        StampedLoad.Outcome outcome = new StampedLoad(cluster, topic, nodes, settings).run();
        StampReader.Received received = outcome.received();
        List<Figure> figures = new ArrayList<>(received.latencies().figures("end to end", settings.time()));
        figures.addAll(outcome.sent().slices().figures("acknowledgement", settings.time()));
        figures.add(Figure.plain("received", "records", received.rates().records()));
        figures.add(Figure.low("received twice", "records", received.duplicates()));
        figures.addAll(outcome.cost());
        return outcome.warmUp()
                .addTo(new Measurement(
                        "end-to-end",
                        settings.shown(topic),
                        figures,
                        List.of(
                                received.latencies().all().curve("end to end"),
                                outcome.sent().latencies().curve("acknowledgement")),
                        List.of(received.rates().megabytes("received"))));
    }
}
