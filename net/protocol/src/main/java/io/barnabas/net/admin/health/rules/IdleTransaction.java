package io.barnabas.net.admin.health.rules;

/**
 * A transaction that is open in a partition, and whose producer has not written there for a while.
 *
 * @param startOffset the offset of its first record, at which {@code read_committed} consumers stop
 */
public record IdleTransaction(String topic, int partition, long producer, long startOffset) {}
