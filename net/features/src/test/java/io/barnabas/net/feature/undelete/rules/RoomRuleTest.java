package io.barnabas.net.feature.undelete.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.StoppedReplica;
import io.barnabas.log.directory.LogDirectoryStatus;
import io.barnabas.log.rules.SpaceLimits;
import io.barnabas.log.rules.SpaceStage;
import io.barnabas.metadata.rules.image.PartitionIds;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoomRuleTest {

    private static final StoppedReplica SMALL = replica(1, 0, 10, Optional.empty());
    private static final StoppedReplica LARGE = replica(2, 0, 8, Optional.empty());
    private static final StoppedReplica LARGE_TOO = replica(2, 1, 8, Optional.empty());

    private static StoppedReplica replica(int topic, int partition, long bytes, Optional<String> failure) {
        return new StoppedReplica(PartitionIds.of(new UUID(topic, 0), partition), 1, bytes, failure);
    }

    private static LogDirectoryStatus disk(long free, boolean lacksFiles) {
        return new LogDirectoryStatus(
                Path.of("data"), Optional.empty(), 1_000, free, SpaceStage.AMPLE, new SpaceLimits(100, 50), lacksFiles);
    }

    @ParameterizedTest
    @CsvSource({"150, false, 0", "-1, false, 0", "149, false, 2", "134, false, 2", "133, false, 3", "900, true, 3"})
    void theLargestTopicsGoFirstAndBeforeTheDiskIsLow(long free, boolean lacksFiles, int count) {
        assertThat(RoomRule.toGiveUp(disk(free, lacksFiles), List.of(SMALL, LARGE, LARGE_TOO)))
                .isEqualTo(Stream.of(LARGE, LARGE_TOO, SMALL)
                        .limit(count)
                        .map(StoppedReplica::partitionId)
                        .toList());
    }

    @Test
    void aFailedReplicaGoesWithoutTheOthersOfItsTopic() {
        StoppedReplica failed = replica(2, 2, 1, Optional.of("damaged"));

        assertThat(RoomRule.toGiveUp(disk(900, false), List.of(LARGE, failed))).containsExactly(failed.partitionId());
    }
}
