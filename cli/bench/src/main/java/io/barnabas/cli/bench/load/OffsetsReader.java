package io.barnabas.cli.bench.load;

import io.barnabas.cli.shared.ClusterClient;
import io.barnabas.cli.shared.CommandFailedException;
import io.barnabas.cli.shared.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;

/** Reads the new records of {@code __consumer_offsets} on a thread of its own, as a monitoring tool does, and counts them. */
public final class OffsetsReader implements AutoCloseable {

    private static final Duration POLL = Duration.ofMillis(100);

    private final CompletableFuture<Long> count;
    private volatile boolean isStopping;

    /** Starts at the present end of each partition. */
    public OffsetsReader(ClusterClient cluster) {
        Consumer<byte[], byte[]> consumer = cluster.consumer(Map.of());
        try {
            seekToEnd(consumer);
        } catch (RuntimeException e) {
            consumer.close();
            throw e;
        }
        count = CompletableFuture.supplyAsync(
                () -> read(consumer),
                task -> Thread.ofPlatform().daemon().name("offsets-reader").start(task));
    }

    private static void seekToEnd(Consumer<byte[], byte[]> consumer) {
        List<TopicPartition> partitions = consumer.partitionsFor(Topic.GROUP_METADATA_TOPIC_NAME).stream()
                .map(partition -> new TopicPartition(partition.topic(), partition.partition()))
                .toList();
        if (partitions.isEmpty()) {
            throw new CommandFailedException("the cluster has no topic " + Topic.GROUP_METADATA_TOPIC_NAME
                    + "; 'barnabas upgrade status' shows whether an upgrade has to be finished first");
        }
        consumer.assign(partitions);
        consumer.endOffsets(partitions).forEach(consumer::seek);
    }

    private long read(Consumer<byte[], byte[]> consumer) {
        try (consumer) {
            long records = 0;
            while (!isStopping) {
                records += consumer.poll(POLL).count();
            }
            return records;
        }
    }

    /** Stops reading, and returns the number of records that were read. */
    public long finish() {
        close();
        try {
            return count.join();
        } catch (CompletionException e) {
            throw new CommandFailedException(
                    "reading " + Topic.GROUP_METADATA_TOPIC_NAME + " failed: " + Failures.line(e), e);
        }
    }

    @Override
    public void close() {
        isStopping = true;
    }
}
