package io.barnabas.cli.records;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Positions a group member in partitions without a committed offset. On its own, a member that starts at the end would go to
 * the end again after each rebalance, and would skip the first records of a partition that is added while it runs.
 */
final class MemberPositions implements ConsumerRebalanceListener {

    private final Consumer<?, ?> consumer;
    private final Set<String> unconfirmed = new HashSet<>();
    private final Map<TopicPartition, Long> revoked = new HashMap<>();
    private int partitionsAtStart;
    private boolean hasJoined;

    MemberPositions(Consumer<?, ?> consumer, int partitionsAtStart) {
        this.consumer = consumer;
        this.partitionsAtStart = partitionsAtStart;
    }

    /** Whether the member has got its partitions, which takes a new group some seconds. */
    boolean hasJoined() {
        return hasJoined;
    }

    /** Goes to the beginning of a topic that was deleted and created again. */
    private void restart() {
        partitionsAtStart = 0;
        revoked.clear();
        consumer.seekToBeginning(consumer.assignment());
    }

    /**
     * Whether polled records may be printed and committed. If not, the member goes back, since a commit in the middle of a
     * recreated topic would cover records that were not printed.
     */
    boolean accepts(ConsumerRecords<?, ?> records, TopicWatch watch) {
        TopicWatch.Changes changes = watch.check(!records.isEmpty() && watch.isStale());
        records.partitions().forEach(partition -> unconfirmed.add(partition.topic()));
        unconfirmed.removeIf(watch::confirms);
        if (!changes.recreated().isEmpty()) {
            restart();
            return false;
        }
        if (records.isEmpty() || unconfirmed.isEmpty()) {
            return true;
        }
        records.partitions()
                .forEach(partition -> consumer.seek(
                        partition, records.records(partition).getFirst().offset()));
        return false;
    }

    /** Whether the member has not joined yet, or has refused records whose topic no lookup has found since. */
    boolean isBlocked() {
        return !hasJoined || !unconfirmed.isEmpty();
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        hasJoined = true;
        Set<TopicPartition> affected = new HashSet<>(partitions);
        affected.removeIf(partition -> partition.partition() < partitionsAtStart && !revoked.containsKey(partition));
        if (affected.isEmpty()) {
            return;
        }
        Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(affected);
        affected.removeIf(partition -> committed.get(partition) != null);
        for (TopicPartition partition : affected) {
            Long position = revoked.get(partition);
            if (position == null) {
                consumer.seekToBeginning(List.of(partition));
            } else {
                consumer.seek(partition, position);
            }
        }
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            try {
                revoked.put(partition, consumer.position(partition, Duration.ZERO));
            } catch (TimeoutException e) {
                // The member has not begun to read this partition.
            }
        }
    }
}
