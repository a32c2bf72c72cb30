package io.barnabas.net.feature.copy.link.failover.rules;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** Decides when the producers have left the partitions that a drain cannot close. A producer that was seen may only be pausing. */
public final class IdleWatch {

    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration IDLE_AFTER_WRITE = Duration.ofSeconds(30);

    private final Map<TopicPartition, Long> ends = new HashMap<>();
    private final Map<String, Long> idleAtMs = new TreeMap<>();
    private final long firstWaitMs;

    /** @param timeoutMs the drain's timeout, within which a source without writes has to pass */
    public IdleWatch(long timeoutMs) {
        this.firstWaitMs = Math.min(IDLE.toMillis(), timeoutMs / 2);
    }

    /** Notes the end offsets of the open partitions, and returns the topics that do not count as idle yet. */
    public List<String> busy(Map<TopicPartition, Long> now, long nowMs) {
        now.forEach((id, end) -> {
            Long before = ends.put(id, end);
            if (!end.equals(before)) {
                idleAtMs.merge(
                        id.topic(), nowMs + (before == null ? firstWaitMs : IDLE_AFTER_WRITE.toMillis()), Math::max);
            }
        });
        idleAtMs.values().removeIf(atMs -> atMs <= nowMs);
        return List.copyOf(idleAtMs.keySet());
    }
}
