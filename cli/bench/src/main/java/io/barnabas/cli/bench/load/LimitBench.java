package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.floor.FloorBroker;
import io.barnabas.cli.bench.floor.TopicOptions;
import io.barnabas.cli.bench.rules.Figure;
import io.barnabas.cli.bench.rules.Measurement;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Measures what this machine allows without any cluster: what a producer can send, and what the disk can make durable. */
public final class LimitBench {

    private static final List<Integer> RECORD_SIZES = List.of(1_000, 100);

    private final Path directory;
    private final Duration time;

    /**
     * Creates a measurement.
     *
     * @param directory on the disk to measure
     * @param time how long to write for each figure of the disk, and to warm up the producer
     */
    public LimitBench(Path directory, Duration time) {
        this.directory = directory;
        this.time = time;
    }

    /** @param records the number of records that the producer sends for each of its figures */
    public Measurement run(long records) {
        List<Figure> figures = new ArrayList<>(new DiskLimit(directory, time).run());
        RECORD_SIZES.forEach(size -> figures.add(producer(records, size)));
        return new Measurement(
                "limit",
                Map.of("directory", directory.toString(), "time", time.toSeconds() + " s"),
                figures,
                List.of(),
                List.of());
    }

    /**
     * Returns the MB/s that no cluster of three replicas on this machine exceeds with such producers: the lower of what they
     * send and what the disk syncs. Compressed records take less of the disk, so only the producers count for them.
     */
    public double throughput(ProduceBench.Settings producers, int partitions) {
        double sent = sent(producers, partitions);
        return producers.producer().compression().equals("none")
                ? Math.min(sent, new DiskLimit(directory, time).throughput())
                : sent;
    }

    private Figure producer(long records, int recordSize) {
        return Figure.high(
                String.format(Locale.ROOT, "producer: records of %,d B, nothing kept", recordSize),
                "MB/s",
                sent(ProduceBench.Settings.flatOut(records, recordSize).with(WarmUp.fixed(time)), 1));
    }

    private static double sent(ProduceBench.Settings producers, int partitions) {
        try (FloorBroker sink = FloorBroker.withoutFiles()) {
            ClusterClient client = new ClusterClient(sink.address());
            BenchTopic topic = new BenchTopic(client, partitions, (short) 1, new TopicOptions(0, false).config());
            return new ProduceBench(client, topic, new BenchNodes(List.of()), producers)
                    .run()
                    .figures()
                    .getFirst()
                    .value();
        } catch (IOException e) {
            throw new CommandFailedException("cannot run a broker on the loopback: " + Failures.line(e), e);
        }
    }
}
