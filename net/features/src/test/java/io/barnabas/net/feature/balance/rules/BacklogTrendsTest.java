package io.barnabas.net.feature.balance.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.ReplicaBacklog;
import io.barnabas.net.common.text.CatchUp;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BacklogTrendsTest {

    private static final UUID FIRST = new UUID(0, 1);
    private static final UUID SECOND = new UUID(0, 2);

    private final BacklogTrends trends = new BacklogTrends();

    @Test
    void aCopyThatBeginsLaterIsNoGrowthAndOneThatEndsIsAGain() {
        trends.observe(0, List.of(new ReplicaBacklog(FIRST, 3, 100)));
        trends.observe(5_000, List.of(new ReplicaBacklog(FIRST, 3, 50), new ReplicaBacklog(SECOND, 3, 1_000)));

        assertThat(trends.observe(10_000, List.of(new ReplicaBacklog(SECOND, 3, 900))))
                .containsEntry(3, new CatchUp.Trend(900, 200, 10_000));
    }

    @Test
    void aNodeThatWasAwayIsMeasuredAnew() {
        trends.observe(0, List.of(new ReplicaBacklog(FIRST, 3, 100)));
        assertThat(trends.observe(1_000, List.of())).isEmpty();

        assertThat(trends.observe(20_000, List.of(new ReplicaBacklog(FIRST, 3, 900))))
                .containsEntry(3, new CatchUp.Trend(900, 0, 0));
    }
}
