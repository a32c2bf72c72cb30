package io.barnabas.net.feature.copy.link.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class DrainChecksTest {

    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    @Test
    void aSlowProducerKeepsItsTopicBusy() {
        for (int period = 1; period <= 10; period++) {
            IdleWatch watch = new IdleWatch(300_000);
            for (long second = 0; second <= 10L * period; second++) {
                assertThat(watch.busy(Map.of(JOBS, second / period), second * 1_000))
                        .containsExactly("jobs");
            }
            assertThat(watch.busy(Map.of(JOBS, 10L), period * 10_000L + 29_999)).isNotEmpty();
            assertThat(watch.busy(Map.of(JOBS, 10L), period * 10_000L + 30_000)).isEmpty();
        }
    }

    @Test
    void anIdleTopicPassesWithinAShortTimeout() {
        IdleWatch watch = new IdleWatch(8_000);
        assertThat(watch.busy(Map.of(JOBS, 1L), 0)).isNotEmpty();
        assertThat(watch.busy(Map.of(JOBS, 1L), 4_000)).isEmpty();
    }

    @Test
    void aQueueNeedsAPositionWhereverItsTopicHasRecords() {
        Map<TopicPartition, Long> ends = Map.of(
                JOBS,
                5L,
                new TopicPartition("jobs", 1),
                5L,
                new TopicPartition("jobs", 2),
                0L,
                new TopicPartition("other", 0),
                5L);
        assertThat(QueueRule.withoutPosition(Set.of(JOBS), Set.of(JOBS), ends)).containsExactly("jobs:1");
        assertThat(QueueRule.withoutPosition(Set.of(JOBS), Set.of(), ends)).containsExactly("jobs:0", "jobs:1");
    }
}
