package io.barnabas.net.broker.metrics;

import io.barnabas.log.rules.BatchHeader;
import io.barnabas.metadata.rules.image.TopicInfo;
import io.barnabas.net.broker.ReplicaAccess;
import io.barnabas.net.broker.recordio.PartitionReader;
import io.barnabas.net.common.rules.MarkerLag;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Finds the transaction markers at the ends of partitions, for {@link MarkerLag}, by reading backwards at their leaders. */
final class MarkerSearch {
    /** A longer search continues in the background, for the next call. */
    private static final Duration WAIT = Duration.ofSeconds(1);

    private final ReplicaAccess broker;
    private final Map<TopicPartition, Tail> tails = new ConcurrentHashMap<>();
    private Map<TopicPartition, Long> previousEnds = Map.of();
    private @Nullable Thread search;

    /**
     * Offsets without records, which may be none.
     *
     * @param before the batch of records before them, if it was read
     */
    private record Tail(UUID topicId, long from, long end, Optional<BatchHeader> before) {}

    MarkerSearch(ReplicaAccess broker) {
        this.broker = broker;
    }

    /**
     * Returns the offsets from which partitions are known to have only markers.
     *
     * @param lowest the lowest offset of interest in each partition
     */
    Map<TopicPartition, Long> find(Map<TopicPartition, Long> lowest, Map<TopicPartition, Long> ends)
            throws InterruptedException {
        // A topic may have been created again with the same name.
        tails.values().removeIf(tail -> broker.image().topic(tail.topicId()).isEmpty());
        begin(lowest, ends).join(WAIT);
        Map<TopicPartition, Long> found = new HashMap<>();
        tails.forEach((partition, tail) -> {
            if (tail.end() == ends.getOrDefault(partition, -1L)) {
                found.put(partition, tail.from());
            }
        });
        return found;
    }

    private synchronized Thread begin(Map<TopicPartition, Long> lowest, Map<TopicPartition, Long> ends) {
        if (search == null || !search.isAlive()) {
            Map<TopicPartition, Long> previous = previousEnds;
            previousEnds = ends;
            tails.keySet().retainAll(ends.keySet());
            search = Thread.ofVirtual()
                    .name("marker-search")
                    .start(() -> ends.forEach((partition, end) -> {
                        // A busy partition without transactions would cost a batch at each call.
                        if (end.equals(previous.get(partition)) || !endedWithPlainRecords(partition)) {
                            broker.image()
                                    .topic(partition.topic())
                                    .ifPresent(topic ->
                                            extend(topic, partition, lowest.getOrDefault(partition, end), end));
                        }
                    }));
        }
        return search;
    }

    private boolean endedWithPlainRecords(TopicPartition partition) {
        Tail tail = tails.get(partition);
        return tail != null
                && tail.from() == tail.end()
                && tail.before().filter(batch -> !batch.isTransactional()).isPresent();
    }

    private void extend(TopicInfo topic, TopicPartition partition, long lowest, long end) {
        Tail known = tails.get(partition);
        Tail tail = known != null && known.end() == end ? known : new Tail(topic.id(), end, end, Optional.empty());
        try {
            while (tail.from() > lowest && tail.before().isEmpty()) {
                Optional<BatchHeader> found =
                        PartitionReader.headerAt(broker, topic, partition.partition(), tail.from() - 1);
                if (found.isEmpty()) {
                    return;
                }
                BatchHeader batch = found.get();
                tail = batch.isControl() || batch.recordCount() == 0
                        ? new Tail(topic.id(), tail.from() - 1, end, Optional.empty())
                        : new Tail(topic.id(), tail.from(), end, found);
                tails.put(partition, tail);
            }
        } catch (IOException _) {
            // The remaining offsets count as records, and the next call tries again.
        }
    }
}
