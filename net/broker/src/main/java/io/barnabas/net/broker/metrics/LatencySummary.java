package io.barnabas.net.broker.metrics;

/**
 * The recent latencies of one kind of work.
 *
 * @param name a request of the Kafka protocol, {@code fsync} or {@code replication}
 */
public record LatencySummary(String name, long count, double medianMs, double p99Ms) {}
