package io.barnabas.net.feature.delay.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.AppendRefusal;
import io.barnabas.log.RecordValidator;
import io.barnabas.net.broker.clock.ClusterClock;
import io.barnabas.net.broker.clock.rules.NodeClocks;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.junit.jupiter.api.Test;

class ClusterTimestampTest {

    private final ClusterClock clock = new ClusterClock();

    @Test
    void aBatchHasToBeRetriedUntilAMajorityHasAnswered() {
        RecordValidator batch = new ClusterTimestamp(clock, _ -> RecordValidator.NONE);

        assertThat(batch.isAccepted()).isFalse();
        assertThat(batch.verdict().join().orElseThrow().reason()).isEqualTo(AppendRefusal.NOT_ENOUGH_REPLICAS);
    }

    @Test
    void aBatchGetsTheTimeOfTheMajority() {
        long theirsMs = 1_000_000_000_000L;
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        new ClusterClock().addTo(response);
        ByteBuffer.wrap(response.unknownTaggedFields().getFirst().data())
                .putLong(theirsMs)
                .putLong(theirsMs);
        long sentMs = ClusterClock.elapsedMs();
        clock.answered(2, response, sentMs);
        clock.answered(3, response, sentMs);
        clock.resize(3, 3);

        RecordValidator batch = new ClusterTimestamp(clock, _ -> RecordValidator.NONE);

        assertThat(batch.isAccepted()).isTrue();
        // The estimate combines two clocks, which are rounded and are not read at the same moment.
        assertThat(batch.appendTimeMs(System.currentTimeMillis()))
                .isBetween(theirsMs, theirsMs + ClusterClock.elapsedMs() - sentMs + NodeClocks.TOLERANCE_MS);
    }
}
