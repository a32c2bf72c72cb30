package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Measures groups of one consumer each that commit their offsets synchronously. */
public final class GroupsBench {

    private static final Duration POLL = Duration.ofMillis(200);
    private static final int TIMEOUT_MS = 60_000;

    private final ClusterClient cluster;
    private final BenchTopic topic;
    private final BenchNodes nodes;
    private final int groups;

    public GroupsBench(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, int groups) {
        this.cluster = cluster;
        this.topic = topic;
        this.nodes = nodes;
        this.groups = groups;
    }

    /** Measures stock consumers that do nothing but commit an offset for every partition. */
    public LoadResult commits(WarmUp warmUp, Duration time) {
        return commits(new Pace(false, Duration.ZERO), warmUp, time);
    }

    LoadResult commits(Pace pace, WarmUp warmUp, Duration time) {
        return LoadResult.of(
                new RunningLoad(nodes, Collections.nCopies(groups, tally -> commit(pace, tally))), warmUp, time);
    }

    /** Measures the same commits from {@link PlainCommitters}, of which there can be thousands. */
    public LoadResult plainCommits(WarmUp warmUp, Duration time) {
        try (PlainCommitters committers = new PlainCommitters(cluster, topic, groups)) {
            return LoadResult.of(committers.start(nodes), warmUp, time);
        }
    }

    /**
     * Measures stock consumers that read keyed records and commit after each poll. A record counts once for each group,
     * and is timed from when it was due to be sent.
     */
    public LoadResult commitsAfterPolls(double perSecond, int recordSize, WarmUp warmUp, Duration time) {
        if (recordSize < Payload.STAMP) {
            throw new CommandFailedException("the size of timed records must be at least " + Payload.STAMP);
        }
        List<RunningLoad.Worker> workers = new ArrayList<>(Collections.nCopies(groups, this::pollAndCommit));
        workers.add(tally -> produce(perSecond, recordSize, tally));
        return LoadResult.of(new RunningLoad(nodes, workers), warmUp, time);
    }

    private void commit(Pace pace, RunningLoad.Tally tally) {
        try (Consumer<byte[], byte[]> consumer = consumer()) {
            consumer.assign(topic.all());
            pace.repeat(tally, offset -> {
                long begun = System.nanoTime();
                consumer.commitSync(topic.offsets(offset));
                tally.add(1, System.nanoTime() - begun);
            });
        }
    }

    private void pollAndCommit(RunningLoad.Tally tally) {
        try (Consumer<byte[], byte[]> consumer = consumer()) {
            consumer.subscribe(List.of(topic.name()));
            while (tally.isRunning()) {
                ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL);
                records.forEach(record -> tally.add(1, System.nanoTime() - Payload.dueNanos(record.value())));
                if (!records.isEmpty()) {
                    consumer.commitSync();
                }
            }
        }
    }

    private void produce(double perSecond, int recordSize, RunningLoad.Tally tally) {
        try (BenchSender sender =
                new BenchSender(cluster, ProducerSettings.batching(16_384, 0).config())) {
            sender.send(
                    new Schedule(System.nanoTime(), perSecond),
                    _ -> tally.isRunning(),
                    (number, due) -> new ProducerRecord<>(
                            topic.name(), Payload.key(true, number), Payload.stamped(recordSize, number, due)),
                    tally.uncounted());
        }
    }

    private Consumer<byte[], byte[]> consumer() {
        return cluster.consumer(Map.of(
                ConsumerConfig.GROUP_ID_CONFIG,
                "bench-" + UUID.randomUUID(),
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "latest",
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                TIMEOUT_MS));
    }
}
