package io.barnabas.net.feature.share.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.net.broker.connection.testing.FakeBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answers that share consumers get when the group's coordinator fails behind the partition's leader. */
class CoordinatorFailuresTest {

    @Test
    void everyFailureButAMissingGroupIsOneThatConsumersRetry() {
        for (Errors failure : EnumSet.complementOf(EnumSet.of(Errors.NONE, Errors.GROUP_ID_NOT_FOUND))) {
            assertThat(SharedPartition.told(failure))
                    .as("%s", failure)
                    .isIn(Errors.NOT_LEADER_OR_FOLLOWER, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
    }

    @Test
    void anAcknowledgementThatHasWaitedBehindAnotherWriteDoesNotWaitAsLongAgain(@TempDir Path directory) {
        try (FakeBroker withoutPeers = new FakeBroker(directory)) {
            SharePlace place = new SharePlace("workers", UUID.randomUUID(), 0);
            long arrivedNs = System.nanoTime() - Duration.ofSeconds(20).toNanos();

            assertThat(new ProgressClient(withoutPeers).write(place, arrivedNs, 0, 0, 0, List.of()))
                    .isCompletedWithValue(Errors.COORDINATOR_NOT_AVAILABLE);
        }
    }
}
