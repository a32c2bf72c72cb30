/**
 * The topic {@code __consumer_offsets}, a read-only view of the group store. Handlers use {@link OffsetsView}. While
 * clients read, a {@code BatchLoader} encodes new entries of the {@link io.barnabas.metadata.GroupLog} as Kafka's
 * records, scans the store for older ones, and keeps both in a {@code BatchCache}.
 */
@NullMarked
package io.barnabas.net.broker.offsets;

import org.jspecify.annotations.NullMarked;
