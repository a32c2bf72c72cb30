package io.barnabas.net.broker.metrics;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds out for how long records have waited, from the end offsets that earlier passes have seen. So it reads no record, and needs
 * no timestamps of producers. A result is never too high.
 */
final class LagAges {

    private static final int MAX_SAMPLES = 32;

    /** For each partition with a lag, the times at which its end offsets were first seen. */
    private final Map<TopicPartition, NavigableMap<Long, Long>> seen = new HashMap<>();

    /** Notes the ends of a pass, and forgets those that all groups have reached. */
    synchronized void add(GroupLagReader.Lags lags, long nowMs) {
        Map<TopicPartition, Long> lowest = lags.groups().stream()
                .flatMap(group -> group.positions().stream())
                .filter(position -> lags.lag(position).orElse(1) > 0)
                .collect(Collectors.toMap(
                        GroupLagReader.Position::partition, GroupLagReader.Position::committed, Math::min));
        seen.keySet().retainAll(lowest.keySet());
        lowest.forEach((partition, committed) -> {
            Long end = lags.ends().get(partition);
            if (end != null) {
                NavigableMap<Long, Long> samples = seen.computeIfAbsent(partition, _ -> new TreeMap<>());
                samples.headMap(committed, true).clear();
                samples.tailMap(end, false).clear();
                samples.putIfAbsent(end, nowMs);
                thin(samples, nowMs);
            }
        });
    }

    /** Removes the sample whose loss changes an age by the smallest share. */
    private static void thin(NavigableMap<Long, Long> samples, long nowMs) {
        if (samples.size() > MAX_SAMPLES) {
            samples.subMap(samples.firstKey(), false, samples.lastKey(), false).keySet().stream()
                    .min(Comparator.comparingDouble(end -> {
                        long beforeMs = samples.lowerEntry(end).getValue();
                        return (samples.higherEntry(end).getValue() - beforeMs) / (nowMs - beforeMs + 1.0);
                    }))
                    .ifPresent(samples::remove);
        }
    }

    synchronized long seconds(GroupLagReader.Position position, long nowMs) {
        Map.Entry<Long, Long> first = seen.getOrDefault(position.partition(), Collections.emptyNavigableMap())
                .higherEntry(position.committed());
        return first == null ? 0 : TimeUnit.MILLISECONDS.toSeconds(nowMs - first.getValue());
    }
}
