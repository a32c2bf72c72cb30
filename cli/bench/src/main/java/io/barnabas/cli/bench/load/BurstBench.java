package io.barnabas.cli.bench.load;

import io.barnabas.cli.bench.rules.Schedule;
import io.barnabas.cli.bench.rules.WarmUp;
import io.barnabas.cli.shared.ClusterClient;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Measures how long a stock producer waits for a burst of batches for one partition. That shows how many of them the nodes
 * replicate at a time.
 *
 * @param batches the batches of a burst, each with one record of {@code size} bytes
 */
record BurstBench(ClusterClient cluster, BenchTopic topic, BenchNodes nodes, int batches, int size) {

    LoadResult run(WarmUp warmUp, Duration time) {
        return LoadResult.of(new RunningLoad(nodes, List.of(this::send)), warmUp, time);
    }

    private void send(RunningLoad.Tally tally) {
        byte[] value = Payload.value(size, 0);
        try (BenchSender sender =
                new BenchSender(cluster, ProducerSettings.batching(0, 0).config())) {
            while (tally.isRunning()) {
                long begun = System.nanoTime();
                Acknowledgements sent = new Acknowledgements(begun);
                sender.send(
                        new Schedule(begun, -1),
                        number -> number < batches,
                        (_, _) -> new ProducerRecord<>(topic.name(), 0, null, value),
                        sent);
                sent.requireNoneFailed();
                tally.add(1, System.nanoTime() - begun);
            }
        }
    }
}
